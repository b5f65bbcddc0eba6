import thread_scheduler  # This patches `threading`, so it has to come before the answer.

# isort: split
import json
from functools import partial
from itertools import product
from urllib.parse import parse_qs, urlencode, urlsplit

import oauth2_pkce
from oauth2_pkce import AuthorizationServer, s256

from practice import Rejected, TestCase, expect, mismatch
from thread_scheduler import races

# RFC 7636, appendix B.
VERIFIER = "dBjftJeZ4CVP-mB92K27uhbUJU1p1r_wW1gFWFOEjXk"
CHALLENGE = "E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM"

BACK = "https://print.test/back"
GERMAN = "https://print.test/back?lang=de"
ALBUM = "https://album.test/back"
CLIENTS = {"print": [BACK, GERMAN], "album": [ALBUM], "kiosk": [BACK]}

AUTHORIZE = {
    "client_id": "print",
    "redirect_uri": BACK,
    "response_type": "code",
    "state": "xyz",
    "code_challenge": CHALLENGE,
    "code_challenge_method": "S256",
}
TOKEN = {
    "grant_type": "authorization_code",
    "client_id": "print",
    "redirect_uri": BACK,
    "code_verifier": VERIFIER,
}


def repeated(value):
    return [[value, value], [value, "other"], ["other", value], [value, "", value]]


def missing(value):
    """Returns the lists of values that count as missing in place of `value`."""
    return [[], [""], *repeated(value)]


def header(response, name):
    return next((v for k, v in response.headers.items() if k.lower() == name.lower()), None)


def describe(request, changes):
    return f"a valid {request}" + (f", but with {changes}" if changes else "")


def json_body(what, response):
    try:
        body = json.loads(response.body)
    except ValueError:
        body = None
    if not isinstance(body, dict):
        raise Rejected(mismatch(what, "a JSON object", repr(response.body)))
    return body


class Client:
    """Sends requests to a new server. In `changes`, a list has one item per occurrence."""

    def __init__(self):
        self.now = 1_000.5
        self.secrets = []
        clients = {client_id: list(uris) for client_id, uris in CLIENTS.items()}
        self.server = AuthorizationServer(clients, lambda: self.now, self._new_secret)

    def _new_secret(self):
        self.secrets.append(f"secret{len(self.secrets)}")
        return self.secrets[-1]

    def _expect_secret(self, what, value, other=None):
        if value not in self.secrets or value == other:
            raise Rejected(mismatch(what, "a new result of new_secret()", repr(value)))

    def authorize(self, changes):
        return self.server.authorize(urlencode({**AUTHORIZE, **changes}, doseq=True))

    def redirect(self, changes, error=None, state="xyz"):
        """Checks the redirect for an authorization request, and returns its code."""
        what = describe("authorization request", changes)
        response = self.authorize(changes)
        expect(f"{what}: the status", response.status, 302)

        location = header(response, "Location")
        what += f"\nLocation: {location}"
        url = urlsplit(location or "")
        registered = urlsplit(changes.get("redirect_uri", BACK))
        expect(
            f"{what}\nthe target",
            url._replace(query="").geturl(),
            registered._replace(query="").geturl(),
        )

        actual = parse_qs(url.query, keep_blank_values=True)
        actual.pop("error_description", None)
        expected = parse_qs(registered.query)
        code = actual.get("code", [None])[0]
        if error:
            expected["error"] = [error]
        else:
            self._expect_secret(f"{what}\nthe code", code)
            expected["code"] = [code]
        if state:
            expected["state"] = [state]

        expect(f"{what}\nthe query parameters", actual, expected)
        return code

    def code(self):
        return self.redirect({})

    def post(self, code, changes):
        return self.server.token(urlencode({**TOKEN, "code": code, **changes}, doseq=True))

    def redeem(self, when, code, changes, error=None):
        """Checks the response to a token request, and returns its access token."""
        what = describe(f"token request ({when})", changes)
        response = self.post(code, changes)
        body = json_body(what, response)
        expected = (400, error) if error else (200, None)
        expect(f"{what}: the status and the error", (response.status, body.get("error")), expected)

        media_type = (header(response, "Content-Type") or "").partition(";")[0]
        expect(f"{what}: Content-Type", media_type, "application/json")
        expect(f"{what}: Cache-Control", header(response, "Cache-Control"), "no-store")

        token = body.get("access_token")
        if error:
            expect(f"{what}: access_token", token, None)
        else:
            expect(f"{what}: token_type", body.get("token_type"), "Bearer")
            self._expect_secret(f"{what}: access_token", token, code)
            expect(f"{what}: accepts({token!r})", self.server.accepts(token), True)
        return token


class Tests(TestCase):
    def test_s256_matches_known_hashes(self):
        expect(f"s256({VERIFIER!r})", s256(VERIFIER), CHALLENGE)
        expect(f"s256({'a' * 43!r})", s256("a" * 43), "ZtNPunH49FD35FWYhT5Tv8I7vRKQJ8uxMaL0_9eHjNA")

    def test_authorize_issues_a_code_for_every_registered_pair(self):
        client = Client()
        for client_id, uris in CLIENTS.items():
            for uri in uris:
                client.redirect({"client_id": client_id, "redirect_uri": uri})

    def test_authorize_returns_the_state_unchanged(self):
        for state in ["xyz", " Xyz ", "a b&code=c#+%41é", "", []]:
            Client().redirect({"state": state}, state=state)

    def test_authorize_ignores_unknown_parameters_and_empty_values(self):
        Client().redirect({"theme": ["dark", "light"]})
        for name in ["client_id", "response_type", "state", "code_challenge"]:
            Client().redirect({name: ["", AUTHORIZE[name], ""]})

    def test_authorize_never_redirects_to_an_unregistered_uri(self):
        uris = [BACK + suffix for suffix in ["/", "/x", "?x=1", "#x", " "]]
        uris += [ALBUM, "https://print.test/", "https://PRINT.test/back", "http://print.test/back"]
        client_ids = ["album", "nobody", "Print", "print ", *missing("print")]
        wrong = [{"redirect_uri": uri} for uri in [*uris, *missing(BACK)]]
        wrong += [{"client_id": client_id} for client_id in client_ids]

        for change, extra in product(wrong, [{}, {"response_type": "token"}]):
            changes = {**change, **extra}
            response = Client().authorize(changes)
            what = describe("authorization request", changes) + ": the status and Location"
            expect(what, (response.status, header(response, "Location")), (400, None))

    def test_authorize_redirects_other_errors_to_the_client(self):
        def check(changes, error):
            Client().redirect(changes, error)
            for state in ["a&b=c#+", ""]:
                Client().redirect({**changes, "redirect_uri": GERMAN, "state": state}, error, state)

        for kind in ["token", "Code", "code token"]:
            check({"response_type": kind}, "unsupported_response_type")
        check({"response_type": "token", "code_challenge": []}, "unsupported_response_type")
        for method in ["plain", "s256"]:
            check({"code_challenge_method": method}, "invalid_request")
        for name in ["response_type", "code_challenge", "code_challenge_method"]:
            for values in missing(AUTHORIZE[name]):
                check({name: values}, "invalid_request")

    def test_authorize_rejects_a_repeated_state(self):
        for values in repeated("xyz"):
            Client().redirect({"state": values}, "invalid_request", state=None)

    def test_every_registered_pair_gets_a_token(self):
        client = Client()
        for client_id, uris in CLIENTS.items():
            for uri in uris:
                pair = {"client_id": client_id, "redirect_uri": uri}
                client.redeem("first attempt", client.redirect(pair), pair)

    def test_only_access_tokens_are_accepted(self):
        client = Client()
        code = client.code()
        token = client.redeem("first attempt", code, {})
        for other in [code, "", token + "x", token[:-1]]:
            what = f"accepts({other!r}) after the code {code!r} was exchanged for {token!r}"
            expect(what, client.server.accepts(other), False)

    def test_token_ignores_unknown_parameters_and_empty_values(self):
        client = Client()
        client.redeem("first attempt", client.code(), {"theme": ["dark", "light"]})
        for name, value in TOKEN.items():
            client.redeem("first attempt", client.code(), {name: ["", value, ""]})

    def test_incomplete_request_changes_nothing(self):
        client = Client()
        code = client.code()

        def send_incomplete_requests(when):
            for kind, extra in product(["password", "Authorization_Code"], [{}, {"client_id": []}]):
                client.redeem(when, code, {"grant_type": kind, **extra}, "unsupported_grant_type")
            for name, value in {**TOKEN, "code": code}.items():
                for values in missing(value):
                    client.redeem(when, code, {name: values}, "invalid_request")

        send_incomplete_requests("unused code")
        token = client.redeem("after incomplete requests", code, {})
        send_incomplete_requests("used code")
        expect(
            "accepts(token) after incomplete requests with its code",
            client.server.accepts(token),
            True,
        )

    def test_code_is_bound_to_the_client_the_uri_and_the_verifier(self):
        client = Client()
        client.redeem("unknown code", "guessed", {}, "invalid_grant")
        for name, values in [
            ("client_id", ["kiosk", "nobody", "Print"]),
            ("redirect_uri", [GERMAN, "https://PRINT.test/back", "https://print.test/"]),
            ("code_verifier", [CHALLENGE, "a" * 43, VERIFIER + " ", VERIFIER + "é", "é" * 43]),
        ]:
            for value in values:
                code = client.code()
                client.redeem("first attempt", code, {name: value}, "invalid_grant")
                client.redeem(f"after an attempt with the wrong {name}", code, {}, "invalid_grant")

    def test_whole_challenge_must_match(self):
        client = Client()
        for challenge in [CHALLENGE.lower(), CHALLENGE[:20], CHALLENGE + "=", "é" * 43]:
            code = client.redirect({"code_challenge": challenge})
            client.redeem(f"the challenge was {challenge}", code, {}, "invalid_grant")

    def test_code_expires_after_60_seconds(self):
        for age, error in [(59.75, None), (60, "invalid_grant"), (86_401, "invalid_grant")]:
            client = Client()
            client.now += 100
            code = client.code()
            client.now += age
            client.redeem(f"the code is {age} s old", code, {}, error)

    def test_second_attempt_revokes_the_token(self):
        for age, changes in product(
            [0, 86_400], [{}, {"code_verifier": "a" * 43}, {"client_id": "nobody"}]
        ):
            client = Client()
            codes = [client.code(), client.code()]
            tokens = [client.redeem("first attempt", code, {}) for code in codes]

            client.now += age
            client.code()  # A new login must not purge the used codes.
            when = f"second attempt, {age} s later"
            client.redeem(when, codes[0], changes, "invalid_grant")

            what = describe(f"token request ({when})", changes)
            what += "\nthen: accepts() for that code's token, and for another code's token"
            expect(what, [client.server.accepts(token) for token in tokens], [False, True])

    @thread_scheduler.explored(oauth2_pkce, 1)
    def test_racing_attempts_leave_no_valid_token(self):
        wrong = {"code_verifier": "a" * 43}
        for first, second in [({}, {}), ({}, wrong), (wrong, {})]:
            what = "two token requests race with one code"
            if first or second:
                what += ", and one has the wrong verifier"

            for race in races():
                client = Client()
                attempt = partial(client.post, client.code())
                responses = race(partial(attempt, first), partial(attempt, second))

                statuses = sorted(response.status for response in responses)
                if statuses != [400, 400]:
                    expect(f"{what}: the statuses", statuses, [200, 400])
                accepted = [secret for secret in client.secrets if client.server.accepts(secret)]
                expect(f"{what}: the tokens that are still accepted", accepted, [])
