// # Design Add and Search Words Data Structure
//
// A crossword assistant checks whether any known word fits a partly filled row. Implement
// `WordDictionary`.
//
// 1. `AddWord` stores a word of 1 to 25 lowercase letters. The word may already be present.
// 2. `Search` returns whether a pattern matches an entire stored word. A letter matches itself, and a
//    dot matches exactly one letter. A pattern has at most two dots.
// 3. Don't compare the pattern with every word. Without dots, a search must take O(L) time for a
//    pattern of length L. Each dot may multiply that by the size of the alphabet.
//
// Example: after adding "test" and "text", "te.t" and ".ex." match, but "tes" and "test." don't.
//
// How it's tested: sequences of operations are compared with a model. The time per operation with up
// to 32,000 words is compared with that in a small dictionary.

package dictionary

type WordDictionary struct {
	// Add your fields here.
}

func Constructor() WordDictionary {
	panic("step 1: store the words so that they share their prefixes")
}

func (d *WordDictionary) AddWord(word string) {
	panic("step 2: add the word")
}

func (d *WordDictionary) Search(word string) bool {
	panic("step 3: match the pattern, trying every letter for a dot")
}
