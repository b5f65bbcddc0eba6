"""Builds and runs the commands of CI and the release checks, and installs what they need."""

import os
import shlex
import shutil
import subprocess
import sys
import time
from collections.abc import Iterable
from pathlib import Path

from course import ROOT, Exercise, Kind, Language
from plan import Depth, ExerciseCheck

Command = tuple[str, ...]

DEV_CHECK = ("cargo", "run", "--quiet", "--locked", "--", "dev", "check", "--repeat=1")
REGISTRY_KIT_TEST = "deep_registry_kit"


def deep_test_command(target: str, prefix: str) -> Command:
    return ("tools/ci/ignored-tests", prefix, target)


def reference_command(stages: Iterable[Exercise], language: Language) -> Command:
    """Returns the command that tests the stages' references, with their regression tests."""
    references = ",".join(f"{stage.name}:{language}" for stage in stages)
    test = deep_test_command("repository", "deep_references")
    return ("env", f"BACKLINGS_REFERENCES={references}", *test)


def registry_kit_command(crates: Iterable[str]) -> Command:
    """Returns the command that lints and tests kit crates outside the workspace."""
    names = ",".join(Path(crate).name for crate in crates)
    test = deep_test_command("repository", REGISTRY_KIT_TEST)
    return ("env", f"BACKLINGS_KIT_CRATES={names}", *test)


def name_filters(exercises: list[Exercise]) -> Command:
    """Returns the filters that select the exercises."""
    # On its own, a name also matches the longer names that contain it.
    if len(exercises) == 1:
        return (exercises[0].name, f"section={exercises[0].section}")
    return tuple(exercise.name for exercise in exercises)


def check_commands(checks: list[ExerciseCheck]) -> list[Command]:
    """Returns the commands for the checks. Those that share a command run in parallel."""
    commands = []
    batches: dict[tuple[Depth, Language], list[Exercise]] = {}
    for check in checks:
        if check.depth == Depth.SOLUTION:
            commands.append(reference_command([check.exercise], check.language))
            continue
        # A stage has a single version, which uses the project's default reference.
        version = Language.ANY if check.exercise.kind == Kind.STAGE else check.language
        batches.setdefault((check.depth, version), []).append(check.exercise)

    # Both options bypass the local cache, whose keys don't include the judge's code.
    for (depth, version), exercises in batches.items():
        option = "--force" if depth == Depth.ALL_ANSWERS else "--sample=fixed"
        commands.append((*DEV_CHECK, option, f"version={version}", *name_filters(exercises)))
    return commands


def parts_command(stages: list[Exercise], language: Language, option: str) -> Command:
    """Returns the command that judges the commits of the stages' parts."""
    return (*DEV_CHECK, "--parts", option, f"--language={language}", *name_filters(stages))


def part_sample_commands(checks: list[ExerciseCheck]) -> list[Command]:
    """Samples each reference once. A sample's size doesn't depend on the number of stages."""
    references: dict[tuple[str | None, Language], list[Exercise]] = {}
    for check in checks:
        references.setdefault(check.subject, []).append(check.exercise)
    return [
        parts_command(stages, language, "--sample") for (_, language), stages in references.items()
    ]


def run_all(commands: list[Command]) -> bool:
    """Runs every command, names those that failed, and returns whether all of them passed."""
    failed = []
    for command in commands:
        started = time.monotonic()
        if subprocess.call(command, cwd=ROOT) != 0:
            failed.append(command)
        print(f"[{time.monotonic() - started:.0f} s] {shlex.join(command)}", flush=True)

    for command in failed:
        print(f"FAILED: {shlex.join(command)}", file=sys.stderr)
    return not failed


def install_servers() -> None:
    """Installs the labs' servers, and makes every later command use them."""
    servers = subprocess.check_output([ROOT / "tools/setup/lab-servers.sh"], text=True)
    os.environ["BACKLINGS_SERVER_PATH"] = servers.strip()
    os.environ["BACKLINGS_NO_SKIPS"] = "1"


def install_go() -> None:
    """Installs Go, and makes every later command use it."""
    go = subprocess.check_output([ROOT / "tools/setup/go.sh"], text=True)
    os.environ["PATH"] = go.strip() + os.pathsep + os.environ["PATH"]


def install_programs(programs: Iterable[str]) -> None:
    """Installs the programs that are missing, from the Debian packages of the same names."""
    missing = sorted({program for program in programs if not shutil.which(program)})
    if not missing:
        return

    subprocess.check_call(["apt-get", "update", "-qq"])
    subprocess.check_call(["apt-get", "install", "-y", "-qq", *missing], stdout=subprocess.DEVNULL)
