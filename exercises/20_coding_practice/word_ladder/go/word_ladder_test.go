package ladder_test

import (
	"slices"
	"testing"

	answer "exercises/20_coding_practice/word_ladder/go"
	"kit/check"
	"kit/problem"
)

var ladderLength = problem.Func("ladderLength", answer.UnderTest)

func bruteForce(begin, end string, words []string) int {
	lengths := map[string]int{begin: 1}
	for queue := []string{begin}; len(queue) > 0; queue = queue[1:] {
		for _, word := range words {
			changes := 0
			for i := range word {
				if word[i] != queue[0][i] {
					changes++
				}
			}
			if changes == 1 && lengths[word] == 0 {
				lengths[word], queue = lengths[queue[0]]+1, append(queue, word)
			}
		}
	}
	return lengths[end]
}

func TestCountsBothEnds(t *testing.T) {
	ladderLength.Call(t, "cat", "dog", []string{"cot", "cog", "dog"}).Returns(4)
	ladderLength.Call(t, "a", "z", []string{"a", "b", "z"}).Returns(2)
	ladderLength.Call(t, "inspecting", "inspectors", []string{"inspecting", "inspectins", "inspectons", "inspectors"}).Returns(4)
}

func TestTriesEveryLetter(t *testing.T) {
	for letter := 'a'; letter <= 'z'; letter++ {
		end := string(letter)
		begin := string('a' + 'z' - letter)
		ladderLength.Call(t, begin, end, []string{end}).Returns(2)
	}
}

func TestEveryStepMustBeInTheList(t *testing.T) {
	ladderLength.Call(t, "cat", "dog", []string{"cot", "cog"}).Returns(0)
	ladderLength.Call(t, "cat", "dog", []string{"cot", "dog"}).Returns(0)
}

func TestMatchesBruteForceOnRandomInputs(t *testing.T) {
	for rng, size := range check.Cases(500, 24) {
		words := problem.Slice(size, func(int) string { return problem.String(rng, 3, "amz") })
		begin, end := problem.String(rng, 3, "amz"), words[0]
		words = problem.Shuffled(rng, slices.Compact(problem.Sorted(words)))
		if begin != end {
			ladderLength.Call(t, begin, end, words).Returns(bruteForce(begin, end, words))
		}
	}
}

func TestManyWordsAreFastEnough(t *testing.T) {
	const first, second = "abcdefghik", "oqrstuvwxyz"

	// The two groups have no letters in common, so the last word is unreachable.
	for rng, size := range problem.Growth(t, problem.Linear, 50, 20_000, "words") {
		words := slices.Concat(group(first, size/2), group(second, size/2))
		ladderLength.Large(t, "aaaa", "oooo", problem.Shuffled(rng, words)).Returns(0)
	}

	// Three words connect the groups.
	words := slices.Concat(group(first, 10_000), group(second, 14_641), []string{"kkko", "kkoo", "kooo"})
	ladderLength.Large(t, "aaaa", "zzzz", problem.Shuffled(problem.Rand(), words)).Returns(11)
}

// group returns the first count words of four of these letters, all of which are connected.
func group(letters string, count int) []string {
	n := len(letters)
	return problem.Slice(count, func(i int) string {
		return string([]byte{letters[i%n], letters[i/n%n], letters[i/n/n%n], letters[i/n/n/n]})
	})
}
