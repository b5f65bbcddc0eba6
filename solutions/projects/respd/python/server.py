"""Client connections: reading commands and writing replies."""

import asyncio
from contextlib import suppress

from aof import AppendOnlyFile
from cluster import Cluster
from commands import Session, execute
from config import Config
from records import encode_record
from replication import Replicas
from resp import CommandError, Parser, ProtocolError, encode
from store import Store

CHUNK = 64 * 1024


class Server:
    def __init__(self, config: Config) -> None:
        self.store = Store(config.max_memory)
        self.read_only = config.primary is not None
        self.replicas = Replicas()
        self.cluster = None
        if config.cluster_nodes:
            self.cluster = Cluster(config.cluster_nodes, f"{config.host}:{config.port}")
        self.aof = None
        if config.append_only:
            self.aof = AppendOnlyFile(config.data_dir)
            self.aof.replay(self.store)
            # The limit may be lower than it was, and expired keys don't count.
            self.store.expire()
            self.store.evict()
            self.commit()

    def commit(self) -> None:
        """Records a command's changes, before any client can hear about them."""
        changes = self.store.take_changes()
        if changes and (self.aof or self.replicas.feeds):
            record = encode_record(changes)
            if self.aof:
                self.aof.append(record)
            self.replicas.send(record)

    async def expire_periodically(self) -> None:
        """Frees expired keys even if no commands arrive."""
        while True:
            await asyncio.sleep(0.1)
            self.store.expire()

    async def handle(
        self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter
    ) -> None:
        try:
            await self.serve_commands(reader, writer)
            await linger(reader, writer)
        except ProtocolError as error:
            writer.write(encode(CommandError(f"ERR Protocol error: {error}")))
            await linger(reader, writer)
        except OSError:
            pass  # The client is gone.
        finally:
            writer.close()

    async def serve_commands(
        self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter
    ) -> None:
        session = Session(self.store, self.read_only, self.cluster)
        parser = Parser()
        while data := await reader.read(CHUNK):
            parser.feed(data)
            # A pipeline's replies are sent together, which saves system calls.
            replies = bytearray()
            try:
                while (request := parser.next_command()) is not None:
                    if not request:
                        continue
                    if request[0].upper() == b"QUIT":
                        replies += encode("OK")
                        return
                    if request == [b"SYNC"] and not self.read_only:
                        await flush(writer, replies)
                        await self.replicas.serve(self.store, writer)
                        return
                    reply = execute(session, request)
                    self.commit()
                    replies += encode(reply, session.version)
                    if len(replies) >= CHUNK:
                        await flush(writer, replies)
            finally:
                await flush(writer, replies)


async def flush(writer: asyncio.StreamWriter, replies: bytearray) -> None:
    """Sends the replies, and pauses this connection while its client isn't reading."""
    if replies:
        writer.write(bytes(replies))
        replies.clear()
        await writer.drain()


async def linger(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    # Closing a socket with unread input resets the connection, which can discard
    # the last replies. So let the client close it first.
    with suppress(OSError, asyncio.TimeoutError):
        writer.write_eof()
        await asyncio.wait_for(discard_input(reader), timeout=1)


async def discard_input(reader: asyncio.StreamReader) -> None:
    while await reader.read(CHUNK):
        pass
