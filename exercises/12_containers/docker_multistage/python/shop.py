"""The shop, a WSGI application. Provided: read it, but don't change it.

`gunicorn --bind 0.0.0.0:8080 shop:app` serves it until SIGTERM. `python shop.py --check` requests
/healthz from a running shop and exits with code 0 if it is healthy.
"""

import os
import socket
import sys
from typing import Callable
from urllib.request import urlopen

import psycopg2  # type: ignore[import-untyped]


def reach_database() -> None:
    """If DATABASE_ADDR is set to `host:port`, checks that the address accepts connections."""
    if address := os.environ.get("DATABASE_ADDR"):
        host, _, port = address.rpartition(":")
        socket.create_connection((host, int(port)), timeout=2).close()


def route(path: str) -> tuple[str, str]:
    if path == "/":
        return "200 OK", f"Welcome to the shop. It uses psycopg2 {psycopg2.__version__}.\n"
    if path == "/healthz":
        return "200 OK", "ok\n"
    if path == "/readyz":
        try:
            reach_database()
        except OSError:
            return "503 Service Unavailable", "no database\n"
        return "200 OK", "ready\n"
    return "404 Not Found", "not found\n"


def app(
    environ: dict[str, str], start_response: Callable[[str, list[tuple[str, str]]], object]
) -> list[bytes]:
    status, body = route(environ["PATH_INFO"])
    start_response(status, [("Content-Type", "text/plain")])
    return [body.encode()]


if __name__ != "__main__":
    # Gunicorn imports this module, and exits if that fails.
    reach_database()
elif sys.argv[1:] == ["--check"]:
    urlopen("http://127.0.0.1:8080/healthz", timeout=2).close()
else:
    sys.exit("the only option is --check. Start the service with Gunicorn")
