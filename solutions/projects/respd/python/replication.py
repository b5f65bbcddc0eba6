"""Both ends of replication.

A replica sends SYNC. The primary responds with a record for each key, then an empty
record, and then the record of each later write. When it has nothing to send, it sends
an empty record as a heartbeat, so that both ends notice a dead connection.
"""

import asyncio
from collections.abc import AsyncIterator
from contextlib import closing, suppress

from records import decode_record, encode_record
from resp import Parser, ProtocolError, encode
from store import Change, Store

MAX_PENDING_BYTES = 64 * 1024 * 1024
KEYS_PER_TURN = 100
HEARTBEAT_SECONDS = 1
TIMEOUT_SECONDS = 60
RETRY_SECONDS = 0.1


class Feed:
    """The records that are waiting to be sent to one replica."""

    def __init__(self, writer: asyncio.StreamWriter) -> None:
        self.writer = writer
        self.pending = bytearray()
        self.ready = asyncio.Event()

    async def take(self) -> bytes:
        with suppress(asyncio.TimeoutError):
            await asyncio.wait_for(self.ready.wait(), HEARTBEAT_SECONDS)
        self.ready.clear()
        records = bytes(self.pending)
        self.pending.clear()
        return records or encode_record([])


class Replicas:
    """The primary's end."""

    def __init__(self) -> None:
        self.feeds: set[Feed] = set()

    def send(self, record: bytes) -> None:
        """Queues a record for every replica, without waiting for any of them."""
        for feed in self.feeds:
            if len(feed.pending) > MAX_PENDING_BYTES:
                feed.writer.transport.abort()  # It will reconnect and start over.
            else:
                feed.pending += record
                feed.ready.set()

    async def serve(self, store: Store, writer: asyncio.StreamWriter) -> None:
        # With no await between these steps, each write is in either the snapshot
        # or the feed.
        snapshot = store.snapshot()
        feed = Feed(writer)
        self.feeds.add(feed)
        try:
            for count, change in enumerate(snapshot, start=1):
                writer.write(encode_record([change]))
                await writer.drain()
                # drain() only yields to other clients if the replica is behind.
                if count % KEYS_PER_TURN == 0:
                    await asyncio.sleep(0)
            del snapshot  # It would keep old values in memory.
            writer.write(encode_record([]))
            while True:
                writer.write(await feed.take())
                await writer.drain()
        finally:
            self.feeds.remove(feed)


async def follow(primary: tuple[str, int], store: Store) -> None:
    """The replica's end, which reconnects forever."""
    last_message = None
    while True:
        try:
            await replicate(primary, store)
        except (OSError, ProtocolError, asyncio.TimeoutError) as error:
            message = f"no connection to the primary: {error!r}"
            if message != last_message:
                print(message)
            last_message = message
        await asyncio.sleep(RETRY_SECONDS)


async def replicate(primary: tuple[str, int], store: Store) -> None:
    reader, writer = await asyncio.wait_for(asyncio.open_connection(*primary), 1)
    with closing(writer):
        writer.write(encode([b"SYNC"]))
        records = read_records(reader)
        # Clients keep seeing the old data until the snapshot is complete.
        snapshot: list[Change] = []
        async for changes in records:
            if not changes:
                break
            snapshot += changes
        store.restore(snapshot)
        del snapshot
        print(f"loaded {len(store)} keys from the primary")
        async for changes in records:
            store.apply(changes)


async def read_records(reader: asyncio.StreamReader) -> AsyncIterator[list[Change]]:
    parser = Parser()
    while data := await asyncio.wait_for(reader.read(64 * 1024), TIMEOUT_SECONDS):
        parser.feed(data)
        while (fields := parser.next_command()) is not None:
            yield decode_record(fields)
    raise ConnectionError("the primary closed the connection")
