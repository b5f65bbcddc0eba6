from typing import Optional, Union


def message_end(buffer: Union[bytes, bytearray]) -> Optional[int]:
    """Return the length of the first RESP reply, or None if it's incomplete."""
    end, missing = 0, 1
    while missing:
        newline = buffer.find(b"\r\n", end)
        if newline < 0:
            return None
        kind, number = bytes(buffer[end : end + 1]), buffer[end + 1 : newline]
        end, missing = newline + 2, missing - 1
        if number.isdigit() and kind == b"$":
            end += int(number) + 2
        elif number.isdigit():
            missing += int(number) * {b"*": 1, b"%": 2}.get(kind, 0)
    return end if end <= len(buffer) else None
