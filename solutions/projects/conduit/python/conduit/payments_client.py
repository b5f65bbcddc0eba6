"""The API's client of the payments service."""

import json
import logging
from contextlib import suppress

from conduit.config import PaymentsClientConfig
from conduit.errors import ApiError
from conduit.http_client import CallError, HttpClient
from conduit.tracing import Trace

logger = logging.getLogger(__name__)


class PaymentsClient:
    def __init__(self, config: PaymentsClientConfig) -> None:
        self._token = config.token
        self._client = HttpClient(config.url, config.timeout) if config.url else None

    def balance(self, user_id: str, trace: Trace) -> int:
        """Raises a 503 error if the balance is unknown, because 0 would be false."""
        try:
            return self._request_balance(user_id, trace)
        except CallError as error:
            logger.warning("can't get a balance: %s", error)
            errors = {"payments": "is unavailable"}
            raise ApiError(503, errors, retry_after=1) from error

    def _request_balance(self, user_id: str, trace: Trace) -> int:
        if not (self._client and self._token):
            raise CallError("PAYMENTS_URL or SERVICE_TOKEN isn't set")
        headers = {"Authorization": f"Bearer {self._token}", **trace.headers()}
        _, body = self._client.get(f"/accounts/{user_id}", headers)
        with suppress(ValueError):
            match json.loads(body):
                case {"account": {"balance": int(balance)}}:
                    return balance
        raise CallError("the response has no balance")
