package bitcask_test

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	. "exercises/04_database_internals/bitcask_hash_index/go"
	"kit/check"
)

var errDisk = errors.New("input/output error")

func TestOpenReplaysTheLog(t *testing.T) {
	log := logOf(set("a", "1"), set("b", "2"), set("a", "33"), tombstone("b"), set("c", ""))
	file := fileWith(log)
	store := open(t, file)

	when := "after opening the log " + showLog(log)
	expectValue(t, when, store, "a", "33")
	expectMissing(t, when, store, "b")
	expectValue(t, when, store, "c", "")
	check.Equal(t, "the number of WriteAt calls "+when, file.count("WriteAt"), 0)
	check.Equal(t, "the file "+when, showLog(file.contents), showLog(log))
}

func TestGetReadsOneRecordEveryTime(t *testing.T) {
	file := fileWith(logOf(set("a", "1"), set("b", "2")))
	store := open(t, file)
	check.NoError(t, `Put("c", "3")`, store.Put("c", []byte("3")))

	for _, key := range []string{"a", "a", "b", "c"} {
		file.calls = nil
		file.bytesRead = 0
		_, err := store.Get(key)
		check.NoError(t, fmt.Sprintf("Get(%q)", key), err)
		check.Equal(t, fmt.Sprintf("the file operations of Get(%q)", key), file.calls, []string{"ReadAt"})
		check.AtMost(t, fmt.Sprintf("the bytes that Get(%q) reads", key), file.bytesRead, 15)
	}
}

func TestAValueBelongsToTheCaller(t *testing.T) {
	store := open(t, fileWith(logOf(set("a", "one"), set("b", "two"))))
	first, _ := store.Get("a")
	store.Get("b")
	check.Equal(t, `the result of Get("a") after a later Get("b")`, string(first), "one")

	clear(first)
	expectValue(t, "after the caller cleared its previous result", store, "a", "one")
}

func TestEachChangeAppendsOneDurableRecord(t *testing.T) {
	file := fileWith(nil)
	store := open(t, file)
	records := []Record{set("a", "1"), set("a", "2"), set("a", "2"), tombstone("a"), {Key: "b"}}
	for i, record := range records {
		file.calls = nil
		what := fmt.Sprintf("Put(%q, %q)", record.Key, record.Value)
		if record.Tombstone {
			what = fmt.Sprintf("Delete(%q)", record.Key)
			check.NoError(t, what, store.Delete(record.Key))
		} else {
			check.NoError(t, what, store.Put(record.Key, record.Value))
		}

		expected := showLog(logOf(records[:i+1]...))
		check.Equal(t, "the log after "+what, showLog(file.contents), expected)
		check.Equal(t, "the log that survives a power failure after "+what, showLog(file.durable), expected)
		check.Equal(t, "the number of Sync calls in "+what, file.count("Sync"), 1)
	}
	expectValue(t, `after Put("b", nil)`, store, "b", "")
}

func TestAMissingKeyDoesNotUseTheFile(t *testing.T) {
	file := fileWith(logOf(set("a", "1"), tombstone("a")))
	store := open(t, file)
	for _, key := range []string{"a", "b"} {
		file.calls = nil
		expectMissing(t, "for a key that doesn't exist", store, key)
		check.ErrorIs(t, "Delete of a key that doesn't exist", store.Delete(key), ErrNotFound)
		check.Equal(t, "the file operations of Get and Delete for a key that doesn't exist", file.calls, nil)
	}
}

func TestOpenTruncatesATornRecord(t *testing.T) {
	last := set("a", "a longer value").Encode()
	for _, intact := range [][]byte{logOf(set("a", "1")), nil} {
		recovers := func(damage string, tail []byte) {
			file := fileWith(slices.Concat(intact, tail))
			when := fmt.Sprintf("after opening %s followed by a record that %s", showLog(intact), damage)
			store, err := Open(file)
			check.NoError(t, "the error "+when, err)
			check.Equal(t, "the log "+when, showLog(file.contents), showLog(intact))
			if intact != nil {
				expectValue(t, when, store, "a", "1")
			}

			check.NoError(t, "Put "+when, store.Put("b", []byte("2")))
			expectValue(t, when+", and a Put", store, "b", "2")
			expectValue(t, when+", a Put and a restart", open(t, fileWith(file.durable)), "b", "2")
		}

		for length := 1; length < len(last); length++ {
			recovers(fmt.Sprintf("ends after %d of its %d bytes", length, len(last)), last[:length])
		}
		for i := range last {
			damaged := slices.Clone(last)
			damaged[i] ^= 0x40
			recovers(fmt.Sprintf("has a flipped bit in byte %d", i), damaged)
		}
	}
}

func TestOpenAndGetReportFileErrors(t *testing.T) {
	log := logOf(set("a", "1"), set("b", "2"))
	for readable := range len(log) {
		file := fileWith(log)
		file.failing = "ReadAt"
		file.readableBytes = int64(readable)
		_, err := Open(file)
		what := fmt.Sprintf("Open of an intact log, if reading fails at byte %d", readable)
		check.Equal(t, "the log after "+what, showLog(file.contents), showLog(log))
		check.ErrorIs(t, what, err, errDisk)
	}

	file := fileWith(log[:len(log)-1])
	file.failing = "Truncate"
	_, err := Open(file)
	check.ErrorIs(t, "Open of a torn log, if Truncate fails", err, errDisk)

	file = fileWith(log)
	store := open(t, file)
	file.failing = "ReadAt"
	_, err = store.Get("a")
	check.ErrorIs(t, "Get, if ReadAt fails", err, errDisk)

	file = fileWith(log)
	store = open(t, file)
	file.contents = file.contents[:len(log)-1]
	_, err = store.Get("b")
	check.ErrorIs(t, "Get, if ReadAt returns too few bytes and io.EOF", err, io.EOF)
}

func TestAFailedWriteChangesNothing(t *testing.T) {
	for _, method := range []string{"WriteAt", "Sync"} {
		for _, change := range []struct {
			name  string
			apply func(*Store) error
		}{
			{`Put("a", "2")`, func(s *Store) error { return s.Put("a", []byte("2")) }},
			{`Put("b", "2")`, func(s *Store) error { return s.Put("b", []byte("2")) }},
			{`Delete("a")`, func(s *Store) error { return s.Delete("a") }},
		} {
			file := fileWith(logOf(set("a", "1")))
			store := open(t, file)
			file.failing = method

			what := change.name + ", whose " + method + " fails"
			check.ErrorIs(t, what, change.apply(store), errDisk)
			expectValue(t, "after "+what, store, "a", "1")
			expectMissing(t, "after "+what, store, "b")
		}
	}
}

func TestRandomOperationsSurvivePowerFailures(t *testing.T) {
	for rng, size := range check.Cases(100, 60) {
		file := fileWith(nil)
		store := open(t, file)
		model := map[string]string{}
		var history check.History
		for range size {
			key := check.Pick(rng, "a", "A", "ab", "", "größe", "\x00\xff")
			expected, exists := model[key]
			var expectedErr error
			if !exists {
				expectedErr = ErrNotFound
			}

			switch rng.IntN(6) {
			case 0, 1:
				model[key] = check.Pick(rng, "", "1", "22", "\x00\n")
				check.NoError(t, history.Add("Put(%q, %q)", key, model[key]),
					store.Put(key, []byte(model[key])))
			case 2:
				delete(model, key)
				check.Equal(t, history.Add("Delete(%q)", key), store.Delete(key), expectedErr)
			case 3:
				history.Add("a power failure, and Open")
				file = fileWith(file.durable)
				store = open(t, file)
			default:
				what := history.Add("Get(%q)", key)
				value, err := store.Get(key)
				check.Equal(t, what, []any{string(value), err}, []any{expected, expectedErr})
			}
		}
	}
}

func TestTheStoreWorksOnARealFile(t *testing.T) {
	file, err := os.Create(filepath.Join(t.TempDir(), "log"))
	check.NoError(t, "creating a file", err)
	defer file.Close()

	large := strings.Repeat("0123456789", 10_000)
	store := open(t, file)
	check.NoError(t, "Put of 100,000 bytes", store.Put("large", []byte(large)))
	check.NoError(t, "Put of an empty value", store.Put("empty", nil))

	store = open(t, file)
	expectValue(t, "after a restart", store, "large", large)
	expectValue(t, "after a restart", store, "empty", "")
}

// A fakeFile can fail and lose power.
type fakeFile struct {
	contents      []byte
	durable       []byte // The contents at the last Sync.
	calls         []string
	bytesRead     int
	failing       string // The method that fails.
	readableBytes int64  // If ReadAt is failing, it can still read this many bytes from the start.
}

func fileWith(contents []byte) *fakeFile {
	return &fakeFile{contents: slices.Clone(contents), durable: slices.Clone(contents)}
}

func (f *fakeFile) fails(method string) bool {
	f.calls = append(f.calls, method)
	return f.failing == method
}

func (f *fakeFile) ReadAt(p []byte, offset int64) (int, error) {
	f.bytesRead += len(p)
	if f.fails("ReadAt") && offset+int64(len(p)) > f.readableBytes {
		n, _ := bytes.NewReader(f.contents[:f.readableBytes]).ReadAt(p, offset)
		return n, errDisk
	}
	if len(p) == 0 {
		return 0, nil
	}
	return bytes.NewReader(f.contents).ReadAt(p, offset)
}

func (f *fakeFile) WriteAt(p []byte, offset int64) (int, error) {
	var err error
	if f.fails("WriteAt") {
		p = p[:len(p)/2]
		err = errDisk
	}
	f.resize(max(len(f.contents), int(offset)+len(p)))
	return copy(f.contents[offset:], p), err
}

func (f *fakeFile) Sync() error {
	if f.fails("Sync") {
		return errDisk
	}
	f.durable = slices.Clone(f.contents)
	return nil
}

func (f *fakeFile) Truncate(size int64) error {
	if f.fails("Truncate") {
		return errDisk
	}
	f.resize(int(size))
	return nil
}

func (f *fakeFile) resize(size int) {
	padding := make([]byte, max(0, size-len(f.contents)))
	f.contents = append(f.contents, padding...)[:size]
}

func (f *fakeFile) count(method string) int {
	return strings.Count(strings.Join(f.calls, " "), method)
}

func set(key, value string) Record { return Record{Key: key, Value: []byte(value)} }

func tombstone(key string) Record { return Record{Key: key, Tombstone: true} }

func logOf(records ...Record) []byte {
	var log []byte
	for _, record := range records {
		log = append(log, record.Encode()...)
	}
	return log
}

// showLog lists the records in a log.
func showLog(log []byte) string {
	var records []string
	for len(log) > 0 {
		record, err := ReadRecord(bytes.NewReader(log))
		if err != nil {
			records = append(records, fmt.Sprintf("%d bytes that aren't a record", len(log)))
			break
		}
		if record.Tombstone {
			records = append(records, "tombstone for "+record.Key)
		} else {
			records = append(records, record.Key+"="+string(record.Value))
		}
		log = log[record.Size():]
	}
	return "[" + strings.Join(records, ", ") + "]"
}

func open(t *testing.T, file File) *Store {
	t.Helper()
	store, err := Open(file)
	check.NoError(t, "Open", err)
	return store
}

func expectValue(t *testing.T, when string, store *Store, key, expected string) {
	t.Helper()
	what := fmt.Sprintf("Get(%q) %s", key, when)
	defer check.ReportPanic(t, what)
	value, err := store.Get(key)
	check.NoError(t, what, err)
	check.Equal(t, what, string(value), expected)
}

func expectMissing(t *testing.T, when string, store *Store, key string) {
	t.Helper()
	value, err := store.Get(key)
	if !errors.Is(err, ErrNotFound) {
		check.Fail(t, fmt.Sprintf("Get(%q) %s", key, when), "ErrNotFound",
			fmt.Sprintf("(%q, %v)", value, err))
	}
}
