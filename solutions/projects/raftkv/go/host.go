package main

import (
	"encoding/json"
	"log"
)

// Host is the node's view of the outside world during one event. Effects are
// collected in Out, not performed.
type Host struct {
	Now    int64
	Random int64
	Out    Output
}

// Store writes a key. An event's writes are atomic, and on disk before its
// messages are sent.
func (h *Host) Store(key string, value any) {
	encoded := string(encode(value))
	h.write(key, &encoded)
}

// Delete removes a key from storage.
func (h *Host) Delete(key string) {
	h.write(key, nil)
}

func (h *Host) write(key string, value *string) {
	if h.Out.Store == nil {
		h.Out.Store = map[string]*string{}
	}
	h.Out.Store[key] = value
}

func encode(value any) []byte {
	data, err := json.Marshal(value)
	if err != nil {
		log.Panicf("encoding %v: %v", value, err)
	}
	return data
}

// decode parses JSON that this program wrote, so an error is a bug.
func decode[T any](data []byte) T {
	var value T
	if err := json.Unmarshal(data, &value); err != nil {
		log.Panicf("decoding %s: %v", data, err)
	}
	return value
}
