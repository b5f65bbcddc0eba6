"""The commands. None of them awaits anything, so each one is atomic."""

from __future__ import annotations

import sys
from collections.abc import Callable
from dataclasses import dataclass

from cluster import Cluster, key_slot
from resp import INT64, CommandError, Reply, parse_int
from store import Store

SECOND = 1000  # Times are in milliseconds.


@dataclass
class Session:
    """What a connection's commands can see and change."""

    store: Store
    read_only: bool
    cluster: Cluster | None
    version: int = 2


@dataclass
class Command:
    run: Callable[[Session, list[bytes]], Reply]
    arity: range  # The allowed numbers of arguments, not counting the name.
    keys: slice | None = None  # The arguments that are keys.
    writes: bool = False


def execute(session: Session, request: list[bytes]) -> Reply:
    name, *args = request
    command = COMMANDS.get(name.upper())
    try:
        if command is None:
            raise CommandError("ERR unknown command")
        if len(args) not in command.arity:
            raise CommandError("ERR wrong number of arguments")
        if session.cluster and command.keys:
            session.cluster.check(args[command.keys])
        if command.writes and session.read_only:
            raise CommandError("READONLY this server is a replica")
        session.store.expire()
        return command.run(session, args)
    except CommandError as error:
        return error


def integer(text: bytes) -> int:
    number = parse_int(text)
    if number is None:
        raise CommandError("ERR value is not an integer or out of range")
    return number


def ping(session: Session, args: list[bytes]) -> Reply:
    return args[0] if args else "PONG"


def echo(session: Session, args: list[bytes]) -> Reply:
    return args[0]


def info(session: Session, args: list[bytes]) -> Reply:
    """Says that the data is loaded, which ioredis checks before its first command."""
    return b"# Persistence\r\nloading:0\r\n"


def hello(session: Session, args: list[bytes]) -> Reply:
    if args:
        version = integer(args[0])
        if version not in (2, 3):
            raise CommandError("NOPROTO unsupported protocol version")
        session.version = version
    return {b"server": b"respd", b"version": b"0.1.0", b"proto": session.version}


def get(session: Session, args: list[bytes]) -> Reply:
    return session.store.get(args[0])


def set_(session: Session, args: list[bytes]) -> Reply:
    key, value = args[:2]
    condition = None
    unit = None
    duration = b""
    options = (arg.upper() for arg in args[2:])
    for option in options:
        if option in (b"NX", b"XX") and condition in (None, option):
            condition = option
        elif option in (b"EX", b"PX") and unit in (None, option):
            unit = option
            duration = next(options, b"")
        else:
            raise CommandError("ERR syntax error")
    deadline = None
    if unit:
        deadline = deadline_after(
            session.store, duration, SECOND if unit == b"EX" else 1
        )
        if deadline <= session.store.now:
            raise CommandError("ERR invalid expire time")
    if condition == (b"NX" if key in session.store else b"XX"):
        return None
    session.store.put({key: value}, deadline)
    return "OK"


def mget(session: Session, args: list[bytes]) -> Reply:
    return [session.store.get(key) for key in args]


def mset(session: Session, args: list[bytes]) -> Reply:
    session.store.put(dict(zip(args[::2], args[1::2])))
    return "OK"


def delete(session: Session, args: list[bytes]) -> Reply:
    return sum(session.store.delete(key) for key in args)


def exists(session: Session, args: list[bytes]) -> Reply:
    return sum(key in session.store for key in args)


def dbsize(session: Session, args: list[bytes]) -> Reply:
    return len(session.store)


def incr(session: Session, args: list[bytes]) -> Reply:
    return add(session.store, args[0], 1)


def decr(session: Session, args: list[bytes]) -> Reply:
    return add(session.store, args[0], -1)


def incrby(session: Session, args: list[bytes]) -> Reply:
    return add(session.store, args[0], integer(args[1]))


def decrby(session: Session, args: list[bytes]) -> Reply:
    return add(session.store, args[0], -integer(args[1]))


def add(store: Store, key: bytes, amount: int) -> int:
    value = store.get(key)
    result = (0 if value is None else integer(value)) + amount
    if result not in INT64:
        raise CommandError("ERR increment or decrement would overflow")
    store.put({key: b"%d" % result}, store.deadline(key))
    return result


def expire(session: Session, args: list[bytes]) -> Reply:
    return set_ttl(session.store, args[0], args[1], SECOND)


def pexpire(session: Session, args: list[bytes]) -> Reply:
    return set_ttl(session.store, args[0], args[1], 1)


def set_ttl(store: Store, key: bytes, duration: bytes, unit: int) -> int:
    deadline = deadline_after(store, duration, unit)
    value = store.get(key)
    if value is None:
        return 0
    if deadline <= store.now:
        store.delete(key)
    else:
        store.put({key: value}, deadline)
    return 1


def deadline_after(store: Store, duration: bytes, unit: int) -> int:
    deadline = store.now + integer(duration) * unit
    if deadline not in INT64:
        raise CommandError("ERR invalid expire time")
    return deadline


def persist(session: Session, args: list[bytes]) -> Reply:
    key = args[0]
    value = session.store.get(key)
    if value is None or session.store.deadline(key) is None:
        return 0
    session.store.put({key: value})
    return 1


def ttl(session: Session, args: list[bytes]) -> Reply:
    return time_left(session.store, args[0], SECOND)


def pttl(session: Session, args: list[bytes]) -> Reply:
    return time_left(session.store, args[0], 1)


def time_left(store: Store, key: bytes, unit: int) -> int:
    deadline = store.deadline(key)
    if deadline is None:
        return -1 if key in store else -2
    return (deadline - store.now + unit // 2) // unit


def cluster(session: Session, args: list[bytes]) -> Reply:
    if session.cluster is None:
        raise CommandError("ERR cluster mode is off")
    if args[0].upper() != b"KEYSLOT":
        raise CommandError("ERR unknown subcommand")
    return key_slot(args[1])


def exactly(count: int) -> range:
    return range(count, count + 1)


def at_least(count: int, step: int = 1) -> range:
    return range(count, sys.maxsize, step)


FIRST = slice(1)
ALL = slice(None)
EVERY_OTHER = slice(None, None, 2)

COMMANDS = {
    b"PING": Command(ping, range(2)),
    b"ECHO": Command(echo, exactly(1)),
    b"INFO": Command(info, range(2)),
    b"HELLO": Command(hello, range(2)),
    b"GET": Command(get, exactly(1), FIRST),
    b"SET": Command(set_, at_least(2), FIRST, writes=True),
    b"MGET": Command(mget, at_least(1), ALL),
    b"MSET": Command(mset, at_least(2, step=2), EVERY_OTHER, writes=True),
    b"DEL": Command(delete, at_least(1), ALL, writes=True),
    b"EXISTS": Command(exists, at_least(1), ALL),
    b"DBSIZE": Command(dbsize, exactly(0)),
    b"INCR": Command(incr, exactly(1), FIRST, writes=True),
    b"DECR": Command(decr, exactly(1), FIRST, writes=True),
    b"INCRBY": Command(incrby, exactly(2), FIRST, writes=True),
    b"DECRBY": Command(decrby, exactly(2), FIRST, writes=True),
    b"EXPIRE": Command(expire, exactly(2), FIRST, writes=True),
    b"PEXPIRE": Command(pexpire, exactly(2), FIRST, writes=True),
    b"PERSIST": Command(persist, exactly(1), FIRST, writes=True),
    b"TTL": Command(ttl, exactly(1), FIRST),
    b"PTTL": Command(pttl, exactly(1), FIRST),
    b"CLUSTER": Command(cluster, exactly(2)),
}
