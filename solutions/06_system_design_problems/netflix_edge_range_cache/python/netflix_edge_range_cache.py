from __future__ import annotations

import threading
from collections import OrderedDict
from typing import NamedTuple

from edge_http import Origin, OriginError, RangeNotSatisfiable, Request, Response, parse_range


class Key(NamedTuple):
    path: str
    etag: str  # Keeps the chunks of different versions apart.
    start: int


class FileReplaced(Exception):
    """A fetch returned another version than the one that the request started with."""


class Edge:
    def __init__(self, origin: Origin, chunk_size: int, capacity: int) -> None:
        """`capacity` is at least `chunk_size`, which is at least 1."""
        self.origin = origin
        self.chunk_size = chunk_size
        self.capacity = capacity
        self.condition = threading.Condition()
        # The condition's lock protects these three.
        self.chunks: OrderedDict[Key, bytes] = OrderedDict()  # Least recently used first.
        self.size = 0
        self.fetching: set[Key] = set()

    def handle(self, request: Request) -> Response:
        while True:
            try:
                return self._attempt(request)
            except OriginError:
                return Response(502)
            except FileReplaced:
                # Start over, because a response must never mix two versions of a file.
                continue

    def _attempt(self, request: Request) -> Response:
        etag, length = self.origin.head(request.path)

        # If the client's partial copy is of another version, it needs the whole file.
        header = request.range if request.if_range in (None, etag) else None
        try:
            part = parse_range(header, length)
        except RangeNotSatisfiable:
            return Response(416, etag, f"bytes */{length}")

        # Read whole, aligned chunks, so that overlapping ranges share cache entries.
        first, last = part or (0, length - 1)
        skipped = first % self.chunk_size
        starts = range(first - skipped, last + 1, self.chunk_size)
        data = b"".join(self._chunk(Key(request.path, etag, start)) for start in starts)

        if part is None:
            return Response(200, etag, None, data)

        part_length = last - first + 1
        body = data[skipped : skipped + part_length]
        return Response(206, etag, f"bytes {first}-{last}/{length}", body)

    def _chunk(self, key: Key) -> bytes:
        with self.condition:
            # Request coalescing: only one thread fetches a chunk, and the others wait for it.
            while key in self.fetching:
                self.condition.wait()
            if key in self.chunks:
                self.chunks.move_to_end(key)
                return self.chunks[key]
            self.fetching.add(key)

        # Fetch without the lock, so that a slow origin doesn't block requests for other chunks.
        try:
            etag, chunk = self.origin.fetch(key.path, key.start, self.chunk_size)
            if etag != key.etag:
                raise FileReplaced
            self._insert(key, chunk)
            return chunk
        finally:
            # The waiters are woken whether or not the fetch succeeded.
            with self.condition:
                self.fetching.remove(key)
                self.condition.notify_all()

    def _insert(self, key: Key, chunk: bytes) -> None:
        with self.condition:
            self.chunks[key] = chunk
            self.size += len(chunk)
            while self.size > self.capacity:
                _, evicted = self.chunks.popitem(last=False)
                self.size -= len(evicted)
