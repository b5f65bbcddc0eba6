from functools import reduce
from itertools import product

from event_sourced_account import (
    Account,
    BadAmount,
    BalanceNotZero,
    Command,
    Conflict,
    Event,
    InsufficientFunds,
    WrongStatus,
    apply,
    decide,
    handle,
)

from practice import LARGE_IDS, Rejected, TestCase, cases, expect, fresh, random_calls, show

STATUSES = ("new", "active", "frozen", "closed")
ERRORS = (WrongStatus, BadAmount, InsufficientFunds, BalanceNotZero, Conflict, ConnectionError)
HISTORY = [(1, Event("opened")), (2, Event("deposited", 50)), (3, Event("withdrew", 20))]


class Tests(TestCase):
    def test_apply_does_no_validation(self):
        signs = {"deposited": 1, "received": 1, "withdrew": -1, "sent": -1, "fee_charged": -1}
        for status, amount in product(STATUSES, (3, 25, 0, -4)):
            account = Account(status, 5)
            for kind, sign in signs.items():
                wanted = Account(status, 5 + sign * amount)
                check(apply, account, Event(kind, amount), expected=wanted)
            for kind, new in (("opened", "active"), ("froze", "frozen"), ("closed", "closed")):
                check(apply, account, Event(kind), expected=Account(new, 5))

    def test_each_command_needs_its_status(self):
        table = [
            (Command("open"), ["new"], [Event("opened")]),
            (Command("deposit", 7), ["active", "frozen"], [Event("deposited", 7)]),
            (Command("transfer_in", 7), ["active", "frozen"], [Event("received", 7)]),
            (Command("withdraw", 7), ["active"], [Event("withdrew", 7)]),
            (Command("transfer_out", 7), ["active"], [Event("sent", 7), Event("fee_charged", 10)]),
            (Command("freeze"), ["active"], [Event("froze")]),
            (Command("close"), ["active"], [Event("closed")]),
        ]
        for (command, allowed, events), status in product(table, STATUSES):
            account = Account(status, 0 if command.type == "close" else 50)
            wanted = events if status in allowed else "raises WrongStatus"
            check(decide, account, command, expected=wanted)

    def test_amounts_are_checked_after_the_status(self):
        for kind, amount in product(
            ("deposit", "transfer_in", "withdraw", "transfer_out"), (0, -1)
        ):
            command = Command(kind, amount)
            check(decide, Account("active", -5), command, expected="raises BadAmount")
            check(decide, Account("closed"), command, expected="raises WrongStatus")
        check(decide, Account("frozen"), Command("deposit", 0), expected="raises BadAmount")
        for command in (Command("withdraw", 9), Command("transfer_out", 9), Command("close")):
            check(decide, Account("frozen", 5), command, expected="raises WrongStatus")

    def test_the_balance_covers_the_amount_and_the_fee(self):
        account, sent = Account("active", 30), [Event("sent", 20), Event("fee_charged", 10)]
        check(decide, account, Command("withdraw", 30), expected=[Event("withdrew", 30)])
        check(decide, account, Command("withdraw", 31), expected="raises InsufficientFunds")
        check(decide, account, Command("transfer_out", 20), expected=sent)
        check(decide, account, Command("transfer_out", 21), expected="raises InsufficientFunds")
        for account in (Account("active", 1), Account("active", -9)):
            check(decide, account, Command("close"), expected="raises BalanceNotZero")
            check(decide, account, Command("deposit", 1), expected=[Event("deposited", 1)])
        for cents in LARGE_IDS:
            command = Command("withdraw", cents)
            check(decide, Account("active", cents), command, expected=[Event("withdrew", cents)])
            check(
                decide, Account("active", cents - 1), command, expected="raises InsufficientFunds"
            )

    def test_handle_appends_all_events_at_once(self):
        opened = [(0, Event("opened"))]
        check_handle("empty stream", Stream([]), 0, Command("open"), Account("active"), opened, 1)
        new = [(9, Event("sent", 5)), (9, Event("fee_charged", 10))]
        stream, command = Stream(), Command("transfer_out", 5)
        check_handle("balance 30", stream, 9, command, Account("active", 15), new, 1)
        new = [(4, Event("sent", 5)), (4, Event("fee_charged", 10))]
        check_handle(
            "the same transfer with a new ID", stream, 4, command, Account("active"), new, 2
        )
        check_handle("balance 0", stream, 5, command, "raises InsufficientFunds", [], 2)

    def test_a_retried_command_is_not_applied_again(self):
        retries = [Command("open"), Command("deposit", 50), Command("withdraw", 20)]
        for command_id, command in enumerate(retries, 1):
            what = "the stream has the IDs 1, 2 and 3"
            check_handle(what, Stream(), command_id, command, Account("active", 30), [], 0)
        for command_id in (0, *LARGE_IDS):
            stream = Stream([(command_id, Event("opened"))])
            what = f"the stream has the ID {command_id}"
            check_handle(what, stream, command_id, Command("open"), Account("active"), [], 0)
        stream = Stream([*HISTORY, *((n, Event("withdrew", 1)) for n in range(4, 304))])
        what = "ID 2 is followed by 301 withdrawals, which overdrew the account under older rules"
        check_handle(what, stream, 2, retries[1], Account("active", -270), [], 0)

    def test_a_conflict_leads_to_a_new_decision(self):
        command, rival = Command("withdraw", 25), (8, Event("withdrew", 25))
        what = "balance 30, and another writer withdraws 25 first"
        check_handle(what, Stream(rivals=[rival]), 9, command, "raises InsufficientFunds", [rival])
        what += " for the same command"
        check_handle(what, Stream(rivals=[rival]), 8, command, Account("active", 5), [rival])

    def test_gives_up_after_the_third_conflict(self):
        rivals = [(n, Event("deposited", 1)) for n in (4, 5, 6)]
        command, new = Command("withdraw", 2), [*rivals[:2], (9, Event("withdrew", 2))]
        stream = Stream(rivals=rivals[:2])
        check_handle("two conflicts", stream, 9, command, Account("active", 30), new, 3)
        stream = Stream(rivals=rivals)
        check_handle("three conflicts", stream, 9, command, "raises Conflict", rivals, 3)

    def test_other_errors_are_not_retried(self):
        for fault in ("load", "append"):
            stream, command = Stream(fault=fault), Command("deposit", 1)
            check_handle(f"{fault} fails", stream, 9, command, "raises ConnectionError", [])
            expect(f"the calls to {fault} when it fails", stream.calls.count(fault), 1)

    def test_handle_agrees_with_decide_and_apply_on_random_commands(self):
        ids = [0, 1, 10, 11, 100, *LARGE_IDS, 2**53]
        kinds = ["deposit", "withdraw", "transfer_in", "transfer_out"] * 2
        commands = [(kind, [10, 1_000], ids) for kind in kinds]
        commands += [(kind, [0], ids) for kind in ("open", "freeze", "close")]
        for rng, size in cases(25, 14):
            stream, account = Stream(HISTORY[:1]), Account("active")
            for kind, amount, command_id in random_calls(rng, size, *commands):
                command, is_retry = Command(kind, amount), command_id in dict(stream.records)
                result, new = [] if is_retry else outcome(decide, account, command), []
                if not isinstance(result, str):
                    new = [(command_id, event) for event in result]
                    result = account = reduce(apply, result, account)
                check_handle(f"after {stream.records}", stream, command_id, command, result, new)


def outcome(function, *args):
    try:
        return function(*fresh(args))
    except ERRORS as error:
        return f"raises {type(error).__name__}"


def check(function, *args, expected):
    call = f"{function.__name__}({', '.join(map(show, args))})"
    expect(call, outcome(function, *args), expected)


class Stream:
    """Before each append, the next rival gets in. `fault` names a step that fails."""

    def __init__(self, history=HISTORY, rivals=(), fault=None):
        self.records, self.rivals, self.fault = list(history), list(rivals), fault
        self.calls = []

    def step(self, name):
        self.calls.append(name)
        if len(self.calls) > 50:
            raise Rejected("handle keeps calling the stream and never gives up")
        if name == self.fault:
            raise ConnectionError

    def load(self):
        self.step("load")
        return fresh(self.records)

    def append(self, expected_version, command_id, events):
        self.step("append")
        self.records += self.rivals[:1]
        del self.rivals[:1]
        if expected_version != len(self.records):
            raise Conflict
        self.records += [(command_id, event) for event in events]


def check_handle(what, stream, command_id, command, result, appended, attempts=None):
    what, before = f"{what}: handle(stream, {command_id}, {command})", stream.records[:]
    expect(what, outcome(handle, stream, command_id, command), result)
    expect(f"{what}\nthe new records", stream.records[len(before) :], appended)
    if attempts is not None:
        expect(f"{what}\nthe calls to append", stream.calls.count("append"), attempts)
    if attempts and isinstance(result, Account):
        expect(f"{what}\nthe last call to the stream", stream.calls[-1], "append")
