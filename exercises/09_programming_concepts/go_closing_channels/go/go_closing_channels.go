// # Go channels and who closes them
//
// A log shipper reads several files, separates the errors from the other lines, and uploads both. Its
// stages are connected by channels, and it has to exit once the last line is through. Implement the four
// stages, and decide for each channel which goroutine closes it.
//
// 1. `Generate`, `Split` and `Merge` return immediately.
// 2. The channels that they return are unbuffered.
// 3. Each of those channels is closed after its last value, even if it never had one.
// 4. Every value is delivered exactly once, including zero values such as 0 and "".
// 5. Values that go from the same input to the same output keep their order.
// 6. A stage delivers a value before it receives the next one from the same input.
// 7. In `Merge`, an idle input doesn't delay the others.
// 8. `Copy` leaves `out` open, because other goroutines may be sending on it too.
//
// You can assume that every input is eventually closed, and that every output is read to the end.
//
// Example: `Split(Generate(1, 2, 3), isOdd)` delivers 1 and 3 on the first channel and 2 on the
// second. Merging those two channels delivers all three numbers, with 1 before 3, and then closes.
//
// How it's tested: the tests send one value at a time and check each channel's state. They run your
// goroutines in many different orders, and report deadlocks, goroutine leaks and data races.

package stages

// Generate returns a channel that delivers values.
func Generate[T any](values ...T) <-chan T {
	panic("step 1: send the values from a new goroutine")
}

// Copy sends everything from in to out. Once in is closed, it returns the number of values it sent.
func Copy[T any](out chan<- T, in <-chan T) int {
	panic("step 2: forward values until the input is closed")
}

// Split calls match once for each value from in, and delivers the value on matched or on rest.
func Split[T any](in <-chan T, match func(T) bool) (matched, rest <-chan T) {
	panic("step 3: route each value to one of two channels")
}

// Merge returns a channel that delivers the values from all inputs.
func Merge[T any](inputs ...<-chan T) <-chan T {
	panic("step 4: forward all inputs at once, and close the output after the last one")
}
