// # Logger Rate Limiter
//
// A database is down, and thousands of tasks log the same line every second. Implement `Logger`, which
// lets each message through at most once every 10 seconds.
//
// 1. `ShouldPrintMessage` returns whether to print the message. A message that was printed at time `t`
//    is rejected until `t + 10`, when it can be printed again.
// 2. A rejected attempt doesn't extend the wait. Different messages are independent.
// 3. Timestamps are between 0 and 10^9 and never decrease. Several calls may share one.
// 4. Each call takes amortized O(1) time. Aim to store only the messages of the last 10 seconds.
//
// Example: `"disk full"` is printed at 100, rejected at 105 and 109, and printed at 110.
//
// How it's tested: sequences of calls are compared with a model. The time per call in a burst of up
// to 120,000 messages is compared with that in a small burst.

package throttle

type Logger struct {
	// Add your fields here.
}

func Constructor() Logger {
	panic("step 1: store the recently printed messages")
}

func (l *Logger) ShouldPrintMessage(timestamp int, message string) bool {
	panic("step 2: check the message and record it")
}
