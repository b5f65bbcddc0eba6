"""Installs the dependencies into .venv if they have changed, and checks the syntax.

You don't need to read or edit this file. It automates these commands:

    python3 -m venv .venv
    .venv/bin/python -m pip install -r requirements.txt
"""

import codecs
import hashlib
import os
import re
import shutil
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
# The start of a script in .venv/bin. pip uses the longer form if the path has a space.
SHEBANG = re.compile(rb"#!(.*/bin/python.*|/bin/sh\n'''exec' .*\n' ''')\n")
RELATIVE_SHEBANG = b"""#!/bin/sh
'''exec' "$(dirname -- "$0")/python" "$0" "$@"
' '''
"""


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
    python = os.path.realpath(PYTHON if find_packages() else find_python())
    result = run(python, "-m", "venv", "--clear", "--without-pip", str(VENV))
    require_venv_module(result)


def find_python() -> str:
    """Returns this Python or, if it is too old, a newer one such as python3.13."""
    if sys.version_info >= MINIMUM_PYTHON:
        return sys.executable
    for minor in range(MINIMUM_PYTHON[1], 30):
        if shutil.which(f"python3.{minor}"):
            # A version manager's shim may fail, or start a program somewhere else.
            result = run(f"python3.{minor}", "-c", "import sys; print(sys.executable)")
            if result.returncode == 0:
                return result.stdout.splitlines()[-1]
    unavailable(
        f"this project needs Python 3.11 or later, not {sys.version.split()[0]}",
        "install a newer one, and use it once, as in `python3.13 build.py`",
    )


def require_venv_module(result: "subprocess.CompletedProcess[str]") -> None:
    if result.returncode != 0:
        print(result.stdout, file=sys.stderr)
        unavailable(
            "Python can't create a virtual environment",
            "on Debian or Ubuntu, run `sudo apt install python3-venv`, then try again",
        )


def relocate_scripts(stamp: Path) -> None:
    """After a move or a copy, `pip` and `activate` still refer to the old .venv."""
    if stamp.exists() and stamp.read_bytes() != bytes(VENV):
        # Without --clear, this only writes the activation scripts and settings again.
        run(os.path.realpath(PYTHON), "-m", "venv", "--without-pip", str(VENV))
    for script in (VENV / "bin").iterdir():
        if script.is_file() and not script.is_symlink():
            with script.open("rb") as file:
                old = SHEBANG.match(file.read(4096))
            if old and old[0] != RELATIVE_SHEBANG and not is_current(old[0]):
                script.write_bytes(RELATIVE_SHEBANG + script.read_bytes()[old.end() :])
    stamp.write_bytes(bytes(VENV))


def is_current(shebang: bytes) -> bool:
    return shebang.startswith(b"#!" + os.fsencode(PYTHON)) and b" " not in shebang


def install_requirements(stamp: Path) -> None:
    """The stamp has a digest of the last install, and the names that it asked for."""
    packages = stamp.parent
    files = [Path(name) for name in REQUIREMENTS if Path(name).exists()]
    texts = read_requirements(files)
    previous = stamp.read_text().split() if stamp.exists() else []
    if previous[:1] == [digest(texts, packages)]:
        return

    print("Installing the dependencies into .venv", flush=True)
    stamp.write_text("\n".join(["unfinished", *previous[1:]]))
    if not (packages / "pip").exists():
        INCOMPLETE.touch()
        require_venv_module(run(PYTHON, "-I", "-m", "ensurepip", "--default-pip"))
    # These options override any pip settings that would install outside of .venv.
    place = ["--no-user", "--target=", "--root=/", f"--prefix={VENV}"]
    pip("install", *place, *[f"--requirement={file}" for file in files])

    # Otherwise, code that imports a removed library would only work on this machine.
    names = package_names(r"^\s*(\w[\w.-]*)", "\n".join(texts.values()))
    unused = find_unused(set(previous[1:]) - names - {"pip"}, packages)
    if unused:
        pip("uninstall", "--yes", *unused)
    stamp.write_text("\n".join([digest(texts, packages), *sorted(names)]))


def read_requirements(files: "list[Path]") -> "dict[Path, str]":
    """Reads the files, along with those that they include with -r or -c."""
    texts = {}
    pending = list(files)
    while pending:
        file = Path(os.path.relpath(pending.pop()))
        if file in texts or not file.is_file():
            continue
        data = file.read_bytes()
        is_utf16 = data.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE))
        texts[file] = data.decode("utf-16" if is_utf16 else "utf-8-sig", "replace")
        include = r"^\s*(?:-[rc]|--requirement|--constraint)[ \t=]*(.+?)\s*(?:\s#.*)?$"
        for name in re.findall(include, texts[file], re.MULTILINE):
            pending.append(file.parent / name.strip("\"'"))
    return texts


def digest(texts: "dict[Path, str]", packages: Path) -> str:
    """Changes with the requirements, and if a package is changed by hand."""
    installed = sorted(path.name for path in packages.glob("*.dist-info"))
    # A line such as `-e .` gets its requirements from a project's pyproject.toml.
    local = re.findall(r"(?m)^(?:-e\s*)?(\.[^\s\[]*)", "\n".join(texts.values()))
    manifests = [Path(directory, "pyproject.toml") for directory in local]
    contents = [path.read_bytes() for path in manifests if path.is_file()]
    return hashlib.sha256(repr((texts, contents, installed)).encode()).hexdigest()


def package_names(pattern: str, text: str) -> "set[str]":
    names = re.findall(pattern, text, re.MULTILINE)
    return {re.sub(r"[-_.]+", "-", name).lower() for name in names}


def find_unused(removed: "set[str]", packages: Path) -> "set[str]":
    """Returns the installed packages among `removed` that nothing else depends on."""
    requires = {}
    for path in packages.glob("*.dist-info/METADATA"):
        text = path.read_text(encoding="utf-8", errors="replace")
        for name in package_names(r"^Name: (\S+)", text):
            requires[name] = package_names(r"^Requires-Dist: ([\w.-]+)", text)
    unused = removed & requires.keys()
    while True:
        needed = {it for name in requires.keys() - unused for it in requires[name]}
        if not unused & needed:
            return unused
        unused -= needed


def pip(*arguments: str) -> None:
    INCOMPLETE.touch()
    options = ["--quiet", "--no-input", "--disable-pip-version-check", "--retries=2"]
    result = run(PYTHON, "-I", "-m", "pip", *arguments, *options)
    # A signal or a full disk can stop pip in the middle of a package.
    if result.returncode >= 0 and "OSError" not in result.stdout:
        INCOMPLETE.unlink()

    if result.returncode == 0:
        return
    if re.search(r"Retrying|Connection|timed out", result.stdout):
        print(result.stdout, file=sys.stderr)
        unavailable(
            "the project's dependencies could not be downloaded",
            "check your network connection, then try again",
        )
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
