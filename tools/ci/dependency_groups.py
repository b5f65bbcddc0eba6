"""Finds the kit's crates, and the dependency groups that a file of the kit is compiled into."""

from functools import cache
from pathlib import Path

from course import ROOT, read_toml

GROUPS = ROOT / "kit/groups"


@cache
def all_groups() -> list[Path]:
    return sorted(manifest.parent for manifest in GROUPS.glob("*/Cargo.toml"))


@cache
def direct_dependencies(crate: Path) -> tuple[Path, ...]:
    """Returns the directories of the kit crates that a crate's manifest lists."""
    dependencies = read_toml(crate / "Cargo.toml").get("dependencies", {}).values()
    paths = [it["path"] for it in dependencies if isinstance(it, dict) and "path" in it]
    return tuple((crate / path).resolve() for path in paths)


@cache
def source_directories(crate: Path) -> tuple[str, ...]:
    """Returns the directories of a crate and of all kit crates that it depends on."""
    directories = {f"{crate.relative_to(ROOT).as_posix()}/"}
    for dependency in direct_dependencies(crate):
        directories.update(source_directories(dependency))
    return tuple(directories)


def affected_groups(path: str) -> dict[str, set[str]]:
    """Maps each group that depends on `path` to the crates through which its exercises use it."""
    if (ROOT / path).parent == GROUPS:
        return {group.name: set() for group in all_groups()}

    affected = {}
    for group in all_groups():
        if path.startswith(source_directories(group)):
            crates = direct_dependencies(group)
            used = {crate.name for crate in crates if path.startswith(source_directories(crate))}
            affected[group.name] = used
    return affected


@cache
def kit_crates() -> list[str]:
    """Returns the directories of all of the kit's Rust crates."""
    directories = [manifest.parent for manifest in ROOT.glob("kit/*/*/Cargo.toml")]
    crates = [it.relative_to(ROOT).as_posix() for it in directories if it.parent != GROUPS]
    return sorted([*crates, "kit/book"])


@cache
def workspace_crates() -> list[str]:
    """Returns those that are members of the repository's workspace."""
    members = read_toml(ROOT / "Cargo.toml")["workspace"]["members"]
    return [crate for crate in kit_crates() if crate in members]


@cache
def registry_crates() -> list[str]:
    """Returns those that only `kit/groups` builds and tests."""
    return [crate for crate in kit_crates() if crate not in (*workspace_crates(), "kit/book")]


def affected_crates(paths: list[str]) -> list[str]:
    """Returns the registry crates that contain one of the paths, or depend on a crate that does."""
    return [
        crate
        for crate in registry_crates()
        if any(path.startswith(source_directories(ROOT / crate)) for path in paths)
    ]
