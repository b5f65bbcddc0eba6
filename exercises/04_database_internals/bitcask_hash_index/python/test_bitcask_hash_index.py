from itertools import product

from bitcask_hash_index import Bitcask
from bitcask_log import LogFile, encode

from practice import TestCase, Valid, cases, expect, random_calls, show

KEYS = [b"a", b"ab", b"A", b"", b"\xff\x00\n"]


class Tests(TestCase):
    def test_a_new_store_is_empty(self):
        Scenario()

    def test_puts_are_durable_and_the_latest_wins(self):
        Scenario().put(b"a", b"1").put(b"a", b"2").put(b"ab", b"333").put(b"a", b"2")

    def test_only_an_existing_key_gets_a_tombstone(self):
        Scenario().put(b"a", b"1").delete(b"b").delete(b"a").delete(b"a").put(b"a", b"2")

    def test_a_restart_recovers_puts_and_deletes(self):
        run = Scenario().put(b"a", b"1").put(b"ab", b"22").put(b"a", b"3").restart()
        run.delete(b"ab").restart().delete(b"ab").put(b"ab", b"4").restart()

    def test_an_empty_value_is_not_a_tombstone(self):
        Scenario().put(b"a", b"").put(b"", b"").restart().delete(b"a").delete(b"").restart()

    def test_a_large_log_is_recovered_in_full(self):
        Scenario().put(b"a", b"x" * 1_100_000).put(b"ab", b"1").restart()

    def test_a_torn_record_is_truncated(self):
        # The last value contains a record, which recovery must not mistake for one of its own.
        for value in b"42", None, encode(b"A", b"9") + b"!":
            record = encode(b"a", value)
            for size in range(len(record)):
                for torn in record[:size], record[:size].ljust(len(record), b"\0"):
                    Scenario().put(b"a", b"1").restart(torn).put(b"ab", b"2").restart()
                    Scenario().restart(torn).put(b"ab", b"2").restart()

    def test_a_failed_write_raises_and_is_not_visible(self):
        calls = [("put", b"a", b"22"), ("put", b"ab", b"22"), ("delete", b"a")]
        for failing, (method, *args) in product(["write", "flush", "fsync"], calls):
            run = Scenario().put(b"a", b"1")
            run.log.failing = failing
            run.what += f", {failing} fails in a {method} of {args[0]}"
            with self.assertRaises(OSError, msg=run.what):
                getattr(run.store, method)(*args)
            run.check_gets().restart().put(b"ab", b"3")

    def test_errors_in_get_and_recovery_propagate(self):
        run = Scenario().put(b"a", b"1")
        run.log.failing = "read_at"
        with self.assertRaises(OSError, msg="read_at fails in get"):
            run.store.get(b"a")
        run.check_gets()
        for failing in "read_at", "truncate":
            log = LogFile(run.records + b"torn")
            log.failing = failing
            with self.assertRaises(OSError, msg=f"{failing} fails during recovery"):
                Bitcask(log)
            run.open(log.page_cache)

    def test_random_operations_match_a_dict(self):
        put = "put", KEYS, [b"", b"1", b"22", b"\x00\xfe\n"]
        for rng, size in cases(100, 30):
            run = Scenario()
            for method, *args in random_calls(
                rng, size, put, put, ("delete", KEYS), ("restart", [b"", b"torn"])
            ):
                getattr(run, method)(*args)


class Scenario:
    """Checks the file and every key after each operation."""

    def __init__(self):
        self.values, self.records, self.what = {}, b"", "an empty log"
        self.open(b"")

    def expect(self, what, actual, expected):
        expect(f"{self.what}\n{what}", actual, expected)

    def calls(self, method):
        return [length for name, length in self.log.calls if name == method]

    def open(self, contents):
        self.log = LogFile(contents)
        self.store = Bitcask(self.log)
        self.expect("the log's size after recovery", self.log.size(), len(self.records))
        self.expect("bytes written during recovery", sum(self.calls("write")), 0)
        return self.check_gets()

    def check_gets(self):
        for key in KEYS:
            self.log.calls.clear()
            value = self.values.get(key)
            self.expect(f"get({key})", self.store.get(key), value)
            reads, limit = self.calls("read_at"), len(encode(key, value))
            if value != b"" or reads:  # An empty value needs no read.
                one = Valid(
                    f"one read of at most {limit} bytes",
                    lambda it, limit=limit: len(it) == 1 and it[0] <= limit,
                )
                self.expect(f"the reads of get({key})", reads, [] if value is None else one)
        self.log.calls.clear()
        return self

    def appended(self, record):
        durable = self.log.disk[len(self.records) :] if record else b""
        self.expect("the new bytes that would survive a power failure", durable, record)
        self.expect("bytes written", sum(self.calls("write")), len(record))
        self.expect("calls to fsync", len(self.calls("fsync")), 1 if record else 0)
        self.records += record
        return self.check_gets()

    def put(self, key, value):
        self.what += f", put({key}, {show(value)})"
        self.store.put(key, value)
        self.values[key] = value
        return self.appended(encode(key, value))

    def delete(self, key):
        self.what += f", delete({key})"
        existed = self.values.pop(key, None) is not None
        self.expect("the result", self.store.delete(key), existed)
        return self.appended(encode(key, None) if existed else b"")

    def restart(self, torn=b""):
        self.what += f", restart with a torn record of {len(torn)} bytes" if torn else ", restart"
        return self.open(self.log.disk + torn)
