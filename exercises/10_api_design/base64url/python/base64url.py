"""Base64url encoding and decoding

A signature is 32 arbitrary bytes, but headers and URLs allow only certain characters. Base64url
(RFC 4648, section 5) encodes any byte sequence using 64 characters that are safe in both.

Write `encode` and `decode` without the `base64` and `binascii` modules.

1. `encode` splits the bytes into 6-bit groups, most significant bit first. Each group is an index
   into `ALPHABET`.
2. If the last group is too short, it is padded with zero bits.
3. No `=` padding is added.
4. `decode` is the inverse of `encode`.
5. `decode` raises `ValueError` for any string that `encode` would never produce.

Example:

    bytes          H        i
    bits           01001000 01101001
    6-bit groups   010010 000110 1001(00)
    indexes        18     6      36             "SGk"

Before you start: `l` has index 37. What is wrong with "SGl"? What about "A"?

How it's tested: the tests use the examples from RFC 4648, section 10, compare random inputs with
the standard library, and try strings that must be rejected.
"""

ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_"


def encode(data: bytes) -> str:
    raise NotImplementedError("step 1: read eight bits at a time and emit six at a time")


def decode(text: str) -> bytes:
    raise NotImplementedError("step 2: regroup the bits into bytes, and check the leftover bits")
