class Codec:
    def encode(self, strs: list[str]) -> str:
        return "".join(f"{len(text)}:{text}" for text in strs)

    def decode(self, s: str) -> list[str]:
        strs = []
        position = 0
        while position < len(s):
            # A length contains no colon, so the first one ends the header.
            colon = s.index(":", position)
            end = colon + 1 + int(s[position:colon])
            strs.append(s[colon + 1 : end])
            position = end
        return strs
