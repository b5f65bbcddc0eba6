"""Free-list allocator: malloc, free and realloc

Every Python object lives in memory that an allocator handed out. Implement `malloc`, `free` and
`realloc` for a heap that is one `bytearray`, and see how a heap can have plenty of free memory and
still fail a request.

The heap is a contiguous sequence of blocks. Each has an 8-byte header, followed by a payload whose
size is a multiple of 8. A pointer is the offset of a payload. Requested sizes are at least 1.

1. The headers are your only state between calls, and the heap's length never changes.
2. `malloc` rounds the size up to a multiple of 8, and uses the start of the first free block that
   can hold it (first fit).
3. If at least 16 bytes of that block remain, they become a new free block. A smaller remainder
   stays in the payload.
4. `free` coalesces the block with a free neighbor on either side.
5. If the payload is already large enough, `realloc` changes nothing and returns the same pointer.
6. Otherwise, it allocates a new block, copies the whole payload, and then frees the old block.
7. If no free block is large enough, raise `OutOfMemory`.
8. If a pointer isn't the start of an allocated payload, raise `InvalidPointer`, no matter what the
   bytes before it look like.
9. A call that fails changes nothing, and no call modifies another allocation's payload.

Example with 64 bytes: `malloc(heap, 5)` returns 8, and `malloc(heap, 16)` returns 24. After
`free(heap, 8)`, the free payloads have 8 and 16 bytes, so `malloc(heap, 24)` raises `OutOfMemory`.

How it's tested: after each scripted or random call, the tests compare your headers with a model and
check every allocated payload. A failure lists the blocks with their payload sizes.
"""

from __future__ import annotations

import struct

HEADER = 8


class OutOfMemory(Exception):
    """No free block is large enough."""


class InvalidPointer(Exception):
    """The pointer was never allocated, or it has already been freed."""


def read_header(heap: bytearray, pointer: int) -> tuple[int, bool]:
    """Returns the size of the payload at `pointer`, and whether it is in use."""
    size, used = struct.unpack_from("<II", heap, pointer - HEADER)
    return size, bool(used)


def write_header(heap: bytearray, pointer: int, size: int, used: bool) -> None:
    """Writes the header that precedes the payload at `pointer`. `size` excludes the header."""
    struct.pack_into("<II", heap, pointer - HEADER, size, used)


def new_heap(length: int) -> bytearray:
    """Returns a heap that is one free block. `length` is a multiple of 8, and at least 16."""
    heap = bytearray(length)
    write_header(heap, HEADER, length - HEADER, used=False)
    return heap


def malloc(heap: bytearray, size: int) -> int:
    raise NotImplementedError("step 1: find the first free block that fits, and split it")


def free(heap: bytearray, pointer: int) -> None:
    raise NotImplementedError("step 2: validate the pointer, then free and coalesce its block")


def realloc(heap: bytearray, pointer: int, size: int) -> int:
    raise NotImplementedError("step 3: move the payload if it needs a larger block")
