// With the race detector, sync.Pool drops items at random, so fmt keeps allocating its buffers.
// Coding problems don't use it.

//go:build !race

package problem

import (
	"fmt"
	"testing"
)

func TestMaxKiBDoesNotCountPrinting(t *testing.T) {
	Func("f", func(n int) int {
		for i := range n {
			fmt.Println("step", i)
		}
		return n
	}).Large(t, 20_000).MaxKiB(64).Returns(20_000)
}
