"""Decides which attempts are retried."""

import math
import threading

from attempt import Attempt
from messages import Request

IDEMPOTENT_METHODS = {"GET", "HEAD", "OPTIONS", "PUT", "DELETE"}
MAX_BUFFERED_BYTES = 65536
TOKEN = 100  # The budget counts hundredths, which avoids rounding errors.


class RetryPolicy:
    """A service's retry settings and budget. The defaults never retry."""

    def __init__(
        self,
        attempts: int = 1,
        try_timeout_ms: float = math.inf,
        budget_percent: int = 0,
        budget_max: int = 0,
    ) -> None:
        self.attempts = attempts
        self.try_timeout = try_timeout_ms / 1000
        self.percent = budget_percent
        self.lock = threading.Lock()
        self.balance = self.capacity = budget_max * TOKEN

    def deposit(self) -> None:
        with self.lock:
            self.balance = min(self.balance + self.percent, self.capacity)

    def withdraw(self) -> bool:
        with self.lock:
            if self.balance < TOKEN:
                return False
            self.balance -= TOKEN
            return True


def buffer_body(request: Request) -> bool:
    """Reads a small body into memory. Returns whether the body can be sent again."""
    length = int(request.headers.get("Content-Length", "0"))
    if "Transfer-Encoding" in request.headers or length > MAX_BUFFERED_BYTES:
        return False
    request.body = list(request.body)
    return True


def is_retryable(request: Request, attempt: Attempt) -> bool:
    has_key = "Idempotency-Key" in request.headers
    is_idempotent = has_key or request.method in IDEMPOTENT_METHODS
    return attempt.was_refused or (is_idempotent and attempt.status in (502, 503, 504))
