package bitcask

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"math"
)

// ErrNotFound means that a key doesn't exist.
var ErrNotFound = errors.New("key not found")

// A Store is a key-value store whose values are in a log.
type Store struct {
	file  File
	size  int64 // The offset of the next record.
	index map[string]location
}

// A location says where a value is in the log.
type location struct {
	offset int64
	length int
}

// Open returns the store whose log is in file, which may be empty.
func Open(file File) (*Store, error) {
	s := &Store{file: file, index: map[string]location{}}

	// Rebuild the index by replaying the log. A key's later records override its earlier ones.
	log := bufio.NewReader(io.NewSectionReader(file, 0, math.MaxInt64))
	for {
		record, err := ReadRecord(log)
		switch {
		case err == nil:
			s.apply(record)
		case errors.Is(err, io.EOF):
			return s, nil
		case errors.Is(err, ErrTorn):
			// This write was never acknowledged, so it is safe to drop. If it stayed, a shorter record
			// would overwrite only part of it, and leave garbage for the next recovery.
			if err := file.Truncate(s.size); err != nil {
				return nil, fmt.Errorf("truncating a torn record: %w", err)
			}
			return s, nil
		default:
			// A failed read doesn't mean that the data is damaged, so don't truncate anything.
			return nil, fmt.Errorf("replaying the log: %w", err)
		}
	}
}

// Get returns a key's value.
func (s *Store) Get(key string) ([]byte, error) {
	at, ok := s.index[key]
	if !ok {
		return nil, ErrNotFound
	}

	// Check the count instead of the error, because a complete read may also return io.EOF.
	value := make([]byte, at.length)
	if n, err := s.file.ReadAt(value, at.offset); n < len(value) {
		return nil, fmt.Errorf("reading the value of %q: %w", key, err)
	}
	return value, nil
}

// Put sets a key's value.
func (s *Store) Put(key string, value []byte) error {
	return s.commit(Record{Key: key, Value: value})
}

// Delete removes a key.
func (s *Store) Delete(key string) error {
	if _, ok := s.index[key]; !ok {
		return ErrNotFound
	}

	// Without a tombstone, the next recovery would bring the old value back.
	return s.commit(Record{Key: key, Tombstone: true})
}

// commit makes a record durable, and only then makes it visible.
func (s *Store) commit(record Record) error {
	if _, err := s.file.WriteAt(record.Encode(), s.size); err != nil {
		return fmt.Errorf("appending to the log: %w", err)
	}
	if err := s.file.Sync(); err != nil {
		return fmt.Errorf("syncing the log: %w", err)
	}

	s.apply(record)
	return nil
}

// apply updates the index for the record that starts at s.size.
func (s *Store) apply(record Record) {
	s.size += record.Size()
	if record.Tombstone {
		delete(s.index, record.Key)
		return
	}

	// The value is the last part of its record.
	length := len(record.Value)
	s.index[record.Key] = location{offset: s.size - int64(length), length: length}
}
