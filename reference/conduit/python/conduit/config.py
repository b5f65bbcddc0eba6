"""Settings from environment variables. All durations are converted to seconds."""

import os
from contextlib import suppress
from dataclasses import dataclass, field
from urllib.parse import urlsplit

import psycopg
from psycopg.conninfo import conninfo_to_dict


class ConfigError(Exception):
    """A setting is invalid. The message names its variable."""


@dataclass(frozen=True)
class CacheConfig:
    url: str | None = field(repr=False)
    ttl_seconds: int
    timeout: float


@dataclass(frozen=True)
class ModerationConfig:
    url: str | None
    timeout: float
    attempts: int
    backoff: float
    breaker_threshold: int
    breaker_cooldown: float


@dataclass(frozen=True)
class WorkerConfig:
    notify_url: str
    timeout: float
    poll_interval: float
    retry_delay: float
    lease: float


@dataclass(frozen=True)
class Config:
    address: str
    token_secret: bytes = field(repr=False)  # Printing a Config must not reveal it.
    token_ttl_seconds: int
    database_url: str = field(repr=False)
    database_pool_size: int
    database_timeout: float
    migration_lock_timeout: float
    fast_hashing: bool
    shutdown_grace_seconds: int
    shutdown_delay: float
    login_limit: int
    login_window_seconds: int
    max_body_bytes: int
    cache: CacheConfig
    moderation: ModerationConfig
    worker: WorkerConfig | None  # None if this process serves the API.


def load_config() -> Config:
    return Config(
        address=address(),
        token_secret=token_secret(),
        token_ttl_seconds=integer("TOKEN_TTL_SECONDS", 86400),
        database_url=database_url(),
        database_pool_size=integer("DATABASE_POOL_SIZE", 10),
        database_timeout=integer("DATABASE_TIMEOUT_MS", 5000) / 1000,
        migration_lock_timeout=integer("MIGRATION_LOCK_TIMEOUT_MS", 1000) / 1000,
        fast_hashing=os.environ.get("PASSWORD_HASHING") == "fast",
        shutdown_grace_seconds=integer("SHUTDOWN_GRACE_SECONDS", 10),
        shutdown_delay=integer("SHUTDOWN_DELAY_MS", 0, minimum=0) / 1000,
        login_limit=integer("LOGIN_LIMIT", 5),
        login_window_seconds=integer("LOGIN_WINDOW_SECONDS", 60),
        max_body_bytes=integer("MAX_BODY_BYTES", 1048576),
        cache=CacheConfig(
            url=url("REDIS_URL", "redis", "rediss"),
            ttl_seconds=integer("CACHE_TTL_SECONDS", 60),
            timeout=integer("REDIS_TIMEOUT_MS", 500) / 1000,
        ),
        moderation=ModerationConfig(
            url=url("MODERATION_URL", "http", "https"),
            timeout=integer("MODERATION_TIMEOUT_MS", 2000) / 1000,
            attempts=integer("MODERATION_ATTEMPTS", 3),
            backoff=integer("MODERATION_BACKOFF_MS", 100) / 1000,
            breaker_threshold=integer("BREAKER_THRESHOLD", 5),
            breaker_cooldown=integer("BREAKER_COOLDOWN_MS", 10000) / 1000,
        ),
        worker=worker_config(),
    )


def address() -> str:
    host = os.environ.get("HOST", "127.0.0.1")
    port = integer("PORT", 8080)
    if port > 65535:
        raise ConfigError(f"PORT must be at most 65535, but it is {port}")
    # An IPv6 address has colons of its own, so it goes in brackets.
    return f"[{host}]:{port}" if ":" in host else f"{host}:{port}"


def token_secret() -> bytes:
    secret = os.environb.get(b"TOKEN_SECRET", b"")
    if len(secret) < 32:
        raise ConfigError("TOKEN_SECRET must be at least 32 bytes long")
    return secret


def database_url() -> str:
    value = os.environ.get("DATABASE_URL", "")
    # psycopg's own message would quote the URL, which contains the password.
    with suppress(psycopg.ProgrammingError):
        if value.startswith(("postgres://", "postgresql://")):
            conninfo_to_dict(value)
            return value
    raise ConfigError("DATABASE_URL must be a PostgreSQL URL")


def worker_config() -> WorkerConfig | None:
    role = os.environ.get("ROLE", "api")
    if role not in ("api", "worker"):
        raise ConfigError(f"ROLE must be 'api' or 'worker', but it is {role!r}")
    if role == "api":
        return None
    notify_url = url("NOTIFY_URL", "http", "https")
    if notify_url is None:
        raise ConfigError("NOTIFY_URL is required for a worker")
    return WorkerConfig(
        notify_url=notify_url,
        timeout=integer("NOTIFY_TIMEOUT_MS", 5000) / 1000,
        poll_interval=integer("OUTBOX_POLL_MS", 1000) / 1000,
        retry_delay=integer("OUTBOX_RETRY_MS", 5000) / 1000,
        lease=integer("OUTBOX_LEASE_MS", 30000) / 1000,
    )


def url(name: str, *schemes: str) -> str | None:
    value = os.environ.get(name)
    if value is None:
        return None
    with suppress(ValueError):
        parts = urlsplit(value)
        if parts.scheme in schemes and parts.hostname and parts.port != 0:
            return value
    raise ConfigError(f"{name} must be a URL with the scheme {' or '.join(schemes)}")


def integer(name: str, default: int, minimum: int = 1) -> int:
    text = os.environ.get(name, str(default))
    if not text.isdecimal() or int(text) < minimum:
        raise ConfigError(
            f"{name} must be an integer of at least {minimum}, but it is {text!r}"
        )
    return int(text)
