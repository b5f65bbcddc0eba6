"""Event-sourced bank account

Several servers handle commands for the same account, and clients retry requests when a response is
lost. The account must never be overdrawn, and no deposit may be applied twice.

1. `apply` does no validation, because old events were written under older rules.
2. `decide` first checks that the account's status allows the command (`WrongStatus`).
3. Next, the amount of a deposit, withdrawal or transfer must be greater than 0 (`BadAmount`).
4. An outgoing amount, including any fee, must not exceed the balance (`InsufficientFunds`).
5. "close" requires a balance of exactly 0 (`BalanceNotZero`).
6. `handle` appends nothing if any event in the stream has this command's ID, because the command
   has already been handled.
7. Otherwise, `handle` appends all the events from `decide` in a single call.
8. After a `Conflict`, `handle` starts again from the beginning, but it lets the third one
   propagate.
9. Any other exception propagates immediately.

The docstrings in the code specify the rest.

Example: two concurrent withdrawals of 25 both see a balance of 30. One is stored. The other gets a
conflict, reloads the stream and raises `InsufficientFunds`.

How it's tested: the tests try every command in every status with boundary amounts. They also use
historical streams, and a store that fails or lets another writer in between the load and the
append. That writer may be handling the same command.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import Literal, Protocol

FEE = 10  # For a transfer to another account. All amounts are in cents.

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


def apply(account: Account, event: Event) -> Account:
    """Returns the account after one event.

    - "deposited" and "received" add their amount to the balance.
    - "withdrew", "sent" and "fee_charged" subtract it.
    - "opened", "froze" and "closed" change only the status, to "active", "frozen" and "closed".
    """
    raise NotImplementedError("step 1: change the balance or the status")


def decide(account: Account, command: Command) -> list[Event]:
    """Returns a list with the event that corresponds to the command's type, with the same amount.

    "transfer_in" produces "received", and "transfer_out" produces "sent" followed by
    `Event("fee_charged", FEE)`.

    - "open" requires the status "new".
    - "deposit" and "transfer_in" require "active" or "frozen".
    - All other commands require "active".
    """
    raise NotImplementedError("step 2: validate the command, checking the rules in order")


def handle(stream: Stream, command_id: int, command: Command) -> Account:
    """Loads the stream and handles the command.

    Returns the account with the loaded events and any new ones applied, without loading the stream
    again.
    """
    raise NotImplementedError("step 3: load, replay, decide and append")
