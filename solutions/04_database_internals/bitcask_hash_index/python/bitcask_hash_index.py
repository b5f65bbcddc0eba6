from __future__ import annotations

from bitcask_log import LogFile, decode, encode


class Bitcask:
    def __init__(self, log: LogFile) -> None:
        self.log = log
        self.index: dict[bytes, tuple[int, int]] = {}  # Each value's offset and length.
        data = log.read_at(0, log.size())
        end = 0
        while record := decode(data, end):
            end += record.size
            self._update_index(record.key, record.value, end)
        log.truncate(end)

    def get(self, key: bytes) -> bytes | None:
        if key not in self.index:
            return None
        return self.log.read_at(*self.index[key])

    def put(self, key: bytes, value: bytes) -> None:
        self._append(key, value)

    def delete(self, key: bytes) -> bool:
        if key not in self.index:
            return False
        self._append(key, None)
        return True

    def _append(self, key: bytes, value: bytes | None) -> None:
        self.log.write(encode(key, value))
        self.log.flush()
        self.log.fsync()
        self._update_index(key, value, self.log.size())

    def _update_index(self, key: bytes, value: bytes | None, record_end: int) -> None:
        if value is None:
            self.index.pop(key, None)
        else:
            self.index[key] = (record_end - len(value), len(value))
