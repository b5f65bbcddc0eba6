"""Asks backlings about the course's exercises and projects."""

import json
import re
import subprocess
import tomllib
from collections.abc import Container, Iterable
from dataclasses import dataclass
from enum import StrEnum
from functools import cache, cached_property
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[2]


class Kind(StrEnum):
    CODE = "rust"
    FILES = "files"
    INCIDENT = "incident"
    STAGE = "stage"
    TICKET = "ticket"


class Language(StrEnum):
    RUST = "rust"
    PYTHON = "python"
    GO = "go"
    ANY = "any"


@dataclass(frozen=True)
class Exercise:
    name: str
    directory: Path
    section: str
    # Its index in the course order.
    position: int
    kind: Kind
    # The dependency group of each version whose tests are written in Rust.
    groups: tuple[tuple[Language, str], ...]
    # The languages of its versions, or of a stage's references. The first one is the default.
    languages: tuple[Language, ...]
    project: str | None
    is_side_stage: bool
    needs_server: bool

    @property
    def topic(self) -> str:
        return self.directory.parent.name

    @property
    def default_language(self) -> Language:
        return self.languages[0]

    @property
    def needs_engine(self) -> bool:
        """Whether it runs in a real container or cluster, so that only the deep tests judge it."""
        return "runs_in" in read_toml(self.directory / "exercise.toml")

    def has_part_commits(self, language: Language) -> bool:
        """Returns whether a stage's reference has a commit for each of its parts."""
        changes = ROOT / "solutions" / self.topic / self.name / f"{language}.diff"
        return changes.is_file() and changes.read_bytes().startswith(b"# Part ")

    def uses_any(self, groups: Container[str]) -> bool:
        return any(group in groups for _, group in self.groups)

    def imports_any(self, crates: Iterable[str]) -> bool:
        return any(f"{crate.replace('-', '_')}::" in self.rust_source for crate in crates)

    @cached_property
    def rust_source(self) -> str:
        """The text of all of its Rust files, apart from the solution."""
        return "\n".join(file.read_text("utf-8") for file in self.directory.rglob("*.rs"))


def read_toml(path: Path) -> dict[str, Any]:
    return tomllib.loads(path.read_text("utf-8"))


@cache
def exercises() -> dict[str, Exercise]:
    """Returns the exercises by name, in course order."""
    command = ["cargo", "run", "--quiet", "--locked", "--", "dev", "stats", "--format=json"]
    stats = json.loads(subprocess.check_output(command, cwd=ROOT))

    found = {}
    for position, outline in enumerate(stats["exercises"]):
        languages = tuple(map(Language, outline["languages"]))
        groups = outline["groups"]
        found[outline["name"]] = Exercise(
            name=outline["name"],
            directory=ROOT / outline["directory"],
            section=outline["section"],
            position=position,
            kind=Kind(outline["kind"]),
            groups=tuple((it, groups[it]) for it in languages if it in groups),
            languages=languages,
            project=outline["project"],
            is_side_stage=outline["is_side_stage"],
            needs_server=outline["needs_server"],
        )
    return found


@cache
def projects() -> dict[str, list[Exercise]]:
    """Returns each project's stages in order, including its side stages."""
    stages: dict[str, list[Exercise]] = {}
    for exercise in exercises().values():
        if exercise.project and exercise.kind == Kind.STAGE:
            stages.setdefault(exercise.project, []).append(exercise)
    return stages


@cache
def includers() -> dict[str, list[Exercise]]:
    """Maps an exercise's name to the exercises that include one of its files or its solution."""
    found: dict[str, list[Exercise]] = {}
    for exercise in exercises().values():
        names = re.findall(r"^(?:same_as|solution_of)!\((\w+)", exercise.rust_source, re.MULTILINE)
        for name in sorted(set(names)):
            found.setdefault(name, []).append(exercise)
    return found
