package main

import (
	"errors"
	"fmt"
	"io"
	"log"
	"os"
	"path/filepath"
	"time"
)

type appendOnlyFile struct {
	file *os.File
}

func openAppendOnlyFile(dir string) (*appendOnlyFile, error) {
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return nil, err
	}
	file, err := os.OpenFile(filepath.Join(dir, "respd.aof"), os.O_RDWR|os.O_CREATE|os.O_APPEND, 0o644)
	if err != nil {
		return nil, err
	}
	// A new file's name is only durable once its directory has been synced.
	directory, err := os.Open(dir)
	if err != nil {
		return nil, err
	}
	defer directory.Close()
	return &appendOnlyFile{file}, directory.Sync()
}

// replay applies every complete record, and removes a torn one from the end.
func (a *appendOnlyFile) replay(st *store) error {
	r := newReader(a.file)
	for {
		position, err := a.file.Seek(0, io.SeekCurrent)
		if err != nil {
			return err
		}
		end := position - int64(r.Buffered()) // Where the last complete record ends.
		changes, err := readRecord(r)
		if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
			return a.file.Truncate(end)
		}
		if err != nil {
			// Truncating here could throw away any number of good records.
			return fmt.Errorf("can't read %s after byte %d: %w", a.file.Name(), end, err)
		}
		st.apply(changes)
	}
}

// append hands the record to the operating system, because an os.File has no buffer.
func (a *appendOnlyFile) append(record []byte) {
	if _, err := a.file.Write(record); err != nil {
		// The change is already in memory, where other clients would see it.
		log.Fatal(err)
	}
}

// syncPeriodically doesn't take the server's lock, so commands don't wait for it.
func (a *appendOnlyFile) syncPeriodically() {
	for range time.Tick(time.Second) {
		if err := a.file.Sync(); err != nil {
			log.Fatal(err)
		}
	}
}
