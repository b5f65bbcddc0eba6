package summary

import (
	"bufio"
	"cmp"
	"fmt"
	"io"
	"maps"
	"slices"
)

const maxTopUsers = 3

// Summarize reads payments until the end of the input or the first error.
func Summarize(r io.Reader, emit func(Summary) error) error {
	reader := bufio.NewReader(r)

	// The input is ordered by minute, so only the current minute's sum per user has to be in memory.
	var minute int64
	sums := map[string]int64{}
	flush := func() error {
		if len(sums) == 0 {
			return nil
		}

		summary := summaryOf(minute, sums)
		clear(sums)
		return emit(summary)
	}

	for number := 1; ; number++ {
		// Unlike ReadString, ReadSlice gives up when the buffer is full, so an endless line can't
		// exhaust memory. The buffer is larger than MaxLine, so the first case catches that.
		line, err := reader.ReadSlice('\n')
		switch {
		case len(line) > MaxLine:
			return &LineError{Line: number}
		case err != nil && err != io.EOF:
			// Don't parse what has arrived, because a truncated amount would still look valid.
			return fmt.Errorf("reading line %d: %w", number, err)
		case len(line) == 0:
			return flush()
		}

		payment, ok := Parse(string(line))
		if !ok || payment.Minute < minute {
			return &LineError{Line: number}
		}

		if payment.Minute > minute {
			if err := flush(); err != nil {
				return err
			}
			minute = payment.Minute
		}
		sums[payment.User] += payment.Cents
	}
}

func summaryOf(minute int64, sums map[string]int64) Summary {
	// The highest sum comes first, and ties are broken by name.
	users := slices.SortedFunc(maps.Keys(sums), func(a, b string) int {
		return cmp.Or(cmp.Compare(sums[b], sums[a]), cmp.Compare(a, b))
	})

	summary := Summary{Minute: minute, TopUsers: users[:min(maxTopUsers, len(users))]}
	for _, cents := range sums {
		summary.Total += cents
	}
	return summary
}
