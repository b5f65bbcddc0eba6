"""Finds the steps of `.ci/run` that a change to only the manual or the exercises can't affect.

This module names what may be skipped, and never what has to run, so a new step or test runs by
default. Patterns match whole paths, and `*` also matches a slash.
"""

from pathlib import PurePosixPath

import course
from changes import Change
from course import ROOT, read_toml
from ownership import matches

# No build embeds these files.
MANUAL = ("docs/*", "ARCHITECTURE.md", "CHANGELOG.md", "CONTRIBUTING.md", "README.md")
# The chapters, the exercises and their solutions.
CONTENT = ("exercises/*", "solutions/*")
NOT_LINTED = ("solutions/*/verification.toml", "solutions/*/wrong/*.diff")

SLOW_TESTS: dict[str, list[str]] = read_toml(ROOT / "tools/ci/slow-tests.toml")
# The subjects of tools/ci/lint that never read the manual.
LINTERS = ("go", "python", "rust", "shell", "workflows")
LINTER_BY_SUFFIX = {".go": "go", ".py": "python", ".sh": "shell"}
LANGUAGES = {"go", "python", "rust"}


def unaffected_steps(change: Change) -> list[str]:
    """Returns the names by which `.ci/run` knows those steps."""
    # The release checks use an empty change to run everything.
    if not change.is_complete or not change.paths:
        return []

    content = [path for path in change.paths if not matches(path, MANUAL)]
    if not all(matches(path, CONTENT) for path in content):
        return []

    affected_linters = {linter for path in content for linter in linters_of(path)}
    steps = [f"lint_{linter}" for linter in LINTERS if linter not in affected_linters]
    steps += ["go_kit", *SLOW_TESTS["own_course"]]
    if not content:
        steps += SLOW_TESTS["official_course"]
    return steps


def linters_of(path: str) -> set[str]:
    """Returns the linters that may read a file in `exercises` or `solutions`."""
    if matches(path, NOT_LINTED):
        return set()

    # A language's own files are in a directory such as `go`, or have a name such as `go.diff`.
    file = PurePosixPath(path)
    linters = LANGUAGES & {*file.parts, file.stem}
    if file.suffix in LINTER_BY_SUFFIX:
        linters.add(LINTER_BY_SUFFIX[file.suffix])

    # `dev check` lints the exercises' prose and Rust code.
    if linters or file.suffix in (".md", ".rs"):
        return linters

    # Any other file of a stage or a ticket may change how its references are assembled.
    exercise = course.exercises().get(file.parts[2]) if len(file.parts) > 3 else None
    return set() if exercise and not exercise.project else set(LINTERS)


def summarize(steps: list[str]) -> list[str]:
    """Replaces the names of the slow tests with their number."""
    others = [step for step in steps if "::" not in step]
    slow_tests = len(steps) - len(others)
    return [*others, f"and {slow_tests} slow tests"] if slow_tests else others
