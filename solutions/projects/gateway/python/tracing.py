"""W3C Trace Context."""

import os
import re
from email.message import Message
from typing import NamedTuple

TRACEPARENT = re.compile("00-([0-9a-f]{32})-([0-9a-f]{16})-([0-9a-f]{2})")


class Trace(NamedTuple):
    id: str
    flags: str

    def new_traceparent(self) -> str:
        return f"00-{self.id}-{os.urandom(8).hex()}-{self.flags}"


def join_trace(headers: Message) -> Trace:
    """Removes `traceparent`, and returns its trace or else a new one."""
    match = TRACEPARENT.fullmatch(",".join(headers.get_all("traceparent", [])))
    del headers["traceparent"]
    if match and int(match[1], 16) and int(match[2], 16):
        return Trace(match[1], match[3])
    del headers["tracestate"]
    return Trace(os.urandom(16).hex(), "01")
