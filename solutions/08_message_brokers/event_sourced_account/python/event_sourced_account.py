from __future__ import annotations

from dataclasses import dataclass, replace
from functools import reduce
from typing import Literal, Protocol

FEE = 10  # For a transfer to another account. All amounts are in cents.
MAX_CONFLICTS = 3

CommandType = Literal[
    "open", "deposit", "withdraw", "transfer_in", "transfer_out", "freeze", "close"
]
EventType = Literal[
    "opened", "deposited", "withdrew", "received", "sent", "fee_charged", "froze", "closed"
]
Status = Literal["new", "active", "frozen", "closed"]


@dataclass(frozen=True)
class Command:
    type: CommandType
    amount: int = 0  # Always 0 for "open", "freeze" and "close".


@dataclass(frozen=True)
class Event:
    type: EventType
    amount: int = 0  # Always 0 for "opened", "froze" and "closed".


@dataclass(frozen=True)
class Account:
    status: Status = "new"
    balance: int = 0


class WrongStatus(Exception):
    """The account's status doesn't allow this command."""


class BadAmount(Exception):
    """The amount is 0 or negative."""


class InsufficientFunds(Exception):
    """The command would overdraw the account."""


class BalanceNotZero(Exception):
    """The account can't be closed yet."""


class Conflict(Exception):
    """Another writer has appended to the stream."""


class Stream(Protocol):
    """The stored events of one account. Both methods can also raise `ConnectionError`."""

    def load(self) -> list[tuple[int, Event]]:
        """Returns all events, each with the ID of the command that produced it."""

    def append(self, expected_version: int, command_id: int, events: list[Event]) -> None:
        """Appends atomically. Raises `Conflict` unless there are `expected_version` events."""


NEW_STATUS: dict[EventType, Status] = {"opened": "active", "froze": "frozen", "closed": "closed"}


def apply(account: Account, event: Event) -> Account:
    # An event has already happened, perhaps under older rules, so there is nothing to validate.
    if event.type in NEW_STATUS:
        return replace(account, status=NEW_STATUS[event.type])
    if event.type in ("deposited", "received"):
        return replace(account, balance=account.balance + event.amount)
    return replace(account, balance=account.balance - event.amount)


def decide(account: Account, command: Command) -> list[Event]:
    if command.type == "open":
        allowed_statuses = {"new"}
    elif command.type in ("deposit", "transfer_in"):
        # A frozen account can still receive money.
        allowed_statuses = {"active", "frozen"}
    else:
        allowed_statuses = {"active"}
    if account.status not in allowed_statuses:
        raise WrongStatus

    if command.type == "open":
        return [Event("opened")]
    if command.type == "freeze":
        return [Event("froze")]
    if command.type == "close":
        if account.balance != 0:
            raise BalanceNotZero
        return [Event("closed")]

    if command.amount <= 0:
        raise BadAmount
    if command.type == "deposit":
        return [Event("deposited", command.amount)]
    if command.type == "transfer_in":
        return [Event("received", command.amount)]

    if command.type == "withdraw":
        events = [Event("withdrew", command.amount)]
    else:
        events = [Event("sent", command.amount), Event("fee_charged", FEE)]

    total_debit = sum(event.amount for event in events)
    if total_debit > account.balance:
        raise InsufficientFunds
    return events


def handle(stream: Stream, command_id: int, command: Command) -> Account:
    conflicts = 0
    while True:
        # Only the events are stored, so replay them to rebuild the account's current state.
        history = stream.load()
        account = reduce(apply, (event for _, event in history), Account())

        # Check on every attempt, because the conflicting writer may have handled this command.
        if any(stored_id == command_id for stored_id, _ in history):
            return account

        events = decide(account, command)
        try:
            # Optimistic concurrency control: the append fails if the stream has grown since it was
            # loaded, so a decision that was based on a stale balance is never stored.
            stream.append(len(history), command_id, events)
            return reduce(apply, events, account)
        except Conflict:
            conflicts += 1
            if conflicts == MAX_CONFLICTS:
                raise
