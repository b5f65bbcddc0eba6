from __future__ import annotations

import errno
import os
import signal
from dataclasses import dataclass
from typing import NoReturn

SIGNAL_MASK = 0x7F
EXIT_CODE_SHIFT = 8
EXEC_FAILED = 127  # The exit code that shells use for a command that can't be found.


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
    signal_number = status & SIGNAL_MASK
    if signal_number != 0:
        return Killed(signal_number)
    return Exited(status >> EXIT_CODE_SHIFT)


def spawn(argv: list[str], env: dict[str, str], cwd: str) -> int:
    read_end, write_end = os.pipe()  # Both are close-on-exec.
    with open(read_end, "rb") as pipe:
        try:
            pid = os.fork()
            if pid == 0:
                run_child(argv, env, cwd, write_end)
        finally:
            # The read below sees EOF only after every copy of the write end is closed.
            os.close(write_end)

        # A successful exec closes the child's copy, so an empty report means success.
        report = pipe.read()
    if not report:
        return pid

    # The caller never learns this PID, so reap the child here, or it would stay a zombie.
    os.waitpid(pid, 0)
    call, error_number = report.decode().split()
    raise SpawnError(call, int(error_number))


def run_child(argv: list[str], env: dict[str, str], cwd: str, pipe: int) -> NoReturn:
    call = "chdir"
    try:
        os.chdir(cwd)
        call = "execve"
        # An ignored signal stays ignored across exec, and Python ignores SIGPIPE.
        signal.signal(signal.SIGPIPE, signal.SIG_DFL)
        os.execve(argv[0], argv, env)
    except (OSError, ValueError) as error:
        error_number = error.errno if isinstance(error, OSError) else errno.EINVAL
        os.write(pipe, f"{call} {error_number}".encode())
    finally:
        # `sys.exit` would raise an exception and run the parent's cleanup code in the child.
        os._exit(EXEC_FAILED)


def wait(pid: int) -> Exited | Killed:
    _, status = os.waitpid(pid, 0)
    return outcome(status)
