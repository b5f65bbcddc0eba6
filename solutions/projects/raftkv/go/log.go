package main

import (
	"encoding/json"
	"slices"
	"strconv"
)

// Entry is one entry of the log. A leader's no-op has no request.
type Entry struct {
	Term    int      `json:"term"`
	Request *Request `json:"request,omitempty"`
}

// Snapshot is the state machine's data after the entry with this index and term.
type Snapshot struct {
	Index int             `json:"index"`
	Term  int             `json:"term"`
	Data  json.RawMessage `json:"data"`
}

// Log is the replicated log. Indexes start at 1, as in the paper.
type Log struct {
	host     *Host
	snapshot Snapshot // replaces everything before the entries
	entries  []Entry
}

// LoadLog reads the log from storage, which has one key per entry.
func LoadLog(host *Host, storage map[string]string) *Log {
	l := &Log{host: host}
	if data, ok := storage["snapshot"]; ok {
		l.snapshot = decode[Snapshot]([]byte(data))
	}
	for {
		data, ok := storage[entryKey(l.LastIndex()+1)]
		if !ok {
			return l
		}
		l.entries = append(l.entries, decode[Entry]([]byte(data)))
	}
}

func entryKey(index int) string {
	return "log/" + strconv.Itoa(index)
}

// position converts a log index to a position in l.entries.
func (l *Log) position(index int) int {
	return index - l.snapshot.Index - 1
}

// LastIndex is 0 before the first entry.
func (l *Log) LastIndex() int {
	return l.snapshot.Index + len(l.entries)
}

// LastTerm is 0 before the first entry.
func (l *Log) LastTerm() int {
	return l.TermAt(l.LastIndex())
}

// Entry returns the entry at an index.
func (l *Log) Entry(index int) Entry {
	return l.entries[l.position(index)]
}

// TermAt also accepts the index just before the first entry.
func (l *Log) TermAt(index int) int {
	if index == l.snapshot.Index {
		return l.snapshot.Term
	}
	return l.Entry(index).Term
}

// Contains reports whether the log has an entry with this index and term.
func (l *Log) Contains(index, term int) bool {
	return index <= l.LastIndex() && l.TermAt(index) == term
}

// EntriesFrom returns a copy of up to limit entries.
func (l *Log) EntriesFrom(index, limit int) []Entry {
	rest := l.entries[l.position(index):]
	return slices.Clone(rest[:min(limit, len(rest))])
}

// Append adds an entry at the end.
func (l *Log) Append(entry Entry) {
	l.entries = append(l.entries, entry)
	l.host.Store(entryKey(l.LastIndex()), entry)
}

// Merge adds the leader's entries after index, and returns the index of the last one.
func (l *Log) Merge(index int, entries []Entry) int {
	for _, entry := range entries {
		index++
		// Only a conflict truncates the log. A delayed message must not remove
		// entries that this node has acknowledged since.
		if !l.Contains(index, entry.Term) {
			l.truncate(index)
			l.Append(entry)
		}
	}
	return index
}

// truncate deletes the entry at index and all that follow it.
func (l *Log) truncate(index int) {
	for i := index; i <= l.LastIndex(); i++ {
		l.host.Delete(entryKey(i))
	}
	l.entries = l.entries[:l.position(index)]
}

// Compact replaces the entries that a newer snapshot covers.
func (l *Log) Compact(snapshot Snapshot) {
	if l.Contains(snapshot.Index, snapshot.Term) {
		for i := l.snapshot.Index + 1; i <= snapshot.Index; i++ {
			l.host.Delete(entryKey(i))
		}
		l.entries = slices.Clone(l.entries[l.position(snapshot.Index)+1:])
	} else {
		// Any entries after the snapshot are from a history that lost.
		l.truncate(l.snapshot.Index + 1)
	}
	l.snapshot = snapshot
	l.host.Store("snapshot", snapshot)
}
