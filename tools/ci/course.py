"""Reads the course's exercises and projects, without needing a build of backlings."""

import re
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
    info = read_toml(ROOT / "info.toml")
    projects = {project["name"]: project for project in info["project"]}
    directories = {
        file.parent.name: file.parent for file in ROOT.glob("exercises/*/*/exercise.toml")
    }

    found: dict[str, Exercise] = {}
    projects_with_servers = set()
    for name, section in sections_by_exercise(info).items():
        # `dev check --records` reports an exercise that is listed but missing.
        if name not in directories:
            continue
        settings = read_toml(directories[name] / "exercise.toml")
        kind = Kind(settings.get("kind", Kind.CODE))
        project = settings.get("project")

        # A stage also gets the servers of the stages before it.
        needs_server = "server" in settings
        if kind == Kind.STAGE:
            if needs_server:
                projects_with_servers.add(project)
            needs_server = project in projects_with_servers

        if project:
            languages = reference_languages(directories[name], projects[project])
        else:
            languages = version_languages(directories[name], settings)

        found[name] = Exercise(
            name=name,
            directory=directories[name],
            section=section,
            position=len(found),
            kind=kind,
            groups=dependency_groups(directories[name], settings, languages),
            languages=languages,
            project=project,
            is_side_stage=settings.get("side", False),
            needs_server=needs_server,
        )
    return found


def sections_by_exercise(info: dict[str, Any]) -> dict[str, str]:
    """Maps each exercise's name to the ID of its section, in course order."""
    sections = {}
    for topic in info["topic"]:
        for section in topic.get("section", []):
            for name in section.get("core", []) + section.get("deeper", []):
                sections[name] = section["id"]
    return sections


def reference_languages(directory: Path, project: dict[str, Any]) -> tuple[Language, ...]:
    """Returns the languages in which a stage or a ticket has a solution."""
    solutions = ROOT / "solutions" / directory.parent.name / directory.name
    default = project.get("reference", project["languages"][0])

    languages = []
    for language in dict.fromkeys([default, *project["languages"]]):
        if (solutions / f"{language}.diff").is_file() or (solutions / language).is_dir():
            languages.append(Language(language))
    return tuple(languages) or (Language(default),)


def version_languages(directory: Path, settings: dict[str, Any]) -> tuple[Language, ...]:
    in_subdirectories = [it for it in Language if (directory / it / "exercise.toml").is_file()]
    if not (directory / "tests.rs").is_file():
        return tuple(in_subdirectories)

    default = Language.RUST
    if settings.get("kind") == Kind.FILES and Language.ANY not in in_subdirectories:
        default = Language(settings.get("language", Language.ANY))
    return (default, *in_subdirectories)


def dependency_groups(
    directory: Path, settings: dict[str, Any], languages: tuple[Language, ...]
) -> tuple[tuple[Language, str], ...]:
    default_group = settings.get("group", "core")
    is_code = settings.get("kind", Kind.CODE) == Kind.CODE

    groups = []
    for language in languages:
        if is_code and language in (Language.PYTHON, Language.GO):
            continue
        version = directory / language / "exercise.toml"
        version_settings = read_toml(version) if version.is_file() else {}
        groups.append((language, version_settings.get("group", default_group)))
    return tuple(groups)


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
