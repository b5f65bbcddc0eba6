"""The append-only file."""

import asyncio
import os
import sys
from pathlib import Path

from records import decode_record
from resp import Parser, ProtocolError
from store import Store


class AppendOnlyFile:
    def __init__(self, directory: Path) -> None:
        directory.mkdir(parents=True, exist_ok=True)
        self._file = (directory / "respd.aof").open("a+b")
        # A new file's name is only durable once its directory has been synced.
        descriptor = os.open(directory, os.O_RDONLY)
        os.fsync(descriptor)
        os.close(descriptor)

    def replay(self, store: Store) -> None:
        """Applies every complete record, and removes a torn one from the end."""
        self._file.seek(0)
        parser = Parser()
        end = 0  # Where the last complete record ends.
        try:
            while data := self._file.read(64 * 1024):
                parser.feed(data)
                while (fields := parser.next_command()) is not None:
                    store.apply(decode_record(fields))
                    end = self._file.tell() - len(parser.buffer)
        except ProtocolError as error:
            # Truncating here could throw away any number of good records.
            sys.exit(f"respd: {self._file.name} is corrupt after byte {end}: {error}")
        if end < self._file.tell():
            print(f"dropping a torn record at byte {end}")
            self._file.truncate(end)

    def append(self, record: bytes) -> None:
        try:
            self._file.write(record)
            self._file.flush()
        except OSError as error:
            # The change is already in memory, where other clients would see it.
            sys.exit(f"respd: can't write to {self._file.name}: {error}")

    async def sync_periodically(self) -> None:
        while True:
            await asyncio.sleep(1)
            # On the event loop's thread, a slow disk would stall every client.
            await asyncio.to_thread(os.fsync, self._file.fileno())
