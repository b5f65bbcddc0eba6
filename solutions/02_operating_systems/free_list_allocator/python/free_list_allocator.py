from __future__ import annotations

import struct
from collections.abc import Iterator

HEADER = 8
ALIGNMENT = 8
MIN_BLOCK = HEADER + ALIGNMENT  # A header and the smallest payload.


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


def blocks(heap: bytearray) -> Iterator[tuple[int, int, bool]]:
    """Yields each block's pointer, its payload size and whether it is in use."""
    pointer = HEADER
    while pointer < len(heap):
        size, used = read_header(heap, pointer)
        yield pointer, size, used
        pointer += size + HEADER


def allocated_size(heap: bytearray, pointer: int) -> int:
    # Walk the heap instead of trusting the bytes before `pointer`, because a payload can contain
    # something that looks like a header.
    for start, size, used in blocks(heap):
        if start == pointer and used:
            return size
    raise InvalidPointer(pointer)


def malloc(heap: bytearray, size: int) -> int:
    size = (size + ALIGNMENT - 1) // ALIGNMENT * ALIGNMENT

    for pointer, available, used in blocks(heap):
        if used or available < size:
            continue

        # First fit. Split the block, unless the remainder is too small to be a block itself.
        if available - size >= MIN_BLOCK:
            write_header(heap, pointer + size + HEADER, available - size - HEADER, used=False)
        else:
            size = available
        write_header(heap, pointer, size, used=True)
        return pointer

    raise OutOfMemory(size)


def free(heap: bytearray, pointer: int) -> None:
    start = pointer
    end = pointer + allocated_size(heap, pointer)

    # Coalesce with a free neighbor on either side, or splitting would leave ever smaller blocks.
    for other, size, used in blocks(heap):
        if not used and other + size + HEADER == start:
            start = other
        if not used and other == end + HEADER:
            end = other + size

    write_header(heap, start, end - start, used=False)


def realloc(heap: bytearray, pointer: int, size: int) -> int:
    old_size = allocated_size(heap, pointer)
    if size <= old_size:
        return pointer

    # Allocate before freeing, so that the old block is intact if `malloc` fails.
    moved = malloc(heap, size)
    heap[moved : moved + old_size] = heap[pointer : pointer + old_size]
    free(heap, pointer)
    return moved
