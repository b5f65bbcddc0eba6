"""Netflix: a CDN edge cache for range requests

An edge server sits between many viewers and a distant origin server. Each viewer is a thread that
calls `handle`. The types, the `Origin` interface and `parse_range` are in `edge_http.py`.

1. A request first calls `origin.head` to get the file's ETag and length.
2. It accesses the chunks that it needs one at a time, from first to last. Chunk `i` starts at byte
   `i * chunk_size`.
3. It makes one `origin.fetch` call for each chunk that isn't cached.
4. The cache holds at most `capacity` bytes, although a response can be larger than that.
5. After a successful fetch, the cache evicts the least recently used (LRU) chunks, and no more of
   them than necessary.
6. If a fetch raises `OriginError`, the request that made it gets `Response(502)`.
7. Nothing is cached for a failed fetch.
8. A response never mixes two versions of a file. If a fetch returns a different ETag than `head`
   did, the request restarts from rule 1, as many times as necessary.
9. While a chunk is being fetched, other requests for that chunk wait, but requests for other chunks
   don't.
10. If that fetch fails, the waiting requests attempt it themselves, still one at a time.

The docstrings in the code specify the rest.

Example: the file is ABCDEFGHIJ, and the chunk size is 4. "bytes=2-5" fetches chunks 0 and 1 and
returns 206, "bytes 2-5/10" and CDEF. A subsequent request for "bytes=4-7" fetches nothing.

How it's tested: responses and fetches are compared with a model. The tests also inject origin
failures and replace the file in the middle of a request. Concurrent viewers run in many
interleavings, chosen by a scheduler that may switch threads at any statement. Wait with the classes
in `threading`, such as `Condition`, `Lock` or `Event`. Don't sleep or start threads of your own.
"""

from __future__ import annotations

import threading

from edge_http import (  # noqa: F401
    Origin,
    OriginError,
    RangeNotSatisfiable,
    Request,
    Response,
    parse_range,
)


class Edge:
    def __init__(self, origin: Origin, chunk_size: int, capacity: int) -> None:
        """`capacity` is at least `chunk_size`, which is at least 1."""
        self.origin = origin
        self.chunk_size = chunk_size
        self.capacity = capacity
        self.condition = threading.Condition()
        # Add the chunks, their LRU order and the fetches in flight. What is a chunk's cache key?

    def handle(self, request: Request) -> Response:
        """Unless a fetch fails, returns one of these responses, all of which include the ETag:

        - 200 with the whole file.
        - 206 with part of it and the `content_range` "bytes FIRST-LAST/LENGTH".
        - 416 with no body and the `content_range` "bytes */LENGTH".

        If `if_range` is present and differs from the ETag, the range is ignored.
        """
        raise NotImplementedError("step 1: assemble the response, with a helper that gets a chunk")
