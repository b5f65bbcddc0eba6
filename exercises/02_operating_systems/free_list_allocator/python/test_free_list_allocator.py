import random
import struct
from itertools import permutations

import free_list_allocator
from free_list_allocator import InvalidPointer, OutOfMemory, new_heap

from practice import TestCase, cases, expect


class Tests(TestCase):
    def test_malloc_rounds_up_and_splits(self):
        Checked(128, 5, 16, 1, 9)

    def test_a_small_remainder_stays_in_the_payload(self):
        for size in range(32, 57):
            Checked(64, size, 1)

    def test_a_request_that_is_too_large_fails(self):
        Checked(64, 57, 2**32 + 8, 56, 1)

    def test_malloc_uses_the_first_block_that_fits(self):
        heap = Checked(256, 8, 8, 48, 8, 16, 8)
        for pointer in (8, 40, 112):
            heap.call("free", pointer)
        for size in (16, 8, 16, 16):
            heap.call("malloc", size)

    def test_a_fragmented_heap_cannot_serve_a_large_request(self):
        heap = Checked(64, 5, 16)
        heap.call("free", 8)
        heap.call("malloc", 24)

    def test_free_coalesces_on_both_sides(self):
        for order in permutations([8, 24, 40, 56]):
            heap = Checked(64, 8, 8, 8, 8)
            for pointer in order:
                heap.call("free", pointer)

    def test_realloc_moves_the_payload_only_if_it_has_to(self):
        for size in (1, 24, 25, 72, 73):
            Checked(128, 20, 8).call("realloc", 8, size)

    def test_rejects_double_frees_and_forged_headers(self):
        heap = Checked(128, 32, 8, 8, 8)
        heap.heap[8:40] = heap.live[8] = struct.pack("<II", 8, 1) * 4
        heap.call("free", 48)
        heap.call("free", 64)
        for pointer in (48, 64, 16, 32, 9, 0, -48, 128, 1000):
            heap.call("free", pointer)
            heap.call("realloc", pointer, 1)
            heap.call("realloc", pointer, 500)

    def test_random_calls_match_the_model(self):
        for rng, size in cases(40, 60, min_size=2):
            heap = Checked(8 * size)
            for _ in range(50):
                pointer, size = rng.choice([*heap.live, 8]), rng.randint(1, 70)
                heap.call(
                    *rng.choice([("malloc", size), ("free", pointer), ("realloc", pointer, size)])
                )


def layout(heap):
    blocks, pointer = [], 8
    while pointer <= len(heap):
        size, used = struct.unpack_from("<II", heap, pointer - 8)
        blocks.append(f"{size} {'used' if used else 'free'} at {pointer}")
        pointer += size + 8
    return blocks


class Checked:
    """Makes each call on your heap and on a model, which tracks only the allocated payloads."""

    def __init__(self, length, *sizes):
        self.heap, self.length, self.live, self.rng = new_heap(length), length, {}, random.Random(1)
        for size in sizes:
            self.call("malloc", size)

    def blocks(self):
        start = 8
        for pointer, data in [*sorted(self.live.items()), (self.length + 8, b"")]:
            if pointer > start:
                yield start, pointer - start - 8, "free"
            if data:
                yield pointer, len(data), "used"
            start = pointer + len(data) + 8

    def predict(self, name, args):
        """Updates the model, and returns the expected result."""
        if name != "malloc" and args[0] not in self.live:
            return "raises InvalidPointer"
        if name == "free":
            del self.live[args[0]]
            return None
        size = args[-1] + -args[-1] % 8
        if name == "realloc" and size <= len(self.live[args[0]]):
            return args[0]
        for pointer, room, state in self.blocks():
            if state == "free" and room >= size:
                old = self.live.pop(args[0]) if name == "realloc" else b""
                self.live[pointer] = old + self.rng.randbytes(
                    (room if room < size + 16 else size) - len(old)
                )
                return pointer
        return "raises OutOfMemory"

    def call(self, name, *args):
        what = f"{name}(heap, {', '.join(map(str, args))}) on {layout(self.heap)}"
        before, self.heap = dict(self.live), self.heap.copy()
        try:
            result = getattr(free_list_allocator, name)(self.heap, *args)
        except (InvalidPointer, OutOfMemory) as error:
            result = f"raises {type(error).__name__}"
        expect(what, result, self.predict(name, args))
        expect(f"the heap's length after {what}", len(self.heap), self.length)
        wanted = [f"{size} {state} at {pointer}" for pointer, size, state in self.blocks()]
        expect(f"the blocks after {what}", layout(self.heap), wanted)
        for pointer, data in self.live.items():
            old = before.get(
                pointer, before[args[0]] if name == "realloc" and args[0] in before else b""
            )
            expect(
                f"the payload at {pointer} is intact after {what}",
                self.heap.startswith(old, pointer),
                True,
            )
            self.heap[pointer : pointer + len(data)] = data
