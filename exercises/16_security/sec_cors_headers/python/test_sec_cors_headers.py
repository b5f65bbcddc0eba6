from itertools import product

from sec_cors_headers import PREFLIGHT_HEADERS, Request, Response, Session, protect

from practice import TestCase, expect, mismatch

APP, ADMIN, EVIL = "https://app.example.com", "https://admin.example.com:8443", "https://evil.test"
OTHERS = [
    f"{APP}.evil.test",
    "null",
    f"{APP}:8443",
    APP[:-1],
    f"{APP}/",
    APP.upper(),
    f"{APP}é",
    "http://app.example.com",
    "https://x.app.example.com",
    "https://appxexample.com",
    "https://admin.example.com",
    EVIL,
    "",
    None,
]
TOKEN, UNSAFE = "k3Vq9", ["POST", "PUT", "PATCH", "DELETE", "TRACE", "CONNECT", "PURGE"]
PREFLIGHT, GRANTS = {"access_control_request_method": "DELETE"}, dict(PREFLIGHT_HEADERS)


class Tests(TestCase):
    def test_legitimate_requests_still_reach_the_handler(self):
        for origin in (APP, EVIL, None):
            for method in ("GET", "HEAD"):
                Exchange(method, origin=origin).expect_status(200, handled=True)
            for method in UNSAFE:
                Exchange(method, origin=origin, x_csrf_token=TOKEN).expect_status(200, handled=True)
                Exchange(method, session=None, status=401, origin=origin).expect_status(
                    401, handled=True
                )

    def test_other_origins_cannot_read_responses(self):
        for origin in OTHERS:
            for exchange in actual_requests(origin):
                exchange.expect_cors(None)

    def test_a_forged_request_never_reaches_the_handler(self):
        tokens = [None, "guess", "", TOKEN[:-1], TOKEN + "x", TOKEN.lower(), TOKEN + "é"]
        kinds = [None, "text/plain; x=json", "application/json"]
        for origin, kind, method, token in product([EVIL, APP, None], kinds, UNSAFE, tokens):
            Exchange(method, origin=origin, content_type=kind, x_csrf_token=token).expect_status(
                403, handled=False
            )

    def test_a_session_without_a_token_matches_nothing(self):
        for token in (None, "", "guess"):
            Exchange("POST", session="", x_csrf_token=token).expect_status(403, handled=False)
        Exchange("GET", session="").expect_status(200, handled=True)

    def test_allowed_origins_can_read_errors_too(self):
        for origin in (APP, ADMIN):
            for exchange in actual_requests(origin):
                exchange.expect_cors(origin)

    def test_a_preflight_grants_access_only_to_allowed_origins(self):
        for origin, method in product([APP, ADMIN, *OTHERS], ["DELETE", ""]):
            if origin is None:
                continue
            exchange = Exchange(
                "OPTIONS",
                session=None,
                origin=origin,
                access_control_request_method=method,
            )
            exchange.expect_status(204, handled=False)
            exchange.expect_cors(None if origin in OTHERS else origin, GRANTS)

    def test_other_requests_are_not_preflights(self):
        for method, origin, headers in (
            ("OPTIONS", APP, {}),
            ("OPTIONS", None, PREFLIGHT),
            ("GET", APP, PREFLIGHT),
        ):
            exchange = Exchange(method, origin=origin, **headers)
            exchange.expect_status(200, handled=True)
            exchange.expect_cors(origin)

    def test_every_response_has_vary_and_the_security_headers(self):
        for origin in (APP, EVIL, None):
            weak = Exchange(
                "GET", reply={"content-security-policy": "frame-ancestors *"}, origin=origin
            )
            for it in (
                weak,
                *actual_requests(origin),
                Exchange("OPTIONS", origin=origin, **PREFLIGHT),
            ):
                if "origin" not in it.vary():
                    vary = repr(it.headers.get("vary"))
                    self.fail(mismatch(f"{it.what}: vary", "a list that includes Origin", vary))
                actual = [
                    it.headers.get("x-content-type-options"),
                    it.headers.get("content-security-policy"),
                ]
                expect(
                    f"{it.what}: the security headers",
                    actual,
                    ["nosniff", "frame-ancestors 'none'"],
                )

    def test_the_handlers_headers_are_kept(self):
        for origin, name in product([APP, EVIL], ["Cookie", "X-Original-Host"]):
            it = Exchange("GET", reply={"vary": name, "etag": "7"}, origin=origin)
            expect(f"{it.what}: vary", it.vary(), sorted([name.lower(), "origin"]))
            expect(f"{it.what}: etag", it.headers.get("etag"), "7")

    def test_every_name_in_the_handlers_vary_is_kept(self):
        for vary in ("Cookie, Accept-Encoding, User-Agent", "Cookie,Accept-Encoding,User-Agent"):
            it = Exchange("GET", reply={"vary": vary}, origin=APP)
            names = ["accept-encoding", "cookie", "origin", "user-agent"]
            expect(f"{it.what}: vary", it.vary(), names)


class Exchange:
    def __init__(self, method, session=TOKEN, status=200, reply=(), **headers):
        headers = {
            name.replace("_", "-"): value for name, value in headers.items() if value is not None
        }
        request, calls = Request(method, headers, None if session is None else Session(session)), []
        self.what = f"{method} {headers} with {request.session or 'no session'}"
        if status != 200 or reply:
            self.what += f", where the handler returns {status} {dict(reply)}"
        self.response = protect(
            request,
            [APP, "null", ADMIN],
            lambda it: calls.append(it) or Response(status, dict(reply), "data"),
        )
        self.calls, self.headers = len(calls), self.response.headers

    def expect_status(self, status, handled):
        expect(f"{self.what}: the status", self.response.status, status)
        expect(f"{self.what}: the calls to the handler", self.calls, int(handled))
        expect(f"{self.what}: has the handler's body", self.response.body == "data", handled)

    def expect_cors(self, origin, extra=()):
        wanted = {
            "access-control-allow-origin": origin,
            "access-control-allow-credentials": "true",
            **dict(extra),
        }
        actual = {
            name: value
            for name, value in self.headers.items()
            if name.startswith("access-control-")
        }
        expect(f"{self.what}: the CORS headers", actual, wanted if origin else {})

    def vary(self):
        return sorted(
            {name.strip().lower() for name in self.headers.get("vary", "").split(",")} - {""}
        )


def actual_requests(origin):
    yield from (Exchange("GET", status=status, origin=origin) for status in (200, 204, 401, 500))
    yield from (Exchange("POST", origin=origin, x_csrf_token=token) for token in (TOKEN, "guess"))
