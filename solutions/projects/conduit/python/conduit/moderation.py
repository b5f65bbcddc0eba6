"""The client of the moderation service, which must approve each new comment."""

import json
import logging
import random
import time
import uuid
from contextlib import suppress

from conduit.circuit_breaker import CircuitBreaker, CircuitOpenError
from conduit.config import ModerationConfig
from conduit.errors import ApiError
from conduit.http_client import CallError, HttpClient, TransientError
from conduit.tracing import Trace

logger = logging.getLogger(__name__)


class Moderation:
    def __init__(self, config: ModerationConfig) -> None:
        self._config = config
        self._client = HttpClient(config.url, config.timeout) if config.url else None
        self._breaker = CircuitBreaker(
            config.breaker_threshold, config.breaker_cooldown
        )

    def allows(self, text: str, trace: Trace) -> bool:
        """Returns the verdict, or raises a 503 error if there is none."""
        if self._client is None:
            return True
        # All attempts have the same key, so the vendor only bills for one.
        headers = {"Idempotency-Key": str(uuid.uuid4()), **trace.headers()}
        try:
            with self._breaker.guard():
                return self._check(self._client, text, headers)
        except (CallError, CircuitOpenError) as error:
            logger.warning("can't check a comment: %s", error)
            errors = {"moderation": "is unavailable"}
            raise ApiError(503, errors, retry_after=1) from error

    def _check(self, client: HttpClient, text: str, headers: dict[str, str]) -> bool:
        for retry in range(self._config.attempts - 1):
            try:
                return request_verdict(client, text, headers)
            except TransientError:
                # Jitter keeps requests that failed together from retrying together.
                delay = self._config.backoff * 2**retry
                time.sleep(random.uniform(delay / 2, delay))
        return request_verdict(client, text, headers)


def request_verdict(client: HttpClient, text: str, headers: dict[str, str]) -> bool:
    status, body = client.post({"text": text}, headers)
    with suppress(ValueError):
        match json.loads(body):
            case {"allowed": bool(allowed)} if status == 200:
                return allowed
    raise CallError("the response has no verdict")
