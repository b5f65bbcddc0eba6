"""Tests a wheel's metadata and each way to start it, with neither Rust nor Python on the PATH.

Unlike check.py, this needs no cargo build or servers, so the release workflow runs it on every
wheel that it uploads.
"""

import argparse
import email
import json
import os
import re
import shutil
import sys
import tempfile
import venv
import zipfile
from pathlib import Path

from check import ROOT, Backlings, bare_environment, run

INSTALLERS = ("pipx==1.21.8", "uv==0.13.15")
WINDOWS = sys.platform == "win32"
EXE = ".exe" if WINDOWS else ""
HIDDEN = ("rustc", "cargo", "python", "python3", "py", "backlings")
INIT = ("init", "--language=python", "--roadmap=junior", "--no-git")


def require(condition: object, problem: str) -> None:
    if not condition:
        sys.exit(problem)


def expect(part: str, output: str) -> None:
    require(part in output, f"Expected `{part}` in:\n{output}")


def check_metadata(wheel: Path) -> None:
    with zipfile.ZipFile(wheel) as archive:
        [text] = (archive.read(it).decode() for it in archive.namelist() if "/METADATA" in it)
        [sbom] = (archive.read(it).decode() for it in archive.namelist() if "/sboms/" in it)
    metadata = email.message_from_string(text)
    for field in ("Summary", "Requires-Python", "License-Expression", "License-File"):
        require(field in metadata, f"The metadata has no {field}.")
    require("License" not in metadata, "The metadata has the deprecated License field.")
    links = re.findall(r"\]\((?!https://|#)(.*?)\)", text)
    require(not links, f"These links would be broken on PyPI: {links}")
    names = {it["name"] for it in json.loads(sbom)["components"]}
    require({"clap", "rusqlite"} <= names, "The SBOM doesn't have the crates of both programs.")
    require(ROOT.as_posix() not in sbom, "The SBOM contains the path of the checkout.")


def environment(root: Path) -> dict[str, str]:
    if WINDOWS:
        paths = os.get_exec_path()
        kept = (it for it in paths if not any(shutil.which(name, path=it) for name in HIDDEN))
        return dict(os.environ, PATH=os.pathsep.join(kept))
    env = bare_environment(root)
    for link in list(Path(env["PATH"]).glob("py*")):
        link.unlink()
    return env


def solve_exercises(backlings: Backlings) -> None:
    """Takes a Python problem, a SQL exercise and two stages from a failure to a pass."""
    for name, file in (("two_sum", "python/two_sum.py"), ("select_join", "queries.sql")):
        backlings.run("run", name, code=1)
        [solution] = ROOT.glob(f"solutions/*/{name}/{file}")
        [answer] = backlings.workspace.glob(f"exercises/*/{name}/{file}")
        shutil.copy(solution, answer)
        backlings.run("run", name)
    # Projects don't run on Windows.
    for stage in () if WINDOWS else ("chat_echo", "conduit_health"):
        backlings.run("run", stage, code=1)
        backlings.run("solution", stage, "--spoil", "--take")
        backlings.run("run", stage)


def check_installers(wheel: Path, root: Path, backlings: Backlings) -> None:
    """Checks that backlings finds its tests and its Python through an installer's link."""
    commands = {"pipx": ("install", "--backend=pip"), "uv": ("tool", "install", "--offline")}
    for installer, args in commands.items():
        links = str(root / f"{installer}-bin")
        env = backlings.env | {"PIPX_BIN_DIR": links, "UV_TOOL_BIN_DIR": links}
        run(backlings.program.with_stem(installer), *args, wheel, env=env, cwd=root)
        installed = Backlings(Path(links, f"backlings{EXE}"), backlings.env, backlings.workspace)
        installed.run("run", "select_join")
        # On Windows, installers copy the programs out of their environment.
        if not WINDOWS:
            installed.run("run", "two_sum")


def check_launchers(wheel: Path, root: Path, backlings: Backlings) -> None:
    """Checks that backlings suggests the command that started it."""
    launchers = {
        "-m backlings": ("python", "-m"),
        "uvx --from": ("uvx", "--offline", "--from", str(wheel)),
        "pipx run --spec": ("pipx", "run", "--backend=pip", "--spec", str(wheel)),
    }
    for suggestion, (name, *args) in launchers.items():
        command = (str(backlings.program.with_stem(name)), *args, "backlings")
        workspace = root / f"{name}-workspace"
        expect(suggestion, run(*command, *INIT, workspace, env=backlings.env, cwd=root))
        run(*command, "run", "select_join", env=backlings.env, cwd=workspace, code=1)


def check_missing_tests(backlings: Backlings) -> None:
    backlings.run("doctor")
    backlings.program.with_stem("backlings-tests").unlink()
    expect("backlings-tests", backlings.run("doctor", code=3))
    expect("backlings-tests", backlings.run("run", "select_join", code=3))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("wheel", type=Path)
    wheel = parser.parse_args().wheel.resolve()
    check_metadata(wheel)
    with tempfile.TemporaryDirectory(prefix="backlings-wheel-") as directory:
        root = Path(directory)
        env = environment(root) | {"UV_PYTHON": sys.executable, "UV_PYTHON_DOWNLOADS": "never"}
        env |= {name: str(root / name) for name in ("PIPX_HOME", "UV_CACHE_DIR", "UV_TOOL_DIR")}
        venv.create(root / "venv", with_pip=True, symlinks=not WINDOWS)
        program = root / "venv" / ("Scripts" if WINDOWS else "bin") / f"backlings{EXE}"
        run(program.with_stem("pip"), "install", wheel, *INSTALLERS, env=env)
        backlings = Backlings(program, env, root / "workspace")
        run(program, *INIT, backlings.workspace, env=env, cwd=root)
        solve_exercises(backlings)
        # This comes first, because uvx reuses a tool that is installed.
        check_launchers(wheel, root, backlings)
        check_installers(wheel, root, backlings)
        check_missing_tests(backlings)
    print(f"{wheel.name} works without Rust.")


if __name__ == "__main__":
    main()
