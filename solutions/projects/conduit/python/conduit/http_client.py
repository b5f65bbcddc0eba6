"""Calls to other services, with a deadline for each attempt."""

import time
from collections.abc import Container
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing

import httpx

MAX_CONCURRENT_CALLS = 100


class CallError(Exception):
    """A call failed."""


class TransientError(CallError):
    """A call failed, but a retry may succeed."""


class HttpClient:
    def __init__(
        self, url: str, timeout: float, also_accept: Container[int] = ()
    ) -> None:
        """A call fails unless its status is 2xx or in `also_accept`."""
        self._url = url
        self._timeout = timeout
        self._also_accept = also_accept
        # One client reuses its connections. It doesn't follow redirects.
        # With trust_env, it would look up the system's proxies, which can crash a
        # forked worker on macOS.
        self._client = httpx.Client(timeout=timeout, trust_env=False)
        self._threads = ThreadPoolExecutor(MAX_CONCURRENT_CALLS)

    def get(
        self, path: str, headers: dict[str, str] | None = None
    ) -> tuple[int, bytes]:
        """Returns the status and the body of the response."""
        url = self._url + path
        return self._call(self._client.build_request("GET", url, headers=headers))

    def post(
        self, payload: object, headers: dict[str, str], path: str = ""
    ) -> tuple[int, bytes]:
        """Sends JSON, and returns the status and the body of the response."""
        url = self._url + path
        request = self._client.build_request("POST", url, json=payload, headers=headers)
        return self._call(request)

    def _call(self, request: httpx.Request) -> tuple[int, bytes]:
        # httpx's timeout restarts with every read, so a response that trickles in
        # never times out. Waiting for another thread limits the whole attempt.
        future = self._threads.submit(self._send, request)
        try:
            return future.result(self._timeout)
        except (TimeoutError, httpx.RequestError) as error:
            future.cancel()
            raise TransientError(repr(error)) from error

    def _send(self, request: httpx.Request) -> tuple[int, bytes]:
        deadline = time.monotonic() + self._timeout
        with closing(self._client.send(request, stream=True)) as response:
            status = response.status_code
            if status == 429 or response.is_server_error:
                raise TransientError(f"status {status}")
            if not response.is_success and status not in self._also_accept:
                raise CallError(f"status {status}")
            body = b""
            for chunk in response.iter_bytes():
                # A running thread can't be canceled, so it has to stop by itself.
                if time.monotonic() > deadline:
                    raise TimeoutError
                body += chunk
            return status, body
