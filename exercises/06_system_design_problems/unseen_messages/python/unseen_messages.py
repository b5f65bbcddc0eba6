"""Offline message queue with acknowledgments

The server stores a phone's messages until the phone acknowledges them. Acknowledgments can be
delayed or duplicated. Implement `Outbox`.

1. `push` stores a message and returns its sequence number: 1, 2, 3 and so on.
2. Sequence numbers are never reused.
3. `after(seen)` returns the stored messages with a sequence number greater than `seen`, oldest
   first.
4. `after` doesn't remove messages, because they could be lost in transit.
5. `ack(seen)` removes the stored messages up to and including `seen`.
6. `ack` has no effect on messages that are pushed later, no matter how large `seen` is.

Example:

    push("a") is 1, push("b") is 2
    after(0) is [(1, "a"), (2, "b")]
    ack(2), then push("c") is 3
    after(0) is [(3, "c")]

How it's tested: examples, a long queue and random call sequences are compared with a model. A
failure shows tuples as lists.
"""


class Outbox:
    def __init__(self) -> None:
        raise NotImplementedError("step 1: decide what to store, even when the queue is empty")

    def push(self, text: str) -> int:
        raise NotImplementedError("step 2: assign a sequence number and store the message")

    def after(self, seen: int) -> list[tuple[int, str]]:
        raise NotImplementedError("step 3: return the messages that the phone hasn't seen")

    def ack(self, seen: int) -> None:
        raise NotImplementedError("step 4: remove the acknowledged messages")
