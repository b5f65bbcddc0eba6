package summary

import (
	"bufio"
	"cmp"
	"fmt"
	"io"
	"maps"
	"slices"
)

// Summarize reads payments until the end of the input or the first error.
func Summarize(r io.Reader, emit func(Summary) error) error {
	reader := bufio.NewReader(r)
	var minute int64
	sums := map[string]int64{}
	flush := func() error {
		if len(sums) == 0 {
			return nil
		}
		defer clear(sums)
		return emit(summaryOf(minute, sums))
	}
	for number := 1; ; number++ {
		// Unlike ReadString, ReadSlice gives up when the buffer is full.
		line, err := reader.ReadSlice('\n')
		switch {
		case len(line) > MaxLine:
			return &LineError{number}
		case err != nil && err != io.EOF:
			return fmt.Errorf("reading line %d: %w", number, err)
		case len(line) == 0:
			return flush()
		}
		payment, ok := Parse(string(line))
		if !ok || payment.Minute < minute {
			return &LineError{number}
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
	users := slices.SortedFunc(maps.Keys(sums), func(a, b string) int {
		return cmp.Or(cmp.Compare(sums[b], sums[a]), cmp.Compare(a, b))
	})
	summary := Summary{Minute: minute, TopUsers: users[:min(3, len(users))]}
	for _, cents := range sums {
		summary.Total += cents
	}
	return summary
}
