import base64
import hmac
import json
import secrets
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from unittest.mock import patch

import jwt_hs256
from jwt_hs256 import InvalidToken, sign, verify

from practice import TestCase, fresh, mismatch

KEY = bytes(range(224, 256))
HEADER, ANN, BOB = b'{"alg":"HS256"}', b'{"sub":"ann"}', b'{"sub":"bob"}'
NOT_OBJECTS = [b"", b"{", b"[]", b'["alg"]', b'"HS256"', b"7", b"null", HEADER + b"x"]
NOT_OBJECTS += [b'{"alg":"HS256","x":"\xff"}', '{"alg":"HS256"}'.encode("utf-16-le")]
SAMPLES = [
    {"sub": "ann"},
    {},
    {"name": 'Zoë "李" ???>>>~~~', "exp": 1, "roles": [None, {"a": 1.5}]},
]


class Tests(TestCase):
    def test_sign_encodes_the_header_claims_and_signature(self):
        for claims, key, kid in zip(SAMPLES, [KEY, b"k1", KEY * 3], ["k1", "", 'a"\\é']):
            call, text = f"sign({claims}, key, {kid!r})", sign(fresh(claims), key, fresh(kid))
            same(f"the number of dots in {call}", 2, text.count("."))
            parts = text.split(".")
            same(f"the base64url parts of {call}", [encode(decode(p)) for p in parts], parts)
            header, body = [json.loads(decode(part).decode()) for part in parts[:2]]
            same(f"the header of {call}", {"alg": "HS256", "typ": "JWT", "kid": kid}, header)
            same(f"the claims of {call}", claims, body)
            same(f"the signature of {call}", signed(".".join(parts[:2]), key), text)

    def test_verify_returns_the_claims(self):
        for claims in SAMPLES:
            check(
                "a valid token",
                token(claims=json.dumps(claims, ensure_ascii=False).encode()),
                claims,
            )
            check("a token from sign", sign(claims, b"k2", "k2"), claims, b"k2")
        header = b'{"typ": "other", "kid": 7, "x": [], "alg" : "HS256"}'
        check(f"the header is {header}", token(header), {"sub": "ann"})
        for key in [b" key\n", KEY * 2, KEY * 2 + b"x"]:  # SHA-256 has blocks of 64 bytes.
            check(f"a valid token, with the key {key}", token(key=key), {"sub": "ann"}, key)

    def test_handles_the_examples_from_the_rfc(self):
        key = (
            "AyM1SysPpbyDfgZld3umj1qzKObwVMkoqQ-EstJQLr_T-1qS0gZH75aKtMN3Yj0iPS4hcgUuTwjAzZr1Z9CAow"
        )
        header = encode(b'{"typ":"JWT",\r\n "alg":"HS256"}')
        claims = b'{"iss":"joe",\r\n "exp":1300819380,\r\n "http://example.com/is_root":true}'
        text = f"{header}.{encode(claims)}.dBjftJeZ4CVP-mB92K27uhbUJU1p1r_wW1gFWFOEjXk"
        check("A.1, whose JSON has line breaks", text, json.loads(claims), decode(key))
        check("A.5, with alg none", f"eyJhbGciOiJub25lIn0.{encode(claims)}.", "WrongAlgorithm")

    def test_requires_three_base64url_parts(self):
        good = token()
        header, claims, _ = good.split(".")
        texts = ["", ".", "..", f"{header}.{claims}", f"{good}.", f".{good}", f"{good}.{claims}"]
        texts += [f"{good}=", f"{good}\n", f" {good}", f"{good}é", f"{header}.é."]
        texts += [signed(f"{header}.{claims}=="), signed(f"{header}!.{claims}")]
        texts += [token(b'{"alg":"none"}') + "!", f"{encode(b'{}')}.!."]
        for text in texts:
            check("not three base64url parts", text, "MalformedToken")

    def test_header_must_be_a_json_object(self):
        for header in NOT_OBJECTS:
            for key in [KEY, b"other"]:
                check(f"the header is {header}", token(header, key=key), "MalformedToken")

    def test_accepts_only_hs256(self):
        algorithms = ["none", "None", "hs256", "HS256 ", "HS512", "RS256", "", None, ["HS256"]]
        algorithms += ["HS25", "HS2560", 256, {"HS256": 1}]
        for fields in [{"alg": alg} for alg in algorithms] + [{}, {"ALG": "HS256"}]:
            text = token(json.dumps(fields).encode())
            check(f"the header is {fields}", text, "WrongAlgorithm")
            check(f"the header is {fields}", text.rpartition(".")[0] + ".", "WrongAlgorithm")

    def test_rejects_a_wrong_signature(self):
        text, _, signature = token().rpartition(".")
        check("signed with another key", token(key=b"other"), "WrongSignature")
        check("a valid token", token(), {"sub": "ann"})
        check("the same token, verified with another key", token(), "WrongSignature", b"other")
        check("Bob's claims", f"{encode(HEADER)}.{encode(BOB)}.{signature}", "WrongSignature")
        for size in [0, 1, 16, 31, 33]:
            resized = encode((decode(signature) + b"\0")[:size])
            check(f"a signature of {size} bytes", f"{text}.{resized}", "WrongSignature")

    def test_claims_are_parsed_after_the_signature_is_checked(self):
        for claims in NOT_OBJECTS:
            what = f"the claims are {claims}"
            check(what, token(claims=claims), "MalformedToken")
            check(f"{what}, with another key", token(claims=claims, key=b"x"), "WrongSignature")

    def test_deeply_nested_json_is_malformed(self):
        for part in ["header", "claims"]:
            what, text = f"a million opening brackets as the {part}", token(**{part: b"[" * 10**6})
            # The test's own thread has such a large stack that the parser might reach the end.
            with ThreadPoolExecutor(1) as pool:
                error = pool.submit(verify, text, KEY).exception()
            if isinstance(error, NotImplementedError):
                raise error
            same(what, "MalformedToken", type(error).__name__ if error else "no exception")

    def test_rejects_a_change_at_any_position(self):
        good = token()
        for i, old in enumerate(good):
            for new in "AB_.=é".replace(old, ""):
                what, text = f"character {i} was changed", good[:i] + new + good[i + 1 :]
                if not isinstance(actual := outcome(what, text), str):
                    same(f"{what}\nverify({text!r})", "an InvalidToken exception", actual)

    def test_compares_signatures_in_constant_time(self):
        real = hmac.compare_digest
        for result, key, expected in [(False, KEY, "WrongSignature"), (True, b"x", {"sub": "ann"})]:
            with ExitStack() as stack:
                for module in [hmac, secrets, jwt_hs256]:
                    for name in [name for name, value in vars(module).items() if value is real]:
                        stack.enter_context(patch.object(module, name, return_value=result))
                check(f"hmac.compare_digest always returns {result}", token(key=key), expected)


def encode(data):
    return base64.urlsafe_b64encode(data).decode().rstrip("=")


def decode(text):
    return base64.urlsafe_b64decode(text + "==")


def signed(text, key=KEY):
    return f"{text}.{encode(hmac.digest(key, text.encode(), 'sha256'))}"


def token(header=HEADER, claims=ANN, key=KEY):
    return signed(f"{encode(header)}.{encode(claims)}", key)


def same(what, expected, actual):
    if expected != actual:
        raise AssertionError(mismatch(what, expected, actual))


def outcome(what, text, key=KEY):
    try:
        return verify(text, key)
    except InvalidToken as error:
        return type(error).__name__
    except NotImplementedError:
        raise
    except Exception as error:
        raise AssertionError(f"{what}\nverify({text!r})\nraised an unexpected exception") from error


def check(what, text, expected, key=KEY):
    same(f"{what}\nverify({text!r})", expected, outcome(what, text, key))
