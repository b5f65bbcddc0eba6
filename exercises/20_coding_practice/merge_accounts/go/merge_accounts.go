// # Accounts Merge
//
// Some people have signed up several times. Each account is a slice of a name followed by email
// addresses. Merge each person's accounts into one, and return the merged accounts in any order.
//
// 1. Accounts that share an address belong to the same person, even if they are only linked through
//    other accounts. All of a person's accounts have the same name, but matching names prove nothing.
// 2. A merged account is the name followed by all the person's addresses, without duplicates and in
//    ascending order.
// 3. There are 1 to 60,000 accounts, with 1 to 9 addresses each. An account may repeat an address.
// 4. Use O(n log n) time for n addresses. Comparing all pairs of accounts is too slow.
//
// Example: `[["Ann", "b@x.io"], ["Ann", "c@x.io"], ["Ann", "b@x.io", "a@x.io"]]` merges into
// `[["Ann", "a@x.io", "b@x.io"], ["Ann", "c@x.io"]]`.
//
// How it's tested: examples and random inputs are checked against a brute-force solution. Tens of
// thousands of accounts, linked in several ways or not at all, are timed against a few hundred.
// Recursion is fine.

package accounts

func accountsMerge(accounts [][]string) [][]string {
	panic("step 1: connect the accounts that share an address, then collect each group")
}
