import errno
import mmap
import os
import signal
import unittest
from contextlib import suppress
from unittest.mock import patch

import fork_exec_wait
from fork_exec_wait import Exited, Killed, SpawnError, outcome, spawn, wait

from practice import mismatch

BLOCKED = "a call blocked for 5 s: is a write end of a pipe open, or does spawn wait for the exit?"
FAILURES = [
    (["/no/such"], "/", "execve", errno.ENOENT),
    (["sh", "-c", ":"], "/", "execve", errno.ENOENT),
    (["/dev/null"], "/", "execve", errno.EACCES),
    (["/bin/sh", "-c", ":"], "/no/such", "chdir", errno.ENOENT),
    (["/bin/sh", "-c", ":"], "/dev/null", "chdir", errno.ENOTDIR),
    (["/bin/sh", "-c", "\0"], "/", "execve", errno.EINVAL),
    (["/bin/sh", "-c", ":"], "/\0", "chdir", errno.EINVAL),
]


def expect(what, actual, expected):
    if actual != expected:
        raise AssertionError(mismatch(what, repr(expected), repr(actual)))


def open_descriptors():
    return sum(map(os.path.exists, range(256)))


def reap(pid):
    """Gets rid of a child, and returns whether it was still there."""
    with suppress(ChildProcessError):
        if os.waitpid(pid, os.WNOHANG)[0] == 0:
            os.kill(pid, signal.SIGKILL)
            os.waitpid(pid, 0)
        return True
    return False


class Decoding(unittest.TestCase):
    def test_decodes_an_exit_code_or_a_signal(self):
        for code in range(256):
            expect(f"outcome({code * 256})", outcome(code * 256), Exited(code))
        for status in [*range(1, 65), *range(129, 193)]:
            expect(f"outcome({status})", outcome(status), Killed(status % 128))


# The usual base class runs each test on a second thread, and forking is only safe with one.
@unittest.skipUnless(hasattr(os, "fork"), "fork needs Unix")
class Processes(unittest.TestCase):
    has_blocked = False

    def setUp(self):
        self.children, self.can_fork, self.real_fork = [], True, os.fork
        self.escaped = mmap.mmap(-1, 1)  # Children share this byte.
        self.addCleanup(os.chdir, os.getcwd())
        self.addCleanup(signal.signal, signal.SIGPIPE, signal.getsignal(signal.SIGPIPE))
        self.addCleanup(signal.signal, signal.SIGALRM, signal.signal(signal.SIGALRM, self.time_out))
        for module in (os, fork_exec_wait):
            patcher = patch.object(module, "fork", self.fork, create=True)
            patcher.start()
            self.addCleanup(patcher.stop)

    def tearDown(self):
        signal.alarm(0)
        for pid in self.children:
            reap(pid)

    def time_out(self, *args):
        Processes.has_blocked = True
        self.fail(BLOCKED)

    def fork(self):
        if not self.can_fork:
            raise OSError(errno.EAGAIN, "too many processes")
        self.children.append(self.real_fork())
        return self.children[-1]

    def start(self, argv, env=(), cwd="/"):
        if self.has_blocked:
            self.fail(BLOCKED)
        parent = os.getpid()
        signal.alarm(5)
        try:
            pid = spawn(argv, dict(env), cwd)
        finally:
            if os.getpid() != parent:
                self.escaped[0] = 1
                os._exit(1)
            if self.escaped[0]:
                self.fail(f"spawn({argv}): the child left spawn and ran the caller's code")
        expect("spawn returns the PID from os.fork", self.children[-1:] == [pid], True)
        return pid

    def shell(self, script, *args, **options):
        return wait(self.start(["/bin/sh", "-c", script, "sh", *args], **options))

    def failure(self, argv, cwd):
        try:
            self.start(argv, cwd=cwd)
        except SpawnError as error:
            return error.call, error.errno
        return "no error"

    def test_reports_how_the_program_ended(self):
        for code in (0, 1, 126, 127, 255):
            expect(f"sh -c 'exit {code}'", self.shell(f"exit {code}"), Exited(code))
        expect("sh -c 'kill -9 $$'", self.shell("kill -9 $$"), Killed(9))

    def test_passes_the_arguments_environment_and_directory(self):
        with patch.dict(os.environ, PARENT_ONLY="1"):
            before = os.getcwd(), dict(os.environ)
            for env in ({"MODE": "a=b c"}, {}):
                mode = env.get("MODE", "")
                for check in (
                    '"$#:$1:$2" = "2::a *"',
                    f'"$MODE" = "{mode}"',
                    '-z "$PARENT_ONLY"',
                    ". -ef /dev",
                ):
                    result = self.shell(f"test {check}", "", "a *", env=env, cwd="/dev")
                    expect(
                        f"test {check}, with arguments '' and 'a *' and {env=}, in /dev",
                        result,
                        Exited(0),
                    )
            expect(
                "the parent's directory or environment changed",
                (os.getcwd(), dict(os.environ)) != before,
                False,
            )

    def test_spawn_returns_while_the_program_is_running(self):
        pid = self.start(["/bin/sleep", "30"])
        os.kill(pid, signal.SIGKILL)
        expect("sleep 30, killed after spawn returned", wait(pid), Killed(9))

    def test_sigpipe_kills_the_child_but_not_the_parent(self):
        signal.signal(signal.SIGPIPE, signal.SIG_IGN)
        expect("sh -c 'kill -PIPE $$'", self.shell("kill -PIPE $$"), Killed(13))
        expect(
            "the parent still ignores SIGPIPE",
            signal.getsignal(signal.SIGPIPE) == signal.SIG_IGN,
            True,
        )

    def test_reports_which_call_failed(self):
        for argv, cwd, call, number in FAILURES:
            expect(f"the SpawnError for {argv} in {cwd!r}", self.failure(argv, cwd), (call, number))

    def test_a_failed_spawn_reaps_its_own_child(self):
        other = self.start(["/bin/sh", "-c", "exit 3"])
        for argv, cwd, call, number in FAILURES:
            expect(
                f"the SpawnError for {argv} in {cwd!r}",
                self.failure(argv, cwd),
                (call, number),
            )
            expect(
                f"{argv} in {cwd!r} leaves a zombie",
                any(map(reap, self.children[1:])),
                False,
            )
        expect("an earlier child that ran 'exit 3'", wait(other), Exited(3))

    def test_leaks_no_file_descriptors(self):
        before = open_descriptors()
        self.shell(":")
        expect("descriptors leaked by a successful spawn", open_descriptors() - before, 0)
        self.failure(["/no/such"], "/")
        expect("descriptors leaked when exec fails", open_descriptors() - before, 0)
        self.can_fork = False
        self.assertRaises(OSError, self.shell, ":")
        expect("descriptors leaked when fork fails", open_descriptors() - before, 0)

    def test_wait_reaps_only_the_requested_child(self):
        pids = [self.start(["/bin/sh", "-c", f"exit {code}"]) for code in range(5)]
        matches = all(wait(pids[code]) == Exited(code) for code in (4, 1, 3, 0, 2))
        expect("waiting for five children out of order returns each one's exit code", matches, True)
        self.assertRaises(ChildProcessError, wait, pids[0])
