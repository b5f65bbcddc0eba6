class Solution:
    def generateParenthesis(self, n: int) -> list[str]:
        found: list[str] = []

        def search(prefix: str, to_open: int, to_close: int) -> None:
            if to_open == 0:
                found.append(prefix + ")" * to_close)
                return
            search(prefix + "(", to_open - 1, to_close)
            if to_close > to_open:
                search(prefix + ")", to_open, to_close - 1)

        search("", n, n)
        return found
