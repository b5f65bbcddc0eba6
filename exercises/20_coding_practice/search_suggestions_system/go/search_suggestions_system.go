// # Search Suggestions System
//
// A store's search box suggests products after every keystroke. Return one slice of suggestions for
// each nonempty prefix of `searchWord`, shortest prefix first.
//
// 1. Each slice has the first three `products` that start with the prefix, in alphabetical order. If
//    fewer than three match, the slice is shorter or empty.
// 2. There are 1 to 200,000 distinct, unsorted products. A product has 1 to 3,000 lowercase letters,
//    and `searchWord` has 1 to 20,000.
// 3. Don't scan all the products for every keystroke.
//
// Example: for the products pen, pan, pencil and peg, typing "pet" returns
// `[["pan", "peg", "pen"], ["peg", "pen", "pencil"], []]`.
//
// How it's tested: examples and random catalogs are checked against a linear scan. The tests then
// scale up the catalog and the search word together, and measure how the time grows.

package suggestions

func suggestedProducts(products []string, searchWord string) [][]string {
	panic("step 1: sort the products, then find the matches for each prefix")
}
