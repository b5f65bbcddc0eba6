from bisect import bisect_left


class Solution:
    def suggestedProducts(self, products: list[str], searchWord: str) -> list[list[str]]:
        catalog = sorted(products)
        suggestions = []
        for length in range(1, len(searchWord) + 1):
            prefix = searchWord[:length]
            # The products with this prefix are adjacent, and none is less than the prefix.
            first = bisect_left(catalog, prefix)
            candidates = catalog[first : first + 3]
            suggestions.append([name for name in candidates if name.startswith(prefix)])
        return suggestions
