package labels_test

import (
	"strings"
	"testing"

	answer "exercises/20_coding_practice/partition_labels/go"
	"kit/check"
	"kit/problem"
)

var partitionLabels = problem.Func("partitionLabels", answer.UnderTest)

const alphabet = "abcdefghijklmnopqrstuvwxyz"

func TestDistinctLettersAreSeparateParts(t *testing.T) {
	partitionLabels.Call(t, "a").Returns([]int{1})
	partitionLabels.Call(t, "zab").Returns([]int{1, 1, 1})
	partitionLabels.Call(t, alphabet).Returns(problem.Repeat(26, 1))
}

func TestKeepsEachLetterInOnePart(t *testing.T) {
	partitionLabels.Call(t, "abca").Returns([]int{4})
	partitionLabels.Call(t, "abacad").Returns([]int{5, 1})
}

func TestALetterInsideAPartCanExtendIt(t *testing.T) {
	partitionLabels.Call(t, "xyxzywvv").Returns([]int{5, 1, 2})
}

func TestMatchesBruteForceOnRandomStrings(t *testing.T) {
	for rng, size := range check.Cases(400, 30) {
		// Each letter stays within a window, so that there are several parts.
		letters := problem.Shuffled(rng, []byte(alphabet))
		s := string(problem.Slice(size, func(i int) byte { return letters[i/2+rng.IntN(4)] }))

		var lengths []int
		for end := 1; end <= size; end++ {
			if !strings.ContainsAny(s[:end], s[end:]) {
				lengths = append(lengths, end-problem.Sum(lengths))
			}
		}
		partitionLabels.Call(t, s).Returns(lengths)
	}
}

func TestLongStringsAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 2_000, 500_000, "letters") {
		quarter := size / 4
		s := strings.Repeat("ab", quarter) + "c" + strings.Repeat("z", 2*quarter-1)
		partitionLabels.Large(t, s).Returns([]int{2 * quarter, 1, 2*quarter - 1})
		partitionLabels.Large(t, "a"+strings.Repeat("b", size-2)+"a").Returns([]int{size})
	}
}
