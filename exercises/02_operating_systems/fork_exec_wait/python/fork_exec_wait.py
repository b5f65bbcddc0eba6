"""Spawn a child process with fork, exec and wait

A service starts a converter for each upload. It needs to know whether the converter started and how
it terminated. Implement the core of `subprocess.Popen` with `os.fork`, `os.execve` and
`os.waitpid`. Windows has no `fork`, so only step 1 is tested there.

1. `spawn` runs the program at the path `argv[0]` with exactly the given arguments, environment and
   working directory. The parent's own environment and directory don't change.
2. It returns the child's PID as soon as exec has succeeded.
3. Python ignores SIGPIPE. Restore its default action, but only in the child.
4. If `chdir` or `execve` fails in the child, `spawn` raises `SpawnError` in the parent. A
   `ValueError`, which a NUL character causes, counts as the error number `errno.EINVAL`.
5. The child never leaves `spawn`, whether by returning or by raising an exception.
6. A failed `spawn` leaves no zombie.
7. `spawn` closes every file descriptor that it opens, even if `fork` raises `OSError`. Let that
   error propagate.
8. `wait` reaps only the child with the given PID, and lets errors from `waitpid` propagate.

Example: spawning `["/no/such"]` raises `SpawnError("execve", errno.ENOENT)`, whereas `["/bin/sh",
"-c", "exit 127"]` starts successfully, and `wait` returns `Exited(127)`.

Before you start: a program can exit with any code, and an exception in the child never reaches the
parent. How does the parent find out that exec failed?

How it's tested: the tests start real processes, and kill any that are left over.
"""

from __future__ import annotations

import os  # noqa: F401
from dataclasses import dataclass


@dataclass(frozen=True)
class Exited:
    code: int


@dataclass(frozen=True)
class Killed:
    signal: int


class SpawnError(Exception):
    """The program didn't start. `call` is "chdir" or "execve"."""

    def __init__(self, call: str, errno: int) -> None:
        super().__init__(call, errno)
        self.call, self.errno = call, errno


def outcome(status: int) -> Exited | Killed:
    """Decodes the wait status of a terminated child.

    The lowest 7 bits are the signal that killed it, and bit 7 is set if it dumped core (saved its
    memory to a file). If the signal is 0, bits 8 to 15 are the exit code.
    """
    raise NotImplementedError("step 1: tell an exit code from a signal")


def spawn(argv: list[str], env: dict[str, str], cwd: str) -> int:
    raise NotImplementedError("step 2: fork, exec in the child, and report failures to the parent")


def wait(pid: int) -> Exited | Killed:
    raise NotImplementedError("step 3: reap the child and decode its status")
