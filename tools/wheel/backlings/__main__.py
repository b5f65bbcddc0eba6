"""Starts the backlings executable that was installed with this package."""

import os
import signal
import subprocess
import sys
from importlib import metadata
from pathlib import Path

NAME = "backlings.exe" if sys.platform == "win32" else "backlings"
# The exit code with which backlings reports a problem with the environment.
ENVIRONMENT_ERROR = 3


def find_program() -> Path:
    # `pip install --target` moves the programs here after it has recorded their paths.
    candidates = [Path(__file__).parent.with_name("bin") / NAME]
    candidates += [Path(it.locate()) for it in metadata.files("backlings") or [] if it.name == NAME]
    for path in candidates:
        if path.is_file():
            return path.resolve()
    raise FileNotFoundError("it is no longer where it was installed")


def main() -> None:
    os.environ["BACKLINGS_LAUNCHING_PYTHON"] = sys.executable
    try:
        command = [str(find_program()), *sys.argv[1:]]
        if sys.platform == "win32":
            # Both processes get Ctrl-C, and backlings decides what it means.
            signal.signal(signal.SIGINT, lambda *_: None)
            sys.exit(subprocess.call(command))
        else:
            # Python ignores these signals, and every descendant would inherit that.
            signal.signal(signal.SIGPIPE, signal.SIG_DFL)
            signal.signal(signal.SIGXFSZ, signal.SIG_DFL)
            os.execv(command[0], command)
    except (OSError, metadata.PackageNotFoundError) as error:
        print(f"error: cannot start the {NAME} executable: {error}", file=sys.stderr)
        print("Reinstall the backlings package.", file=sys.stderr)
        sys.exit(ENVIRONMENT_ERROR)


if __name__ == "__main__":
    main()
