"""Uses the wheel as a Python developer does, with an empty home directory and no compiler.

A wrong answer must get the same verdict from the wheel as from a cargo build, which compiles the
tests in the same workspace. The solution must then pass. Run build.py and `cargo build` first, and
set BACKLINGS_SERVER_PATH as for the deep suite.
"""

import argparse
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import time
import venv
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[2]
# Conduit's deployment stage, its first stage with a server, and each other project's last.
STAGES = (
    *("conduit_deploy", "conduit_postgres"),
    *("chat_slow_clients", "httpd_limits", "respd_cluster", "raftkv_snapshots"),
    "orders_recovery",
    "gateway_discovery",
    "parcels_consumer",
)
TICKET = "ticket_incomplete_download"
INCIDENT = "incident_checkout_errors"
COMPILERS = re.compile(r"rust|cargo|clang|gcc|g\+\+|^(cc|c\+\+|c89|c99|ld)($|[-.])")
# The variables that say where packages and servers come from.
INHERITED = re.compile(r"PIP_|SSL_|BACKLINGS_SERVER_PATH|.*_(proxy|ca_bundle)$", re.IGNORECASE)

Json = dict[str, Any]


@dataclass(frozen=True)
class Backlings:
    """An installation, and the workspace that it runs in."""

    program: Path
    env: dict[str, str]
    workspace: Path

    def run(self, *args: str, code: int = 0) -> str:
        return run(self.program, *args, env=self.env, cwd=self.workspace, code=code)

    def json(self, *args: str, code: int = 0) -> Json:
        result: Json = json.loads(self.run(*args, "--format=json", code=code))
        return result


def run(*command: str | Path, env: dict[str, str], cwd: Path = ROOT, code: int = 0) -> str:
    done = subprocess.run(
        command,
        env=env,
        cwd=cwd,
        stdin=subprocess.DEVNULL,
        capture_output=True,
        encoding="utf-8",
        errors="replace",
        check=False,
    )
    if done.returncode != code:
        shown = " ".join(map(str, command))
        sys.exit(f"`{shown}` exited with {done.returncode}:\n{done.stdout}{done.stderr}")
    return done.stdout


def bare_environment(root: Path) -> dict[str, str]:
    """Returns an environment with the system's programs and Python, but without any compiler."""
    home, programs = root / "home", root / "bin"
    home.mkdir()
    programs.mkdir()
    (programs / "python3").symlink_to(Path(sys.executable).resolve())
    for program in (*Path("/usr/bin").iterdir(), *Path("/bin").iterdir()):
        link = programs / program.name
        if not COMPILERS.search(program.name) and not link.is_symlink():
            link.symlink_to(program)
    env = {name: value for name, value in os.environ.items() if INHERITED.match(name)}
    env |= {"HOME": str(home), "PATH": str(programs), "PIP_DISABLE_PIP_VERSION_CHECK": "1"}
    return env


def report(what: str, started: float) -> None:
    print(f"{time.monotonic() - started:6.1f} s  {what}", flush=True)


def install(wheel: Path, root: Path, env: dict[str, str]) -> Backlings:
    """Installs the wheel with pip, and times the first verdicts."""
    venv.create(root / "venv", with_pip=True)
    scripts = root / "venv/bin"
    backlings = Backlings(scripts / "backlings", env, root / "workspace")
    init = ("init", backlings.workspace, "--language=python", "--roadmap=junior", "--no-git")
    started = time.monotonic()
    run(scripts / "pip", "install", "--no-index", wheel, env=env)
    run(backlings.program, *init, env=env, cwd=root)
    backlings.run("run", "two_sum", code=1)
    report("from `pip install` to the first verdict on a Python problem", started)

    started = time.monotonic()
    verdict = backlings.json("run", "conduit_health", code=1)
    build_seconds = verdict["compile_ms"] / 1000
    report(f"the first verdict on stage 1, including {build_seconds:.1f} s for its build", started)
    return backlings


def choose_exercises(backlings: Backlings) -> list[Json]:
    until = datetime.now(UTC).date() + timedelta(weeks=4)
    plan = backlings.json("plan", "--company=amazon", f"--until={until}", "--hours=10")["plan"]
    tasks = (task for day in plan["days"] for task in day["tasks"])
    names = {it["name"] for it in tasks if it["command"] == f"backlings watch {it['name']}"}
    if not names:
        sys.exit("The plan has no exercises.")
    names |= {*STAGES, TICKET, INCIDENT}
    return [
        it
        for it in backlings.json("list", "--all")["exercises"]
        if it["name"] in names or (it["kind"] == "files" and not it.get("optional"))
    ]


def summarize(verdict: Json, kind: str) -> str:
    """Returns what must be the same in two runs. Other messages may have ports and times."""
    failures = sorted(verdict["failures"], key=lambda it: str(it["test"]))
    for failure in failures:
        # A lab's schema or key prefix is named after the process.
        failure["message"] = re.sub(r"\blab[_:]\d+[_:]\d+", "lab_N", failure["message"])
        if kind == "python":
            # A time limit can interrupt the code at any line.
            del failure["location"]
        elif failure["location"]:
            # If tests share the result of a lab's command, the line depends on which one ran it.
            failure["location"] = re.sub(r"(tests\.rs)[:\d]+$", r"\1", failure["location"])
        if kind != "files":
            failure["message"] = re.sub(r"\w*\d\w*", "N", failure["message"].partition("\n")[0])
            failure.pop("details", None)
    keys = ("verdict", "passed", "failed", "misconception")
    return json.dumps([{key: verdict[key] for key in keys}, failures], indent=2)


def break_solution(solution: Path, directory: Path) -> None:
    """Applies the first wrong answer that `patch` accepts. backlings is more lenient."""
    for diff in sorted(solution.glob("wrong/*.diff")):
        patch = ["patch", "-p1", "--quiet", "--force", "--no-backup-if-mismatch", f"--input={diff}"]
        if subprocess.call([*patch, "--dry-run"], cwd=directory, stdout=subprocess.DEVNULL) == 0:
            subprocess.check_call(patch, cwd=directory)
            return
    sys.exit(f"No wrong answer in {solution} applies.")


def check(exercise: Json, wheel: Backlings, cargo: Backlings) -> None:
    started, name = time.monotonic(), exercise["name"]
    [solution] = ROOT.glob(f"solutions/*/{name}")
    versions = (solution / "python", solution / "any")
    solution = next(filter(Path.is_dir, versions), solution)
    is_prebuilt = exercise["project"] or exercise["kind"] in ("files", "incident")
    kind = exercise["kind"] if is_prebuilt else "python"

    def solve() -> None:
        if exercise["project"]:
            wheel.run("solution", name, "--spoil", "--take")
        for file in map(Path, exercise["files"]):
            shutil.copy(solution / file.name, wheel.workspace / file)

    if kind == "stage":
        # Conduit's wrong answers are in Rust, so this uses the previous stage's code.
        wheel.run("reset", name, "--language=python")
    else:
        # An exercise outside the roadmap is installed when it is opened.
        wheel.run("show", name)
        if kind == "ticket":
            wheel.run("run", name, code=1)
        solve()
        directory = exercise["project"] or Path(exercise["files"][0]).parent
        break_solution(solution, wheel.workspace / directory)
    prebuilt, compiled = (summarize(it.json("run", name, code=1), kind) for it in (wheel, cargo))
    if prebuilt != compiled:
        sys.exit(f"The verdicts on {name} differ.\nWheel: {prebuilt}\nCargo: {compiled}")
    solve()
    wheel.run("run", name)
    report(name, started)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("pattern", nargs="?", default="", help="only check the matching exercises")
    parser.add_argument("--times", action="store_true", help="only time the first verdicts")
    options = parser.parse_args()
    [wheel] = ROOT.glob("target/wheel/dist/*.whl")
    with tempfile.TemporaryDirectory(prefix="backlings-wheel-") as directory:
        root = Path(directory)
        # PostgreSQL doesn't run as root, so it has to reach its data as another user.
        root.chmod(0o755)
        backlings = install(wheel, root, bare_environment(root))
        if options.times:
            return
        cargo = Backlings(ROOT / "target/debug/backlings", dict(os.environ), backlings.workspace)
        # build.py has already compiled the crates that the tests use. This workspace gets a copy,
        # because cargo may rebuild some of them, which would invalidate the repository's cache.
        dependencies = backlings.workspace / ".backlings/cache/deps"
        shutil.copytree(ROOT / "target/backlings/cache/deps", dependencies, symlinks=True)

        chosen = [
            it for it in choose_exercises(backlings) if re.search(options.pattern, it["name"])
        ]
        with ThreadPoolExecutor(os.cpu_count()) as pool:
            standalone = [it for it in chosen if not it["project"]]
            list(pool.map(lambda it: check(it, backlings, cargo), standalone))
        for exercise in chosen:
            if exercise["project"]:
                check(exercise, backlings, cargo)
        print(f"Checked {len(chosen)} exercises.")


if __name__ == "__main__":
    main()
