"""The settings, which come from environment variables."""

from __future__ import annotations

import os
from dataclasses import dataclass
from pathlib import Path


@dataclass(frozen=True)
class Config:
    host: str
    port: int
    document_root: Path | None  # absolute, and without symbolic links
    max_body_bytes: int
    request_timeout: float  # in seconds
    idle_timeout: float  # in seconds

    @staticmethod
    def from_env() -> Config:
        root = os.getenv("DOCUMENT_ROOT")
        return Config(
            host=os.getenv("HOST", "127.0.0.1"),
            port=int(os.getenv("PORT", "8080")),
            document_root=Path(root).resolve(strict=True) if root else None,
            max_body_bytes=int(os.getenv("MAX_BODY_BYTES", "10485760")),
            request_timeout=int(os.getenv("REQUEST_TIMEOUT_MS", "60000")) / 1000,
            idle_timeout=int(os.getenv("IDLE_TIMEOUT_MS", "60000")) / 1000,
        )
