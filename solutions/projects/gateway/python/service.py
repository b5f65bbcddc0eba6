"""Calls a service according to its settings."""

from __future__ import annotations

import math
import time
from typing import Any

from attempt import Attempt
from breaker import Breaker
from bulkhead import Bulkhead
from health import HealthCheck
from limiter import Limiter
from messages import Rejection, Request
from pool import Backend, Pool
from retry import RetryPolicy, buffer_body, is_retryable


class Service:
    def __init__(self, settings: dict[str, Any]) -> None:
        self.timeout: float = settings["timeout_ms"] / 1000
        self.pool = Pool(settings["backends"], settings.get("ttl_ms", 0))
        if "health_check" in settings:
            for backend in self.pool.backends:
                HealthCheck(**settings["health_check"]).start(backend)
        self.retry = RetryPolicy(**settings.get("retry", {}))
        self.bulkhead = Bulkhead(settings.get("max_in_flight", math.inf))
        self.breaker = Breaker(**settings.get("breaker", {}))
        self.needs_key: bool = settings.get("auth", False)
        limit = settings.get("rate_limit")
        self.limiter = Limiter(**limit) if limit else None

    def call(self, request: Request) -> Attempt:
        """Returns the attempt whose result the client gets. The caller closes it."""
        generation = self.breaker.admit()
        succeeded = None
        try:
            attempt = self.call_with_retries(request)
            succeeded = attempt.status < 500
            return attempt
        finally:
            self.breaker.record(generation, succeeded)

    def call_with_retries(self, request: Request) -> Attempt:
        deadline = time.monotonic() + self.timeout
        attempts = self.retry.attempts if buffer_body(request) else 1
        tried: list[str] = []
        backend = self.pool.pick(tried, request.user)
        if backend is None:
            raise Rejection(503)
        self.retry.deposit()
        while True:
            tried.append(backend.address)
            attempt = self.try_backend(backend, request, deadline)
            is_last = len(tried) >= attempts or time.monotonic() >= deadline
            if is_last or not is_retryable(request, attempt):
                return attempt
            backend = self.pool.pick(tried, request.user)
            if backend is None:
                return attempt
            if not self.retry.withdraw():
                self.pool.release(backend)
                return attempt
            attempt.close()

    def try_backend(
        self, backend: Backend, request: Request, deadline: float
    ) -> Attempt:
        attempt = Attempt(backend.address, lambda: self.pool.release(backend))
        attempt.run(request, min(deadline, time.monotonic() + self.retry.try_timeout))
        if attempt.status >= 500:
            self.pool.record_failure(backend)
        return attempt
