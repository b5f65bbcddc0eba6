"""Writes one line of JSON for each request."""

import json
import threading
import time

# Keeps the lines of concurrent requests from being mixed together.
output_lock = threading.Lock()


def log_request(
    request_id: str, method: str, target: str, status: int, started: float
) -> None:
    line = {
        "request_id": request_id,
        "method": method,
        # The query string is left out because it may contain secrets.
        "path": target.partition("?")[0],
        "status": status,
        "duration_ms": round((time.monotonic() - started) * 1000, 3),
    }
    with output_lock:
        print(json.dumps(line), flush=True)
