"""Settings, which come from environment variables."""

import os
from pathlib import Path


class Config:
    def __init__(self) -> None:
        self.host = os.environ.get("HOST", "127.0.0.1")
        self.port = number("PORT", 8080)
        self.max_memory = number("MAXMEMORY", 0)
        self.append_only = flag("APPENDONLY")
        self.data_dir = Path(os.environ.get("DATA_DIR", "data"))
        self.cluster_nodes = os.environ.get("CLUSTER_NODES", "")
        self.primary = None
        if address := os.environ.get("REPLICAOF"):
            host, _, port = address.rpartition(":")
            if not host or not port.isdecimal():
                raise ValueError(f"REPLICAOF must be IP:PORT, not {address!r}")
            self.primary = (host, int(port))
            # The primary decides what to evict, and is the only source of data.
            self.max_memory = 0
            self.append_only = False


def number(name: str, default: int) -> int:
    text = os.environ.get(name, str(default))
    if not text.isdecimal():
        raise ValueError(f"{name} must be a number, not {text!r}")
    return int(text)


def flag(name: str) -> bool:
    text = os.environ.get(name, "no")
    if text not in ("yes", "no"):
        raise ValueError(f"{name} must be yes or no, not {text!r}")
    return text == "yes"
