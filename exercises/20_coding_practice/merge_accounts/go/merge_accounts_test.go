package accounts_test

import (
	"fmt"
	"slices"
	"testing"

	answer "exercises/20_coding_practice/merge_accounts/go"
	"kit/check"
	"kit/problem"
)

var accountsMerge = problem.Func("accountsMerge", answer.UnderTest)

func bruteForce(accounts [][]string) (merged [][]string) {
	for _, account := range accounts {
		addresses := account[1:]
		merged = slices.DeleteFunc(merged, func(other []string) bool {
			shared := slices.ContainsFunc(other[1:], func(address string) bool { return slices.Contains(account, address) })
			if shared {
				addresses = slices.Concat(addresses, other[1:])
			}
			return shared
		})
		merged = append(merged, slices.Concat(account[:1], slices.Compact(problem.Sorted(addresses))))
	}
	return merged
}

func TestMergesByAddressAndNotByName(t *testing.T) {
	accounts := [][]string{{"Ann", "b@x.io"}, {"Ann", "c@x.io"}, {"Ann", "b@x.io", "a@x.io"}}
	accountsMerge.Call(t, accounts).ReturnsInAnyOrder([][]string{{"Ann", "a@x.io", "b@x.io"}, {"Ann", "c@x.io"}})
}

func TestMergesThroughOtherAccounts(t *testing.T) {
	accounts := [][]string{{"Bo", "a@x.io"}, {"Bo", "b@x.io"}, {"Bo", "a@x.io", "b@x.io"}}
	accountsMerge.Call(t, accounts).ReturnsInAnyOrder([][]string{{"Bo", "a@x.io", "b@x.io"}})
}

func TestAddressesAreSortedAndDistinct(t *testing.T) {
	accountsMerge.Call(t, [][]string{{"zoe", "b@x.io", "a@x.io", "b@x.io"}}).ReturnsInAnyOrder([][]string{{"zoe", "a@x.io", "b@x.io"}})
}

func TestMatchesBruteForceOnRandomInputs(t *testing.T) {
	for rng, size := range check.Cases(400, 9) {
		accounts := problem.Slice(size, func(int) []string {
			account := []string{check.Pick(rng, "Al", "Al", "Bo")}
			for range 1 + rng.IntN(3) {
				account = append(account, fmt.Sprintf("%s%d@x", account[0], rng.IntN(11)))
			}
			return account
		})
		accountsMerge.Call(t, accounts).ReturnsInAnyOrder(bruteForce(accounts))
	}
}

func TestManyAccountsAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.NLogN, 400, 52_000, "accounts") {
		addresses := problem.Slice(size+1, func(i int) string { return fmt.Sprintf("u%05d@x.io", i) })
		separate := problem.Slice(size, func(i int) []string { return []string{"Ann", addresses[i]} })
		accountsMerge.Large(t, separate).ReturnsInAnyOrder(separate)

		chain := problem.Slice(size, func(i int) []string { return []string{"Ann", addresses[i], addresses[i+1]} })
		merged := [][]string{append([]string{"Ann"}, addresses...)}
		accountsMerge.Large(t, chain).Returns(merged)

		star := problem.Slice(size, func(i int) []string { return []string{"Ann", addresses[0], addresses[i+1]} })
		accountsMerge.Large(t, star).Returns(merged)
	}
}

// A union-find without path compression or union by size is only slow if its unions go in the
// unlucky direction. These inputs are for the direction that the previous test doesn't catch.
func TestLongChainsOfMergesAreFastEnough(t *testing.T) {
	for rng, size := range problem.Growth(t, problem.NLogN, 400, 52_000, "accounts") {
		n := size / 8 * 8
		addresses := problem.Slice(n+1, func(i int) string { return fmt.Sprintf("u%05d@x.io", i) })
		merged := [][]string{append([]string{"Ann"}, addresses...)}
		separate := problem.Slice(n+1, func(i int) []string { return []string{"Ann", addresses[i]} })
		links := problem.Slice(n/8, func(i int) []string { return append([]string{"Ann"}, addresses[8*i:8*i+9]...) })
		accountsMerge.Large(t, slices.Concat(problem.Shuffled(rng, separate), links)).Returns(merged)

		star := problem.Slice(n, func(i int) []string { return []string{"Ann", addresses[i+1], addresses[0]} })
		accountsMerge.Large(t, star).Returns(merged)
	}
}
