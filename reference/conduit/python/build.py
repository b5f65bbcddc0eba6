"""Installs the dependencies into .venv if they have changed, and checks the syntax.

You don't need to read or edit this file. It automates these commands:

    python3 -m venv .venv
    .venv/bin/python -m pip install -r requirements.txt -r requirements-dev.txt
"""

import hashlib
import os
import re
import subprocess
import sys
from pathlib import Path
from typing import NoReturn

MINIMUM_PYTHON = (3, 11)
PROJECT = Path(__file__).resolve().parent
REQUIREMENTS = ["requirements.txt", "requirements-dev.txt"]
VENV = PROJECT / ".venv"
PYTHON = str(VENV / "bin" / "python")
# Exists during an install, because pip doesn't notice a half-written package later.
INCOMPLETE = VENV / "incomplete"


def main() -> None:
    os.chdir(PROJECT)
    packages = find_packages()
    if packages is None or INCOMPLETE.exists():
        create_venv()
        packages = find_packages()
    if packages is None:
        sys.exit(f"{PYTHON} doesn't run. Delete .venv, then try again.")
    relocate_scripts(packages / "build-location.txt")
    install_requirements(packages / "build-requirements.txt")
    check_syntax()


def run(*command: str) -> "subprocess.CompletedProcess[str]":
    return subprocess.run(
        command,
        check=False,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        errors="replace",
    )


def unavailable(problem: str, remedy: str) -> NoReturn:
    """Exits with the status that says that the machine lacks something."""
    print(problem, remedy, sep="\n", file=sys.stderr)
    sys.exit(os.EX_UNAVAILABLE)


def find_packages() -> "Path | None":
    """Returns the site-packages directory of .venv, or None if .venv isn't usable."""
    script = (
        f"import sys, sysconfig; assert sys.version_info >= {MINIMUM_PYTHON};"
        "assert sys.prefix != sys.base_prefix; print(sysconfig.get_path('purelib'))"
    )
    try:
        result = run(PYTHON, "-I", "-c", script)
    except OSError:
        return None
    if result.returncode != 0:
        return None
    packages = Path(result.stdout.splitlines()[-1])
    return packages if packages.is_dir() else None


def create_venv() -> None:
    # Keep the Python that .venv was created with, which may be newer than this one.
    if find_packages():
        python = os.path.realpath(PYTHON)
    elif sys.version_info >= MINIMUM_PYTHON:
        python = os.path.realpath(sys.executable)
    else:
        unavailable(
            f"this project needs Python 3.11 or later, not {sys.version.split()[0]}",
            "install a newer one, and use it once, as in `python3.13 build.py`",
        )
    result = run(python, "-m", "venv", "--clear", "--without-pip", str(VENV))
    require_venv_module(result)


def require_venv_module(result: "subprocess.CompletedProcess[str]") -> None:
    if result.returncode != 0:
        print(result.stdout, file=sys.stderr)
        unavailable(
            "Python can't create a virtual environment",
            "on Debian or Ubuntu, run `sudo apt install python3-venv`, then try again",
        )


def relocate_scripts(stamp: Path) -> None:
    """After a move or a copy, `pip` and `activate` still refer to the old .venv."""
    old = stamp.read_bytes() if stamp.exists() else b""
    if old == bytes(VENV):
        return
    for script in (VENV / "bin").iterdir():
        if old and script.is_file() and not script.is_symlink():
            text = script.read_bytes()
            if old in text and b"\0" not in text:
                script.write_bytes(text.replace(old, bytes(VENV)))
    stamp.write_bytes(bytes(VENV))


def install_requirements(stamp: Path) -> None:
    files = [Path(name) for name in REQUIREMENTS if Path(name).exists()]
    digest = hashlib.sha256(b"".join(file.read_bytes() for file in files)).hexdigest()
    if stamp.exists() and stamp.read_text() == digest:
        return

    print("Installing the dependencies into .venv", flush=True)
    INCOMPLETE.touch()
    stamp.write_text("")
    if not (stamp.parent / "pip").exists():
        require_venv_module(run(PYTHON, "-I", "-m", "ensurepip", "--default-pip"))
    options = ["--quiet", "--no-input", "--disable-pip-version-check", "--retries=2"]
    options += [f"--requirement={file}" for file in files]
    result = run(PYTHON, "-I", "-m", "pip", "install", *options)
    # A signal or a full disk can stop pip in the middle of a package.
    if result.returncode >= 0 and "OSError" not in result.stdout:
        INCOMPLETE.unlink()

    if result.returncode == 0:
        stamp.write_text(digest)
    elif re.search(r"Retrying|Connection|timed out", result.stdout):
        print(result.stdout, file=sys.stderr)
        unavailable(
            "the project's dependencies could not be downloaded",
            "check your network connection, then try again",
        )
    else:
        sys.exit(f"{result.stdout}\nCheck the names and versions in requirements*.txt.")


def check_syntax() -> None:
    sources = []
    for directory, children, files in os.walk("."):
        children[:] = [name for name in children if is_source(Path(directory, name))]
        paths = [Path(directory, name) for name in files if name.endswith(".py")]
        sources += [str(path) for path in paths if is_source(path)]
    result = run(PYTHON, "-I", "-m", "compileall", "-q", "-f", "--", *sources)
    if result.returncode != 0:
        sys.exit(result.stdout.strip())


def is_source(path: Path) -> bool:
    return not path.name.startswith(".") and not (path / "pyvenv.cfg").exists()


if __name__ == "__main__":
    main()
