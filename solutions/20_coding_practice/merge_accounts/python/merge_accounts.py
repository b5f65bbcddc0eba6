from collections import defaultdict


class Solution:
    def accountsMerge(self, accounts: list[list[str]]) -> list[list[str]]:
        parent = list(range(len(accounts)))

        def find(i: int) -> int:
            while parent[i] != i:
                parent[i] = parent[parent[i]]  # Path halving keeps the trees shallow.
                i = parent[i]
            return i

        owner: dict[str, int] = {}
        for i, account in enumerate(accounts):
            for email in account[1:]:
                first = owner.setdefault(email, i)
                parent[find(i)] = find(first)
        groups = defaultdict(list)
        for email in sorted(owner):
            groups[find(owner[email])].append(email)
        return [[accounts[i][0], *emails] for i, emails in groups.items()]
