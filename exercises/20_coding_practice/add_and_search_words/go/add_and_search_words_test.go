package dictionary_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	answer "exercises/20_coding_practice/add_and_search_words/go"
	"kit/check"
	"kit/problem"
)

func fits(pattern, word string) bool {
	return slices.EqualFunc([]byte(pattern), []byte(word), func(symbol, letter byte) bool {
		return symbol == '.' || symbol == letter
	})
}

// play compares a dictionary with a model. In a script, "+word" is added, and anything else is a pattern.
func play(script ...string) func(*problem.Steps) {
	return func(s *problem.Steps) {
		s.Call("Constructor")
		dictionary := answer.Constructor()
		var words []string
		for _, step := range script {
			if word, isNew := strings.CutPrefix(step, "+"); isNew {
				s.Call("AddWord", word)
				dictionary.AddWord(word)
				words = append(words, word)
			} else {
				expected := slices.ContainsFunc(words, func(word string) bool { return fits(step, word) })
				s.Call("Search", step).Equal(dictionary.Search(step), expected)
			}
		}
	}
}

func TestFindsOnlyEntireWords(t *testing.T) {
	problem.Sequence(t, play("a", ".", "+test", "test", "tes", "tests", "+tes", "tes", "test"))
}

func TestDotMatchesExactlyOneLetter(t *testing.T) {
	problem.Sequence(t, play("+test", "+text", "te.t", ".ex.", "tes", "test.", "te.", "t.t"))
}

func TestDotTriesEveryLetter(t *testing.T) {
	problem.Sequence(t, play("+ab", "+zd", ".b", ".d", ".c", ".."))
}

func TestAddingAWordAgainChangesNothing(t *testing.T) {
	problem.Sequence(t, play("+go", "+gopher", "+go", "go", "gopher", "g"))
}

func TestMatchesTheModelOnRandomOperations(t *testing.T) {
	for rng, size := range check.Cases(400, 30) {
		var script []string
		for range size {
			if pattern := problem.String(rng, 1+rng.IntN(4), "aabz.."); rng.IntN(3) == 0 {
				script = append(script, "+"+problem.String(rng, len(pattern), "aabz"))
			} else if strings.Count(pattern, ".") <= 2 {
				script = append(script, pattern)
			}
		}
		problem.Sequence(t, play(script...))
	}
}

func TestHandlesTheLongestWords(t *testing.T) {
	const word = "abcdefghijklmnopqrstuvwxy"
	problem.Sequence(t, play("+"+word, word, "."+word[1:24]+".", word[:24], word[:24]+"z", "z"+word[1:]))
}

func TestManyWordsAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.ConstantPerCall, 250, 32_000, "words") {
		stems := problem.FirstWords(size, 5, "abcdefgh")
		// The words all have the same length and the same ends, so grouping them by those doesn't help.
		for _, ends := range []string{"aa", ".a", ".."} {
			summary := fmt.Sprintf("add the words, then search for patterns such as %q", ends[:1]+stems[0]+ends[1:])
			problem.LargeSequence(t, summary, func(s *problem.Steps) {
				s.Call("Constructor")
				dictionary := answer.Constructor()
				for _, stem := range stems {
					word := "a" + stem + "a"
					s.Call("AddWord", word)
					dictionary.AddWord(word)
				}
				for i := 0; i < size; i += 4 {
					hit, miss := ends[:1]+stems[i]+ends[1:], ends[:1]+stems[i][:4]+"z"+ends[1:]
					s.Call("Search", hit).Equal(dictionary.Search(hit), true)
					s.Call("Search", miss).Equal(dictionary.Search(miss), false)
				}
			})
		}
	}
}
