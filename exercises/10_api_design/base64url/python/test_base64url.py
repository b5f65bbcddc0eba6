from base64 import urlsafe_b64encode
from string import ascii_letters, digits

from practice import TestCase, TopLevel, Valid, cases, forbidding

without_library = forbidding("base64", "binascii")


def returning_the_error(function, text):
    try:
        return without_library(function, text)
    except ValueError as error:
        return error


encode = TopLevel(__file__, "encode", call=without_library).check
decode = TopLevel(__file__, "decode", call=without_library).check
decode_invalid = TopLevel(__file__, "decode", call=returning_the_error).check
REJECTED = Valid("raises ValueError", lambda actual: isinstance(actual, ValueError))
EXAMPLES = {
    b"": "",
    b"Hi": "SGk",
    b"f": "Zg",
    b"fo": "Zm8",
    b"foo": "Zm9v",
    b"foob": "Zm9vYg",
    b"fooba": "Zm9vYmE",
    b"foobar": "Zm9vYmFy",
}


def model(data):
    return urlsafe_b64encode(data).decode().rstrip("=")


class Tests(TestCase):
    def test_encodes_the_examples(self):
        for data, text in EXAMPLES.items():
            encode(data, expected=text)

    def test_decodes_the_examples(self):
        for data, text in EXAMPLES.items():
            decode(text, expected=data)

    def test_matches_the_standard_library_on_arbitrary_bytes(self):
        inputs = [bytes([byte]) * size for byte in (0, 255) for size in range(1, 5)]
        for data in inputs + [rng.randbytes(size) for rng, size in cases(100, 70)]:
            encode(data, expected=model(data))
            decode(model(data), expected=data)

    def test_rejects_characters_outside_the_alphabet(self):
        for char in "=+/ \n.\0éŁ":
            for text in [f"{char}m9v", f"Zm{char}v", f"Zm8{char}", f"Zm9v{char}", "Zg" + char * 2]:
                decode_invalid(text, expected=REJECTED)

    def test_rejects_a_single_trailing_character(self):
        for text in ["A", "Z", "Zm9vA"]:
            decode_invalid(text, expected=REJECTED)

    def test_rejects_nonzero_padding_bits(self):
        for prefix, valid in [("SG", "AEIMQUYcgkosw048"), ("Z", "AQgw"), ("Zm9vY", "AQgw")]:
            for char in ascii_letters + digits + "-_":
                if char not in valid:
                    decode_invalid(prefix + char, expected=REJECTED)
