ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_"


def encode(data: bytes) -> str:
    bits = "".join(f"{byte:08b}" for byte in data)
    groups = (bits[i : i + 6].ljust(6, "0") for i in range(0, len(bits), 6))
    return "".join(ALPHABET[int(group, 2)] for group in groups)


def decode(text: str) -> bytes:
    # `index` raises ValueError for a character outside the alphabet.
    bits = "".join(f"{ALPHABET.index(char):06b}" for char in text)
    end = len(bits) - len(bits) % 8
    padding = bits[end:]
    if len(padding) == 6 or "1" in padding:
        raise ValueError("invalid last character")
    return bytes(int(bits[i : i + 8], 2) for i in range(0, end, 8))
