"""Serves the files under the document root."""

from __future__ import annotations

import os
from pathlib import Path

from percent import percent_decode
from request import Request
from response import FileBody, Response

CONTENT_TYPES = {
    ".html": "text/html",
    ".css": "text/css",
    ".js": "text/javascript",
    ".txt": "text/plain",
    ".json": "application/json",
    ".svg": "image/svg+xml",
    ".png": "image/png",
    ".jpg": "image/jpeg",
}


def serve_file(request: Request, root: Path) -> Response:
    name = os.fsdecode(percent_decode(request.path))
    if name.endswith("/"):
        name += "index.html"
    path = find_file(root, name)
    if path is None:
        return Response(404)
    if request.method not in ("GET", "HEAD"):
        return Response(405, {"Allow": "GET, HEAD"})
    try:
        file = path.open("rb")
    except OSError:
        return Response(404)
    # Ask about the open file, because another one may have replaced it by now.
    info = os.fstat(file.fileno())
    etag = f'"{info.st_mtime_ns:x}-{info.st_size:x}"'
    if is_cached(request, etag):
        file.close()
        return Response(304, {"ETag": etag})
    headers = {"Content-Type": content_type(name), "ETag": etag}
    return Response(200, headers, FileBody(file, info.st_size))


def find_file(root: Path, name: str) -> Path | None:
    """Returns the canonical path of a regular file, if it is inside the root."""
    # Even a path that comes back into the root would reveal the root's name.
    if ".." in name.split("/"):
        return None
    try:
        # Joining a path that starts with a slash would discard the root.
        path = (root / name.lstrip("/")).resolve(strict=True)
        return path if path.is_relative_to(root) and path.is_file() else None
    except (OSError, ValueError, RuntimeError):
        # A NUL byte is a ValueError, and a loop of links can be a RuntimeError.
        return None


def is_cached(request: Request, etag: str) -> bool:
    tags = request.header_list("If-None-Match")
    return tags == ["*"] or etag in tags or f"W/{etag}" in tags


def content_type(name: str) -> str:
    extension = os.path.splitext(name)[1].lower()
    return CONTENT_TYPES.get(extension, "application/octet-stream")
