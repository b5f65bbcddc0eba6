package turns

import (
	"testing"

	"kit/check"
)

// Filled returns a closed channel that holds values.
func Filled[T any](values ...T) chan T {
	ch := make(chan T, len(values))
	for _, value := range values {
		ch <- value
	}
	close(ch)
	return ch
}

// Drain receives from ch until it is closed, and lets the clock advance meanwhile.
func Drain[T any](t *testing.T, what string, ch <-chan T) []T {
	t.Helper()
	const endless = 10_000
	var values []T
	for value := range ch {
		if values = append(values, value); len(values) == endless {
			check.Fail(t, what, "the channel is closed after its last value", "the values never end")
		}
	}
	return values
}

// Send settles, and sends value on ch. It fails if the send would block.
func Send[T any](t *testing.T, what string, ch chan<- T, value T) {
	t.Helper()
	Settle()
	select {
	case ch <- value:
	default:
		check.Fail(t, what, "your code receives "+check.Show(value), "nothing is receiving"+whereBlocked())
	}
}

// Receives settles, and fails unless expected is ready to be received from ch.
func Receives[T any](t *testing.T, what string, ch <-chan T, expected T) {
	t.Helper()
	value, state := poll(ch)
	if state != hasValue {
		check.Fail(t, what, check.Show(expected), string(state)+whereBlocked())
	}
	check.Equal(t, what, value, expected)
}

// Empty settles, and fails unless a receive from ch would block.
func Empty[T any](t *testing.T, what string, ch <-chan T) {
	t.Helper()
	expectState(t, what, ch, isEmpty)
}

// Closed settles, and fails unless ch is closed and has no values left.
func Closed[T any](t *testing.T, what string, ch <-chan T) {
	t.Helper()
	expectState(t, what, ch, isClosed)
}

type channelState string

const (
	hasValue channelState = "the channel has the value"
	isEmpty  channelState = "the channel is open and has no value"
	isClosed channelState = "the channel is closed"
)

func poll[T any](ch <-chan T) (value T, state channelState) {
	Settle()
	select {
	case value, ok := <-ch:
		if ok {
			return value, hasValue
		}
		return value, isClosed
	default:
		return value, isEmpty
	}
}

func expectState[T any](t *testing.T, what string, ch <-chan T, expected channelState) {
	t.Helper()
	switch value, state := poll(ch); state {
	case expected:
	case hasValue:
		check.Fail(t, what, string(expected), string(state)+" "+check.Show(value))
	default:
		check.Fail(t, what, string(expected), string(state)+whereBlocked())
	}
}
