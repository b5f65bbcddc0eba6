package main

import (
	"bufio"
	"bytes"
	"slices"
	"strconv"
)

// encodeRecord puts all the changes of one command in one record, so they are applied together.
// A record is a RESP array with three elements for each change: the key, the value and a state.
// The state is "deleted", "permanent" or the key's deadline.
func encodeRecord(changes ...change) []byte {
	var fields []reply
	for _, c := range changes {
		switch {
		case c.deleted:
			fields = append(fields, c.key, "", "deleted")
		case c.deadline == never:
			fields = append(fields, c.key, c.value, "permanent")
		default:
			fields = append(fields, c.key, c.value, strconv.FormatInt(c.deadline, 10))
		}
	}
	var record bytes.Buffer
	writeReply(&record, fields, 2)
	return record.Bytes()
}

func readRecord(r *bufio.Reader) ([]change, error) {
	fields, err := readCommand(r)
	if err != nil {
		return nil, err
	}
	if len(fields)%3 != 0 {
		return nil, protocolError("invalid record")
	}
	var changes []change
	for triple := range slices.Chunk(fields, 3) {
		c := change{key: triple[0], value: triple[1]}
		switch state := triple[2]; state {
		case "deleted":
			c.deleted = true
		case "permanent":
			c.deadline = never
		default:
			var ok bool
			if c.deadline, ok = parseInt(state); !ok {
				return nil, protocolError("invalid record")
			}
		}
		changes = append(changes, c)
	}
	return changes, nil
}
