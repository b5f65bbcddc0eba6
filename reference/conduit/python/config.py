"""Settings from environment variables."""

import os
from dataclasses import dataclass, field
from pathlib import Path


class ConfigError(Exception):
    """A setting is invalid. The message names its variable."""


@dataclass(frozen=True)
class Config:
    host: str
    port: int
    token_secret: bytes = field(repr=False)  # Printing a Config must not reveal it.
    token_ttl_seconds: int
    data_dir: Path
    fast_hashing: bool
    shutdown_grace_seconds: int
    login_limit: int
    login_window_seconds: int
    max_body_bytes: int


def load_config() -> Config:
    port = positive_integer("PORT", 8080)
    if port > 65535:
        raise ConfigError("PORT must be at most 65535")
    token_secret = os.environb.get(b"TOKEN_SECRET", b"")
    if len(token_secret) < 32:
        raise ConfigError("TOKEN_SECRET must be at least 32 bytes long")
    return Config(
        host=os.environ.get("HOST", "127.0.0.1"),
        port=port,
        token_secret=token_secret,
        token_ttl_seconds=positive_integer("TOKEN_TTL_SECONDS", 86400),
        data_dir=Path(os.environ.get("DATA_DIR", "data")),
        fast_hashing=os.environ.get("PASSWORD_HASHING") == "fast",
        shutdown_grace_seconds=positive_integer("SHUTDOWN_GRACE_SECONDS", 10),
        login_limit=positive_integer("LOGIN_LIMIT", 5),
        login_window_seconds=positive_integer("LOGIN_WINDOW_SECONDS", 60),
        max_body_bytes=positive_integer("MAX_BODY_BYTES", 1048576),
    )


def positive_integer(name: str, default: int) -> int:
    text = os.environ.get(name, str(default))
    if not text.isdecimal() or int(text) == 0:
        raise ConfigError(f"{name} must be a positive integer, but it is {text!r}")
    return int(text)
