import hashlib
import io
import os
import random
import re
from contextlib import ExitStack
from copy import deepcopy
from unittest.mock import patch

from account_backend import Backend
from sec_account_recovery import (
    RESET_URL,
    SENT,
    InvalidToken,
    change_email,
    request_reset,
    reset_password,
)

from practice import TestCase, Valid, expect, fresh

ANN, EVE, PASSWORD = 1001, 0, "a long passphrase"
ADDRESS = "Ann@mail.example"


class Tests(TestCase):
    def setUp(self):
        self.backend = Backend({ANN: ADDRESS, EVE: "eve@mail.example"})

    def test_the_owner_can_still_reset_a_password(self):
        token = self.token()
        self.backend.sessions["laptop"] = ANN
        for guess in ("", token[:-1], token + "x"):
            self.redeem("a wrong token", guess, works=False)
        self.redeem("the token with é appended", token + "é", works=False)
        self.redeem("the token from the email", token, works=True)

    def test_the_response_does_not_reveal_who_has_an_account(self):
        for email, sent in (("nobody@mail.example", 0), (ADDRESS, 3)):
            for number in range(1, 6):
                expect(f"request {number} for {email}", self.request(email), SENT)
            expect(f"the emails sent after 5 requests for {email}", len(self.backend._outbox), sent)

    def test_the_email_goes_to_the_address_on_file(self):
        self.request("ann@maıl.example")
        expect(
            "the recipients for ann@maıl.example, with a dotless i",
            [to for to, _ in self.backend._outbox],
            [ADDRESS],
        )

    def test_the_link_ignores_the_host_header(self):
        for host in ["evil.test", "shop.example.evil.test", "evilshop.example"] * 10:
            self.setUp()
            self.request(host=host)
            links = [link for _, link in self.backend._outbox]
            expect(f"the emails sent for a request with the host {host}", len(links), 1)
            if not re.fullmatch(re.escape(RESET_URL) + r"[\w.~=-]+", links[0]):
                print(f"The link was {links[0]}")
                self.fail(
                    "with a forged Host header, the link must be RESET_URL and a URL-safe token"
                )

    def test_tokens_are_unpredictable(self):
        for _ in range(2):
            with patch("random._urandom", wraps=os.urandom) as source, patch("os.urandom", source):
                token = self.token()
            drawn = sum(call.args[0] for call in source.call_args_list)
            expect(
                "the token has at least 16 new bytes from `secrets`",
                drawn >= 16 and len(token) >= 22,
                True,
            )
            expect(
                "the token is too short for 16 bytes in hex",
                bool(re.fullmatch("[0-9a-f]{,31}", token)),
                False,
            )

    def test_tokens_keep_the_randomness_that_was_drawn(self):
        def token_from(stream):
            self.setUp()
            random.seed(1)
            with ExitStack() as patches:
                for name in ("random._urandom", "os.urandom"):
                    patches.enter_context(patch(name, stream.read))
                for name in ("time.time", "time.time_ns"):
                    patches.enter_context(patch(name, lambda: 1_900_000_000))
                return self.token()

        data = random.Random(1).randbytes(4096)
        stream = io.BytesIO(data)
        original, kept = token_from(stream), 0
        for bit in range(8 * stream.tell()):
            flipped = bytearray(data)
            flipped[bit // 8] ^= 1 << bit % 8
            kept += token_from(io.BytesIO(flipped)) != original
            if kept == 128:
                break
        what = "the random bits from the operating system that affect the token (rule 4)"
        expect(what, kept, Valid("at least 128", lambda it: it >= 128))

    def test_a_leaked_database_has_no_usable_tokens(self):
        token = self.token()
        stored = repr({**vars(self.backend), "_outbox": None})
        digest = hashlib.sha256(token.encode()).hexdigest()
        expect("the database contains the token", token in stored, False)
        expect("the database contains the token's SHA-256 hash in hex", digest in stored, True)
        self.redeem("the stored hash, submitted as a token", digest, works=False)

    def test_flooding_neither_fills_the_mailbox_nor_locks_out_the_owner(self):
        self.backend.now += 3000
        for _ in range(2):
            latest, before = [self.token() for _ in range(3)][-1], len(self.backend._outbox)
            for email in (ADDRESS, ADDRESS.upper(), "ann@maıl.example"):
                self.request(email)
                expect(
                    f"Ann has had 3 emails: the extra ones for {email}",
                    len(self.backend._outbox) - before,
                    0,
                )
            self.token(EVE)
            self.redeem("the latest link, after requests over the limit", latest, works=True)
            self.backend.now += 600

    def test_a_token_expires_after_an_hour(self):
        for age in (3599, 3599, 3600, 86_401):
            token = self.token()
            self.backend.now += age
            self.redeem(f"a token that is {age} seconds old", token, works=age < 3600)

    def test_only_the_latest_token_works_and_only_once(self):
        other, old, new = self.token(EVE), self.token(), self.token()
        self.redeem("a token that a newer link has replaced", old, works=False)
        self.redeem("the newer token", new, works=True)
        self.redeem("a token that has been used", new, works=False)
        self.redeem(
            "another user's unused token, for their own account", other, works=True, account=EVE
        )

    def test_a_token_works_only_for_its_own_account(self):
        anns, eves = self.token(), self.token(EVE)
        self.redeem("Eve's token with Ann's account ID", eves, works=False)
        self.redeem("Ann's token after that attempt", anns, works=True)
        self.redeem("Eve's token with her own ID after that attempt", eves, works=True, account=EVE)

    def test_a_reset_ends_the_accounts_sessions(self):
        self.backend.sessions.update(laptop=ANN, other=EVE, stolen=ANN)
        token = self.token()
        expect(
            "the sessions left of 3 after a mere request for a link", len(self.backend.sessions), 3
        )
        self.redeem("the token from the email", token, works=True)
        expect("the sessions after Ann's reset", self.backend.sessions, {"other": EVE})

    def test_changing_the_address_invalidates_links_to_the_old_one(self):
        old, other = self.token(), self.token(EVE)
        change_email(self.backend, fresh(ANN), "ann@new.example")
        expect("the address on file", self.backend.emails[ANN], "ann@new.example")
        self.redeem("a link that was sent to the old address", old, works=False)
        self.redeem("another user's token, for their own account", other, works=True, account=EVE)
        self.redeem("a link that was sent to the new address", self.token(), works=True)
        self.token()
        self.request("ann@new.example")
        expect(
            "the emails to both of Ann's addresses after 4 requests",
            len(self.backend._outbox) - 1,
            3,
        )

    def request(self, email=ADDRESS, host="shop.example"):
        self.backend = deepcopy(self.backend)  # Any server can handle the next request.
        return request_reset(self.backend, email, {"host": host, "x-forwarded-host": host})

    def token(self, account=ANN):
        before = len(self.backend._outbox)
        self.request(self.backend.emails[account])
        expect(
            f"the emails sent for a legitimate request by account {account}",
            len(self.backend._outbox) - before,
            1,
        )
        return self.backend._outbox[-1][1].partition("token=")[2]

    def redeem(self, what, token, works, account=ANN):
        self.backend._password_changes.clear()
        sessions = dict(self.backend.sessions)
        try:
            reset_password(self.backend, fresh(account), token, PASSWORD)
            result = "accepted"
        except InvalidToken:
            result = "raises InvalidToken"
            expect(f"{what}: the sessions", self.backend.sessions, sessions)
        expect(what, result, "accepted" if works else "raises InvalidToken")
        expect(
            f"{what}: the password changes",
            self.backend._password_changes,
            [(account, PASSWORD)] * works,
        )
