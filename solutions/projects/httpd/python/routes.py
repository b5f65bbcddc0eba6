"""Chooses the response to a request."""

from __future__ import annotations

from pathlib import Path

from files import serve_file
from percent import percent_decode
from request import Request
from response import Response


def route(request: Request, document_root: Path | None) -> Response:
    path = request.path
    if path.startswith("/echo/"):
        return wrong_method(request, "GET", "HEAD") or echo_path(request)
    if path == "/echo":
        return wrong_method(request, "POST") or echo_body(request)
    if path.startswith("/headers/"):
        return wrong_method(request, "GET", "HEAD") or echo_header(request)
    if document_root is not None:
        return serve_file(request, document_root)
    if path == "/":
        return wrong_method(request, "GET", "HEAD") or text(b"Hello, world!\n")
    return Response(404)


def wrong_method(request: Request, *allowed: str) -> Response | None:
    """Returns a 405 response unless the request has one of the allowed methods."""
    if request.method in allowed:
        return None
    return Response(405, {"Allow": ", ".join(allowed)})


def echo_path(request: Request) -> Response:
    return text(percent_decode(request.path.removeprefix("/echo/")))


def echo_body(request: Request) -> Response:
    content_type = request.header("Content-Type")
    if content_type is None:
        content_type = "application/octet-stream"
    return Response(200, {"Content-Type": content_type}, request.body)


def echo_header(request: Request) -> Response:
    value = request.header(request.path.removeprefix("/headers/"))
    return Response(404) if value is None else text(value.encode("latin-1"))


def text(body: bytes) -> Response:
    return Response(200, {"Content-Type": "text/plain; charset=utf-8"}, body)
