package turns

import "os"

// This file has the functions that runtests inserts into the answer. Tests don't call them.

// YieldsOff is the environment variable that turns the inserted scheduling points off.
const YieldsOff = "BACKLINGS_YIELDS_OFF"

var yieldsOn = os.Getenv(YieldsOff) == ""

// ResetGlobals, if it is set, initializes the answer's package again at the start of each schedule.
// A channel or a timer only works in the bubble that created it.
var ResetGlobals func()

// YieldAt is [Yield] at a point that a report can name, such as "queue.go:7: before `q.n++`".
//
//go:norace
func YieldAt(point string) {
	if yieldsOn {
		yield(point)
	}
}

// YieldAfter is [YieldAt] in the middle of an expression.
func YieldAfter[T any](point string, value T) T {
	YieldAt(point)
	return value
}

// SetZero resets a variable that has no initializer.
func SetZero[T any](variable *T) { *variable = *new(T) }

// ReportStep reports a placeholder's panic even if the answer recovers from it.
func ReportStep(message string) string {
	println("panic:", message)
	return message
}
