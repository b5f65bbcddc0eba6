"""Active health checks."""

import threading
import time
from dataclasses import dataclass
from http.client import HTTPConnection, HTTPException

from deadline import connect
from pool import Backend


@dataclass
class HealthCheck:
    path: str
    interval_ms: int
    timeout_ms: int
    fall: int
    rise: int

    def start(self, backend: Backend) -> None:
        threading.Thread(target=self.watch, args=[backend], daemon=True).start()

    def watch(self, backend: Backend) -> None:
        streak = 0  # consecutive probes that contradict the current state
        while True:
            passed = self.probe(backend.address)
            streak = 0 if passed == backend.is_healthy else streak + 1
            if streak >= (self.rise if passed else self.fall):
                backend.is_healthy = passed
                streak = 0
                print(backend.address, "is healthy" if passed else "is unhealthy")
            time.sleep(self.interval_ms / 1000)

    def probe(self, address: str) -> bool:
        connection = HTTPConnection(address)
        try:
            connect(connection, time.monotonic() + self.timeout_ms / 1000)
            connection.request("GET", self.path)
            with connection.getresponse() as response:
                return 200 <= response.status < 300
        except (OSError, HTTPException):
            return False
        finally:
            connection.close()
