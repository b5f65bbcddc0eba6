package accounts

import "slices"

func accountsMerge(accounts [][]string) [][]string {
	parent := make([]int, len(accounts))
	find := func(i int) int {
		for parent[i] != i {
			parent[i] = parent[parent[i]]
			i = parent[i]
		}
		return i
	}
	owner := map[string]int{}
	for i, account := range accounts {
		parent[i] = i
		for _, address := range account[1:] {
			if first, ok := owner[address]; ok {
				parent[find(i)] = find(first)
			} else {
				owner[address] = i
			}
		}
	}
	groups := make([][]string, len(accounts))
	for address, i := range owner {
		root := find(i)
		groups[root] = append(groups[root], address)
	}

	var merged [][]string
	for root, addresses := range groups {
		if len(addresses) > 0 {
			slices.Sort(addresses)
			merged = append(merged, slices.Concat(accounts[root][:1], addresses))
		}
	}
	return merged
}
