package summary_test

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"maps"
	"runtime"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/iotest"
	"testing/synctest"

	. "exercises/17_performance/stream_bounded_memory/go"
	"kit/check"
)

const example = "60,bo,5\n70,al,5\n80,cy,9\n185,bo,1\n"

var errBroken = errors.New("broken pipe")

func TestEachMinuteHasItsTotalAndTopUsers(t *testing.T) {
	checkInput(t, example, io.EOF)
	checkInput(t, "0,d,3\n59,c,4\n1,b,4\n2,a,4\n3,d,3\n60,a,0\n120,b,-5\n", io.EOF)
	checkInput(t, "", io.EOF)
}

func TestLinesEndWithLFOrCRLFOrNothing(t *testing.T) {
	checkInput(t, "1,al,5\r\n2,bo,7\n60,al,1", io.EOF)
}

func TestAnInvalidLineEndsTheJob(t *testing.T) {
	for _, line := range []string{"oops\n", "\n", "\r\n", "179,al,1\n", "300,al,x\n", " 300,al,1\n"} {
		checkInput(t, example+line+"400,al,1\n", io.EOF)
		checkInput(t, line, io.EOF)
	}
	checkInput(t, example+"300,al", io.EOF)
}

func TestTheLineLimitCountsBytesAndTheTerminator(t *testing.T) {
	for _, terminator := range []string{"\n", "\r\n", ""} {
		for _, length := range []int{199, 200, 201, 202, 4096, 70_000} {
			line := "60,é," + strings.Repeat("0", length-len("60,é,")-len(terminator)) + terminator
			checkInput(t, "0,alan,50\n"+line, io.EOF)
		}
	}
}

func TestAReadErrorIsNotTheEndOfTheInput(t *testing.T) {
	for _, err := range []error{errBroken, io.ErrUnexpectedEOF} {
		for length := len(example); length >= 0; length-- {
			checkInput(t, example[:length], err)
		}
	}
}

func TestAnErrorFromEmitEndsTheJob(t *testing.T) {
	for _, input := range []string{example, strings.TrimSpace(example)} {
		for _, failure := range []error{errBroken, io.EOF} {
			for failing := 1; failing <= 2; failing++ {
				what, calls := fmt.Sprintf("Summarize of %q when call %d to emit fails", input, failing), 0
				checkError(t, what, Summarize(strings.NewReader(input), func(Summary) error {
					if calls++; calls == failing {
						return failure
					}
					return nil
				}), failure)
				check.Equal(t, "the calls to emit in "+what, calls, failing)
			}
		}
	}
}

func TestAMinuteIsEmittedWithoutWaitingForMoreInput(t *testing.T) {
	var emitted atomic.Int64
	var beforeMoreInput int64
	synctest.Test(t, func(*testing.T) {
		r, w := io.Pipe()
		defer r.Close()
		go func() {
			io.WriteString(w, example)
			synctest.Wait()
			beforeMoreInput = emitted.Load()
			w.Close()
		}()
		Summarize(r, func(Summary) error {
			emitted.Add(1)
			return nil
		})
	})
	check.Equal(t, fmt.Sprintf("summaries emitted while the input pauses after %q", example), beforeMoreInput, 1)
}

func TestMatchesTheModelOnRandomInput(t *testing.T) {
	for rng, size := range check.Cases(100, 25) {
		var input strings.Builder
		second := check.Pick[int64](rng, 0, 1_750_000_000, 1<<40)
		for range size * check.Pick(rng, 1, 1, 1, size) {
			second += check.Pick[int64](rng, 0, 0, 1, 1, 2, 5, 20, 130)
			user := check.Pick(rng, "al", "Al", "alé", "bo", "cy", "d e")
			fmt.Fprintf(&input, "%d,%s,%d\n", second, user, check.Pick[int64](rng, -5, 0, 5, 5, 10, 1<<53+1))
		}
		checkInput(t, input.String(), io.EOF)
	}
}

func liveHeap() int64 {
	runtime.GC()
	var stats runtime.MemStats
	runtime.ReadMemStats(&stats)
	return int64(stats.HeapAlloc)
}

// checkMemory generates the input from 100,000 chunks, and returns the sum of the totals.
func checkMemory(t *testing.T, input string, expectedErr error, chunk func(i int) string) (total int64) {
	what := "Summarize of " + input
	defer check.ReportPanic(t, what)
	var pending string
	var generated int
	var exceeded atomic.Bool
	before := liveHeap()
	err := Summarize(readerFunc(func(p []byte) (int, error) {
		if pending == "" {
			if generated == 100_000 || exceeded.Load() {
				return 0, io.EOF
			}
			pending = chunk(generated)
			if generated++; generated%11_111 == 0 {
				exceeded.Store(liveHeap()-before > 512<<10)
			}
		}
		n := copy(p, pending)
		pending = pending[n:]
		return n, nil
	}), func(s Summary) error {
		total += s.Total
		return nil
	})
	if exceeded.Load() {
		check.Fail(t, "the live heap during "+what, "less than 512 KiB", "more than that")
	}
	checkError(t, what, err, expectedErr)
	return total
}

func TestMemoryDoesNotGrowWithMinutesOrUsers(t *testing.T) {
	const input = "100,000 minutes, each with 1 cent from a new user"
	total := checkMemory(t, input, nil, func(i int) string { return fmt.Sprintf("%d,user%d,1\n", 60*i, i) })
	check.Equal(t, "the sum of the totals for "+input, total, 100_000)
}

func TestMemoryDoesNotGrowWithinABusyMinute(t *testing.T) {
	const input = "one minute with 200,000 payments of 1 cent from two users"
	total := checkMemory(t, input, nil, func(int) string { return "60,al,1\n60,bo,1\n" })
	check.Equal(t, "the total for "+input, total, 200_000)
}

func TestMemoryDoesNotGrowWithALongLine(t *testing.T) {
	chunk, chunks := strings.Repeat("7", 100), atomic.Int64{}
	checkMemory(t, "one line of 10 MB", &LineError{Line: 1}, func(int) string {
		chunks.Add(1)
		return chunk
	})
	if chunks.Load() == 100_000 {
		check.Fail(t, "Summarize of one line of 10 MB", "it gives up early, because the line might never end",
			"it read the whole line")
	}
}

type readerFunc func([]byte) (int, error)

func (f readerFunc) Read(p []byte) (int, error) { return f(p) }

// model returns the summaries and the error for an input that is followed by the error end.
func model(input string, end error) (summaries []Summary, err error) {
	var sums map[string]int64
	finished := func() []Summary { return summaries[:max(0, len(summaries)-1)] }
	for i, line := range slices.Collect(strings.Lines(input)) {
		if end != io.EOF && !strings.HasSuffix(line, "\n") {
			break
		}
		payment, ok := Parse(line)
		if !ok || len(line) > 200 || i > 0 && payment.Minute < summaries[len(summaries)-1].Minute {
			return finished(), &LineError{Line: i + 1}
		}
		if i == 0 || payment.Minute > summaries[len(summaries)-1].Minute {
			summaries, sums = append(summaries, Summary{Minute: payment.Minute}), map[string]int64{}
		}
		sums[payment.User] += payment.Cents
		users := slices.Sorted(maps.Keys(sums))
		slices.SortStableFunc(users, func(a, b string) int { return cmp.Compare(sums[b], sums[a]) })
		last := &summaries[len(summaries)-1]
		last.Total, last.TopUsers = last.Total+payment.Cents, users[:min(3, len(users))]
	}
	if end != io.EOF {
		return finished(), end
	}
	return summaries, nil
}

func checkError(t *testing.T, what string, actual, expected error) {
	var got *LineError
	if errors.As(actual, &got) && got == nil {
		check.Fail(t, "the error from "+what, check.Show(expected), "a non-nil error that holds a nil *LineError")
	}
	if want, ok := expected.(*LineError); !ok {
		check.ErrorIs(t, "the error from "+what, actual, expected)
	} else if got == nil || *got != *want {
		check.Fail(t, "the error from "+what, fmt.Sprint("a *LineError for line ", want.Line), check.Show(actual))
	}
}

func checkInput(t *testing.T, input string, end error) {
	expected, expectedErr := model(input, end)
	run := func(how string, wrap func(io.Reader) io.Reader) {
		what := fmt.Sprintf("Summarize of %s (%d bytes) and then %v%s", check.Show(input), len(input), end, how)
		for i, line := range slices.Collect(strings.Lines(input)) {
			if len(line) >= MaxLine {
				what += fmt.Sprintf("\nline %d has %d bytes, including any terminator", i+1, len(line))
				break
			}
		}
		defer check.ReportPanic(t, what)
		var actual []Summary
		r := wrap(io.MultiReader(strings.NewReader(input), iotest.ErrReader(end)))
		err := Summarize(r, func(s Summary) error {
			actual = append(actual, s)
			return nil
		})
		checkError(t, what, err, expectedErr)
		check.Equal(t, "the summaries that emit kept from "+what, actual, expected)
	}
	run("", func(r io.Reader) io.Reader { return r })
	run(", one byte per Read", iotest.OneByteReader)
	run(", which Read returns along with the last bytes", iotest.DataErrReader)
}
