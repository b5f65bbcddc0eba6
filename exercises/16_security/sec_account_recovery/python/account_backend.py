"""An in-memory stand-in for the database, the clock and the mail server."""

from __future__ import annotations

from collections import Counter
from dataclasses import dataclass


@dataclass(frozen=True)
class Reset:
    account: int
    issued_at: int


class Backend:
    def __init__(self, emails: dict[int, str]) -> None:
        self.now = 1_800_000_000  # The current Unix time, in seconds.
        self.emails = emails  # The address on file for each account.
        self.resets: dict[str, Reset] = {}
        self.sessions: dict[str, int] = {}  # The account of each session ID.
        self._hits: Counter[tuple[object, int]] = Counter()
        self._outbox: list[tuple[str, str]] = []
        self._password_changes: list[tuple[int, str]] = []

    def find_account(self, email: str) -> int | None:
        """Ignores case. Different letters, such as i and ı, can have the same uppercase form."""
        matches = (key for key, known in self.emails.items() if known.upper() == email.upper())
        return next(matches, None)

    def hit(self, key: object) -> int:
        """Counts an event, and returns the total for this key in the current clock hour."""
        window = key, self.now // 3600
        self._hits[window] += 1
        return self._hits[window]

    def send_link(self, address: str, link: str) -> None:
        self._outbox.append((address, link))

    def set_password(self, account: int, password: str) -> None:
        """A real backend would validate the password and store a slow hash of it."""
        self._password_changes.append((account, password))
