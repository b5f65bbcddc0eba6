"""Builds the commands that CI and the release checks run, and installs what they need."""

import os
import shutil
import subprocess
from collections.abc import Iterable

from course import ROOT, Exercise, Kind, Language
from plan import Depth, ExerciseCheck

Command = tuple[str, ...]

DEV_CHECK = ("cargo", "run", "--quiet", "--locked", "--", "dev", "check", "--repeat=1")


def deep_test_command(target: str, prefix: str) -> Command:
    return ("tools/ci/ignored-tests", prefix, target)


def reference_command(stages: Iterable[Exercise], language: Language) -> Command:
    """Returns the command that tests the stages' references, with their regression tests."""
    references = ",".join(f"{stage.name}:{language}" for stage in stages)
    test = deep_test_command("repository", "deep_references")
    return ("env", f"BACKLINGS_REFERENCES={references}", *test)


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


def install_servers_and_go() -> None:
    """Installs the labs' servers and Go, and makes every later command use them."""
    servers = subprocess.check_output([ROOT / "tools/setup/lab-servers.sh"], text=True)
    os.environ["BACKLINGS_SERVER_PATH"] = servers.strip()
    os.environ["BACKLINGS_NO_SKIPS"] = "1"

    go = subprocess.check_output([ROOT / "tools/setup/go.sh"], text=True)
    os.environ["PATH"] = go.strip() + os.pathsep + os.environ["PATH"]


def install_programs(programs: Iterable[str]) -> None:
    """Installs the programs that are missing, from the Debian packages of the same names."""
    missing = sorted({program for program in programs if not shutil.which(program)})
    if not missing:
        return

    subprocess.check_call(["apt-get", "update", "-qq"])
    subprocess.check_call(["apt-get", "install", "-y", "-qq", *missing], stdout=subprocess.DEVNULL)
