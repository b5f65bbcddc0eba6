"""Settings from environment variables. All durations are converted to seconds."""

import os
from contextlib import suppress
from dataclasses import dataclass, field
from enum import StrEnum
from urllib.parse import urlsplit

import psycopg
from psycopg.conninfo import conninfo_to_dict


class ConfigError(Exception):
    """A setting is invalid. The message names its variable."""


class Role(StrEnum):
    API = "api"
    WORKER = "worker"
    PAYMENTS = "payments"


@dataclass(frozen=True)
class StandbyConfig:
    url: str | None = field(repr=False)
    pool_size: int
    timeout: float
    cooldown: float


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
class PaymentsClientConfig:
    url: str | None
    token: str | None = field(repr=False)
    timeout: float


@dataclass(frozen=True)
class OutboxConfig:
    poll_interval: float
    retry_delay: float
    lease: float


@dataclass(frozen=True)
class BrokerConfig:
    url: str = field(repr=False)
    prefix: str
    retry_delay: float
    outbox: OutboxConfig


@dataclass(frozen=True)
class WorkerConfig:
    notify_url: str
    timeout: float
    outbox: OutboxConfig


@dataclass(frozen=True)
class ConduitConfig:
    """The settings of the API and its worker."""

    token_secret: bytes = field(repr=False)  # Printing a Config must not reveal it.
    token_ttl_seconds: int
    fast_hashing: bool
    login_limit: int
    login_window_seconds: int
    standby: StandbyConfig
    cache: CacheConfig
    moderation: ModerationConfig
    payments: PaymentsClientConfig
    worker: WorkerConfig | None  # None if this process serves the API.


@dataclass(frozen=True)
class PaymentsConfig:
    service_token: str = field(repr=False)
    webhook_secret: str = field(repr=False)
    provider_url: str
    provider_timeout: float
    poll_interval: float
    retry_delay: float
    fee_bps: int


@dataclass(frozen=True)
class Config:
    role: Role
    address: str
    database_url: str = field(repr=False)
    database_pool_size: int
    database_timeout: float
    migration_lock_timeout: float
    shutdown_grace_seconds: int
    shutdown_delay: float
    max_body_bytes: int
    broker: BrokerConfig | None
    service: ConduitConfig | PaymentsConfig


def load_config() -> Config:
    try:
        role = Role(os.environ.get("ROLE", Role.API))
    except ValueError:
        raise ConfigError(f"ROLE must be one of {', '.join(Role)}") from None
    return Config(
        role=role,
        address=address(),
        service=payments_config() if role is Role.PAYMENTS else conduit_config(role),
        database_url=database_url("DATABASE_URL"),
        database_pool_size=integer("DATABASE_POOL_SIZE", 10),
        database_timeout=integer("DATABASE_TIMEOUT_MS", 5000) / 1000,
        migration_lock_timeout=integer("MIGRATION_LOCK_TIMEOUT_MS", 1000) / 1000,
        shutdown_grace_seconds=integer("SHUTDOWN_GRACE_SECONDS", 10),
        shutdown_delay=integer("SHUTDOWN_DELAY_MS", 0, minimum=0) / 1000,
        max_body_bytes=integer("MAX_BODY_BYTES", 1048576),
        broker=broker_config(),
    )


def conduit_config(role: Role) -> ConduitConfig:
    return ConduitConfig(
        token_secret=token_secret(),
        token_ttl_seconds=integer("TOKEN_TTL_SECONDS", 86400),
        fast_hashing=os.environ.get("PASSWORD_HASHING") == "fast",
        login_limit=integer("LOGIN_LIMIT", 5),
        login_window_seconds=integer("LOGIN_WINDOW_SECONDS", 60),
        standby=standby_config(role),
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
        payments=PaymentsClientConfig(
            url=url("PAYMENTS_URL", "http", "https"),
            token=os.environ.get("SERVICE_TOKEN"),
            timeout=integer("PAYMENTS_TIMEOUT_MS", 2000) / 1000,
        ),
        worker=worker_config() if role is Role.WORKER else None,
    )


def payments_config() -> PaymentsConfig:
    provider_url = url("PROVIDER_URL", "http", "https")
    if provider_url is None:
        raise ConfigError("PROVIDER_URL is required")
    fee_bps = integer("PLATFORM_FEE_BPS", 500, minimum=0)
    if fee_bps > 10_000:
        raise ConfigError("PLATFORM_FEE_BPS must be at most 10000")
    return PaymentsConfig(
        service_token=required("SERVICE_TOKEN"),
        webhook_secret=required("PROVIDER_WEBHOOK_SECRET"),
        provider_url=provider_url,
        provider_timeout=integer("PROVIDER_TIMEOUT_MS", 5000) / 1000,
        poll_interval=integer("PAYMENTS_POLL_MS", 1000) / 1000,
        retry_delay=integer("PAYMENTS_RETRY_MS", 5000) / 1000,
        fee_bps=fee_bps,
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


def database_url(name: str) -> str:
    value = os.environ.get(name, "")
    # psycopg's own message would quote the URL, which contains the password.
    with suppress(psycopg.ProgrammingError):
        if value.startswith(("postgres://", "postgresql://")):
            conninfo_to_dict(value)
            return value
    raise ConfigError(f"{name} must be a PostgreSQL URL")


def standby_config(role: Role) -> StandbyConfig:
    is_used = role is Role.API and "DATABASE_REPLICA_URL" in os.environ
    return StandbyConfig(
        url=database_url("DATABASE_REPLICA_URL") if is_used else None,
        pool_size=integer("DATABASE_POOL_SIZE", 10),
        timeout=integer("REPLICA_TIMEOUT_MS", 500) / 1000,
        cooldown=integer("REPLICA_POLL_MS", 1000) / 1000,
    )


def worker_config() -> WorkerConfig:
    notify_url = url("NOTIFY_URL", "http", "https")
    if notify_url is None:
        raise ConfigError("NOTIFY_URL is required for a worker")
    return WorkerConfig(
        notify_url=notify_url,
        timeout=integer("NOTIFY_TIMEOUT_MS", 5000) / 1000,
        outbox=outbox_config(),
    )


def broker_config() -> BrokerConfig | None:
    amqp_url = url("AMQP_URL", "amqp", "amqps")
    prefix = os.environ.get("AMQP_PREFIX", "conduit.")
    retry_delay = integer("AMQP_RETRY_MS", 1000) / 1000
    if amqp_url is None:
        return None
    return BrokerConfig(amqp_url, prefix, retry_delay, outbox_config())


def outbox_config() -> OutboxConfig:
    return OutboxConfig(
        poll_interval=integer("OUTBOX_POLL_MS", 1000) / 1000,
        retry_delay=integer("OUTBOX_RETRY_MS", 5000) / 1000,
        lease=integer("OUTBOX_LEASE_MS", 30000) / 1000,
    )


def required(name: str) -> str:
    if value := os.environ.get(name):
        return value
    raise ConfigError(f"{name} is required")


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
