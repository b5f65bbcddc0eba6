VALUES = {
    "M": 1000, "CM": 900, "D": 500, "CD": 400, "C": 100, "XC": 90, "L": 50, "XL": 40,
    "X": 10, "IX": 9, "V": 5, "IV": 4, "I": 1,
}  # fmt: skip


class Solution:
    def romanToInt(self, s: str) -> int:
        total = 0
        for letter, following in zip(s, s[1:] + "I"):
            value = VALUES[letter]
            total += -value if value < VALUES[following] else value
        return total

    def intToRoman(self, num: int) -> str:
        numeral = ""
        for symbol, value in VALUES.items():
            count, num = divmod(num, value)
            numeral += symbol * count
        return numeral
