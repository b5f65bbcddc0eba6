package problem

import "os"

const (
	// MarkCalls is the environment variable with which the test runner asks for a [CallMarker] before
	// each call, so that it can separate what the calls print.
	MarkCalls = "BACKLINGS_MARK_CALLS"
	// CallMarker is written to both stdout and stderr.
	CallMarker = "=== CALL\n"
)

func markCall() {
	if os.Getenv(MarkCalls) != "" {
		os.Stdout.WriteString(CallMarker)
		// The test runner redirects os.Stderr, so only the built-in functions write to the real one.
		print(CallMarker)
	}
}
