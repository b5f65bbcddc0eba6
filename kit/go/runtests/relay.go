package main

import (
	"strings"
	"sync"

	"kit/problem"
)

// A relay passes on what the learner's code prints during a test. It reports each new input, so
// that a failure shows only its own output.
type relay struct {
	send func(event string, values fields)
	mu   sync.Mutex
	// call is the number of the last call that printed.
	call int
}

// print drops text that arrives after a later call's, as it can if the code prints to both streams.
func (r *relay) print(call int, text string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if call > r.call {
		r.call = call
		r.send("next_input", fields{})
	}
	if call == r.call && text != "" {
		r.send("output", fields{"text": text})
	}
}

// A stream is stdout or stderr. They are read concurrently, so each counts the calls for itself.
type stream struct {
	relay *relay
	call  int
}

func (s *stream) forward(line string) {
	text, startsCall := strings.CutSuffix(line, problem.CallMarker)
	if text != "" {
		s.relay.print(s.call, text)
	}
	if startsCall {
		s.call++
	}
}

// finish reports the last input, in case its call printed nothing.
func (s *stream) finish() { s.relay.print(s.call, "") }
