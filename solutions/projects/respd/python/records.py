"""A record holds all the changes of one command, so they are applied together.

It is a RESP array with three elements for each change: the key, the value and a
state. The state is "deleted", "permanent" or the key's deadline.
"""

from resp import ProtocolError, encode, parse_int
from store import Change


def encode_record(changes: list[Change]) -> bytes:
    fields: list[bytes] = []
    for key, value, deadline in changes:
        if value is None:
            fields += [key, b"", b"deleted"]
        elif deadline is None:
            fields += [key, value, b"permanent"]
        else:
            fields += [key, value, b"%d" % deadline]
    return encode(fields)


def decode_record(fields: list[bytes]) -> list[Change]:
    if len(fields) % 3:
        raise ProtocolError("invalid record")
    changes = []
    for key, value, state in zip(fields[::3], fields[1::3], fields[2::3]):
        if state == b"deleted":
            changes.append(Change(key, None, None))
        elif state == b"permanent":
            changes.append(Change(key, value, None))
        elif (deadline := parse_int(state)) is not None:
            changes.append(Change(key, value, deadline))
        else:
            raise ProtocolError("invalid record")
    return changes
