import re


class Solution:
    def calculate(self, s: str) -> int:
        precedence = {"(": 0, "+": 1, "-": 1, "*": 2, "/": 2}
        values: list[int] = []
        operators: list[str] = []

        def apply() -> None:
            operator, b, a = operators.pop(), values.pop(), values.pop()
            if operator == "+":
                values.append(a + b)
            elif operator == "-":
                values.append(a - b)
            elif operator == "*":
                values.append(a * b)
            else:
                values.append(int(a / b))  # `//` would round down instead of toward zero.

        # The outer parentheses apply the operators that are still pending at the end.
        for match in re.finditer(r"\d+|.", f"({s})"):
            token = match.group()
            if token.isdigit():
                values.append(int(token))
            elif token == "(":
                operators.append(token)
            elif token == ")":
                while operators[-1] != "(":
                    apply()
                operators.pop()
            else:
                while precedence[operators[-1]] >= precedence[token]:
                    apply()
                operators.append(token)
        return values[0]
