"""Calls to other services, with a deadline for each attempt."""

import time
from concurrent.futures import ThreadPoolExecutor

import httpx

MAX_CONCURRENT_CALLS = 100


class CallError(Exception):
    """A call failed."""


class TransientError(CallError):
    """A call failed, but a retry may succeed."""


class HttpClient:
    def __init__(self, url: str, timeout: float) -> None:
        self._url = url
        self._timeout = timeout
        # One client reuses its connections. It doesn't follow redirects.
        # With trust_env, it would look up the system's proxies, which can crash a
        # forked worker on macOS.
        self._client = httpx.Client(timeout=timeout, trust_env=False)
        self._threads = ThreadPoolExecutor(MAX_CONCURRENT_CALLS)

    def post(self, payload: object, headers: dict[str, str]) -> tuple[int, bytes]:
        """Sends JSON, and returns the status and the body of a 2xx response."""
        # httpx's timeout restarts with every read, so a response that trickles in
        # never times out. Waiting for another thread limits the whole attempt.
        future = self._threads.submit(self._send, payload, headers)
        try:
            return future.result(self._timeout)
        except (TimeoutError, httpx.RequestError) as error:
            future.cancel()
            raise TransientError(repr(error)) from error

    def _send(self, payload: object, headers: dict[str, str]) -> tuple[int, bytes]:
        deadline = time.monotonic() + self._timeout
        call = self._client.stream("POST", self._url, json=payload, headers=headers)
        with call as response:
            status = response.status_code
            if status == 429 or response.is_server_error:
                raise TransientError(f"status {status}")
            if not response.is_success:
                raise CallError(f"status {status}")
            body = b""
            for chunk in response.iter_bytes():
                # A running thread can't be canceled, so it has to stop by itself.
                if time.monotonic() > deadline:
                    raise TimeoutError
                body += chunk
            return status, body
