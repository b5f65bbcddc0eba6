"""Hash slots, and the nodes that own them."""

import binascii
import re

from resp import CommandError

SLOTS = 16384


def key_slot(key: bytes) -> int:
    _, _, rest = key.partition(b"{")
    tag, closed, _ = rest.partition(b"}")
    # With an initial value of 0, crc_hqx is CRC-16/XMODEM.
    return binascii.crc_hqx(tag if tag and closed else key, 0) % SLOTS


class Cluster:
    def __init__(self, nodes: str, own_address: str) -> None:
        self._own_address = own_address
        self._owners = [""] * SLOTS
        for entry in nodes.split(","):
            match = re.fullmatch(r"(\S+)=([0-9]+)-([0-9]+)", entry)
            if not match:
                raise ValueError(f"CLUSTER_NODES: {entry!r} isn't IP:PORT=FIRST-LAST")
            for slot in range(int(match[2]), int(match[3]) + 1):
                if slot >= SLOTS or self._owners[slot]:
                    raise ValueError(
                        f"CLUSTER_NODES: slot {slot} is repeated or too high"
                    )
                self._owners[slot] = match[1]
        if "" in self._owners:
            raise ValueError(
                f"CLUSTER_NODES: slot {self._owners.index('')} has no owner"
            )

    def check(self, keys: list[bytes]) -> None:
        """Raises an error unless the keys are all in one slot that this node owns."""
        slot, *others = {key_slot(key) for key in keys}
        if others:
            raise CommandError("CROSSSLOT the keys are in different slots")
        if self._owners[slot] != self._own_address:
            raise CommandError(f"MOVED {slot} {self._owners[slot]}")
