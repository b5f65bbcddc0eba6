class Solution:
    def addOperators(self, num: str, target: int) -> list[str]:
        found: list[str] = []

        # The expression's value is total + term. A multiplication changes only the last term.
        def search(start: int, expression: str, total: int, term: int) -> None:
            if start == len(num):
                if total + term == target:
                    found.append(expression)
                return
            last_end = start + 1 if num[start] == "0" else len(num)
            for end in range(start + 1, last_end + 1):
                digits = num[start:end]
                value = int(digits)
                if start == 0:
                    search(end, digits, 0, value)
                else:
                    search(end, f"{expression}+{digits}", total + term, value)
                    search(end, f"{expression}-{digits}", total + term, -value)
                    search(end, f"{expression}*{digits}", total, term * value)

        search(0, "", 0, 0)
        return found
