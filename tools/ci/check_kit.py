"""Lints and tests the whole kit, or some of its Rust crates."""

import argparse
import sys
from pathlib import Path

from commands import (
    Command,
    deep_test_command,
    install_go,
    install_servers,
    registry_kit_command,
    run_all,
)
from dependency_groups import kit_crates, registry_crates, workspace_crates

# The kit's Go and Python code. The Python modules are tested through backlings.
OTHER_LANGUAGES = (
    ("tools/ci/lint", "kit"),
    ("go", "-C", "kit/go", "test", "-race", "./..."),
    ("go", "-C", "kit/go", "test", "./problem"),
    deep_test_command("program", "deep_python"),
)


def rust_commands(crates: list[str]) -> list[Command]:
    """Returns the commands for the crates in these directories."""
    sources = [f"{crate}/src/lib.rs" for crate in crates]
    commands: list[Command] = [("rustfmt", "--edition=2024", "--check", *sources)]

    members = [crate for crate in crates if crate in workspace_crates()]
    if members:
        packages = [f"--package={Path(crate).name}" for crate in members]
        lints = ("-Dwarnings", "-Dclippy::match_bool")
        commands.append(("cargo", "clippy", "--locked", "--all-targets", *packages, "--", *lints))
        commands.append(("cargo", "test", "--locked", "--no-fail-fast", *packages))

    others = [crate for crate in crates if crate in registry_crates()]
    if others:
        commands.append(registry_kit_command(others))
    if "kit/book" in crates:
        commands.append(deep_test_command("repository", "deep_book_crate"))
    return commands


def main() -> int:
    parser = argparse.ArgumentParser(prog="tools/ci/kit", description=__doc__)
    parser.add_argument("crates", nargs="*", metavar="CRATE", help="a crate's name")
    options = parser.parse_args()

    directories = {Path(crate).name: crate for crate in kit_crates()}
    names = [Path(crate).name for crate in options.crates]
    for name in names:
        if name not in directories:
            parser.error(f"{name} isn't one of the kit's Rust crates; kit/README.md lists them")
    crates = [directories[name] for name in names]

    commands = rust_commands(crates or kit_crates())
    if not crates:
        commands += OTHER_LANGUAGES
        install_go()

    install_servers()
    return 0 if run_all(commands) else 1


if __name__ == "__main__":
    try:
        sys.exit(main())
    except KeyboardInterrupt:
        sys.exit(130)
