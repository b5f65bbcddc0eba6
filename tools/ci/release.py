"""Runs the release checks until one tree has passed all of them.

A step's result is reused only while its inputs are unchanged. The results and logs are in
target/release-checks.
"""

import argparse
import fnmatch
import hashlib
import json
import os
import re
import signal
import subprocess
import sys
import time
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
DEV_CHECK = ("cargo", "run", "--locked", "--", "dev", "check")

# Patterns match whole paths, and `*` also matches a slash.
DOCUMENTATION = (
    *("docs/*", ".github/*", "tools/figures/*", "tools/README.md"),
    *("ARCHITECTURE.md", "CHANGELOG.md", "CONTRIBUTING.md", "README.md"),
)
# `dev check` uses none of these.
NOT_FOR_THE_COURSE = (
    *DOCUMENTATION,
    *("finished-projects/*", "tests/*.rs", "tests/*.py", "tests/*.diff"),
    *("tools/*.py", "tools/ci/lint", ".ci/run"),
)

SIDES = ("exercises", "solutions")

# The hash of each file, by path.
Tree = dict[str, str]


@dataclass(frozen=True)
class Step:
    """A command. Every file is one of its inputs, unless it is listed in `ignores`."""

    name: str
    command: tuple[str, ...]
    ignores: tuple[str, ...] = ()
    # The inputs that the command may rewrite.
    writes: tuple[str, ...] = ()
    # Whether it can run in a shard, which has no root privileges and no other shard's records.
    in_shards: bool = True


def included_topics(topic: Path) -> set[str]:
    """Returns the directory names of the topics whose files `topic` uses, including its own."""
    reference = r'^(?:same_as!\(|solution_of!\(|after = ")(\w+)'
    files = (it for it in topic.glob("*/**/*") if it.is_file())
    text = "\n".join(it.read_text("utf-8", errors="replace") for it in files)
    names = set(re.findall(reference, text, re.MULTILINE))
    return {topic.name} | {
        it.parent.name for name in names for it in topic.parent.glob(f"*/{name}")
    }


def course_steps() -> list[Step]:
    """Judges every stub and solution, whatever has a stale record, and a sample of the rest."""
    topics = sorted(ROOT.glob("exercises/[0-9]*"))
    included = {topic.name: included_topics(topic) for topic in topics}
    check = (*DEV_CHECK, "--repeat=1", "--sample=release", "--agree", "--write")
    steps = []
    for name, direct in included.items():
        # An included file can include a solution in turn.
        used = set().union(*(included[it] for it in direct))
        ignores = [f"{side}/{it}/*" for it in included.keys() - used for side in SIDES]
        ignores += (f"solutions/{it}/*/verification.toml" for it in used - {name})
        steps.append(
            Step(
                f"course_{name}",
                (*check, f"topic={name}"),
                ignores=(*NOT_FOR_THE_COURSE, *ignores),
                writes=(f"solutions/{name}/*/verification.toml",),
            )
        )
    return steps


def deep_steps() -> list[Step]:
    sources = (it.read_text("utf-8") for it in sorted(ROOT.glob("tests/**/*.rs")))
    return [
        Step(
            test,
            ("cargo", "test", "--workspace", "--locked", "--", "--ignored", test),
            ignores=DOCUMENTATION,
            in_shards=not test.startswith("deep_podman"),
        )
        for source in sources
        for test in re.findall(r"fn (deep_\w+)", source)
    ]


def release_steps() -> list[Step]:
    """Returns all steps. The course comes first, because the other steps read its records."""
    test = "cargo test --workspace --locked --no-fail-fast"
    publish = "cargo publish --dry-run --locked --allow-dirty"
    scripts = {
        "lint": "cargo build --locked && tools/ci/lint",
        "ci_scripts": "python3 -m unittest discover --start-directory tools/ci",
        "quick_tier_on_oldest_rust": f"tools/cross/with-rust.sh {test}",
        "slow_tier": f"{test} -- --ignored slow_",
        "kit_api": "tools/ci/kit-api",
        "publish_dry_run": f"{publish} --package 'backlings*' --target-dir target/publish",
        **{f"install_from_{it}": f"tools/ci/install {it}" for it in ("path", "git", "package")},
        "wheel": (
            "python3 tools/wheel/build.py && python3 tools/wheel/smoke.py target/wheel/dist/*.whl"
            " && cargo build --locked && python3 tools/wheel/check.py"
        ),
    }
    return [
        *course_steps(),
        Step("records", (*DEV_CHECK, "--records"), ignores=NOT_FOR_THE_COURSE, in_shards=False),
        *(Step(name, ("sh", "-c", script)) for name, script in scripts.items()),
        *deep_steps(),
    ]


def shard(steps: list[Step], number: int, count: int) -> list[Step]:
    """Returns the steps of one of `count` shards, which are numbered from 0."""
    return [step for step in steps if step.in_shards][number::count]


def read_tree(root: Path) -> Tree:
    """Hashes the files that Git doesn't ignore, whether or not they have been committed."""
    command = ["git", "ls-files", "--cached", "--others", "--exclude-standard", "-z"]
    tree = {}
    for name in subprocess.check_output(command, cwd=root, text=True).split("\0"):
        path = root / name
        if path.is_symlink():
            tree[name] = f"link {path.readlink()}"
        elif path.is_file():
            is_executable = os.access(path, os.X_OK)
            tree[name] = f"{hashlib.sha256(path.read_bytes()).hexdigest()} {is_executable}"
    return tree


def without(tree: Tree, patterns: Iterable[str]) -> Tree:
    excluded = re.compile("|".join(map(fnmatch.translate, patterns)))
    return {path: content for path, content in tree.items() if not excluded.fullmatch(path)}


@dataclass(frozen=True)
class Release:
    """The results of the steps for the repository in `root`."""

    root: Path
    # Another compiler can give another result, so its version is an input of every step.
    compiler: str
    report: Callable[[str], None]

    def file(self, step: Step, extension: str) -> Path:
        return self.root / "target/release-checks" / f"{step.name}.{extension}"

    def key(self, step: Step, tree: Tree) -> str:
        inputs = [self.compiler, step.command, without(tree, step.ignores)]
        return hashlib.sha256(json.dumps(inputs, sort_keys=True).encode()).hexdigest()

    def status(self, step: Step, tree: Tree) -> tuple[bool, str]:
        """Returns whether the step has passed on `tree`, and a description."""
        result, log = self.file(step, "passed"), self.file(step, "log")
        if result.exists():
            key, _, seconds = result.read_text("utf-8").partition(" ")
            if key == self.key(step, tree):
                return True, f"passed in {seconds} s"
            return False, "to do, because its inputs have changed"
        if log.exists():
            return False, f"FAILED or interrupted, see {log.relative_to(self.root)}"
        return False, "to do"

    def execute(self, step: Step, before: Tree) -> Tree:
        """Runs the step on `before`, and returns the tree that it leaves."""
        result = self.file(step, "passed")
        result.parent.mkdir(parents=True, exist_ok=True)
        result.unlink(missing_ok=True)
        started = time.monotonic()
        with self.file(step, "log").open("wb") as log:
            code = subprocess.call(
                step.command, cwd=self.root, stdin=subprocess.DEVNULL, stdout=log, stderr=log
            )
        after = read_tree(self.root)
        if code == 0:
            # The step has passed with the files that it wrote, but not with anyone else's edits.
            tested = without(before, step.writes)
            tested |= {path: after[path] for path in after.keys() - without(after, step.writes)}
            result.write_text(f"{self.key(step, tested)} {time.monotonic() - started:.0f}", "utf-8")
        return after

    def run(self, steps: list[Step], force: bool = False) -> None:
        """Runs the steps that haven't passed on the current tree, or all of them with `force`."""
        tree = read_tree(self.root)
        for step in steps:
            if force or not self.status(step, tree)[0]:
                self.report(f"Running {step.name}")
                tree = self.execute(step, tree)
                self.report(f"    {self.status(step, tree)[1]}")

    def summarize(self, steps: list[Step], is_everything: bool) -> bool:
        """Lists the steps, and returns whether all of them have passed on the current tree."""
        tree = read_tree(self.root)
        passed = 0
        for step in steps:
            has_passed, description = self.status(step, tree)
            passed += has_passed
            self.report(f"{step.name:<75} {description}")
        self.report(f"{passed} of {len(steps)} steps have passed on this tree.")
        if is_everything and passed == len(steps):
            changes = subprocess.check_output(["git", "status", "--porcelain"], cwd=self.root)
            advice = "Commit it as it is, and tag that commit." if changes else "You can tag HEAD."
            self.report(f"This tree has passed everything. {advice}")
        return passed == len(steps)


def parse_shard(text: str) -> tuple[int, int]:
    number, count = map(int, text.split("/"))
    if not 0 <= number < count:
        raise ValueError(text)
    return number, count


def main() -> int:
    parser = argparse.ArgumentParser(prog="tools/ci/release", description=__doc__)
    parser.add_argument(
        "prefix",
        nargs="?",
        default="",
        help="run the steps whose names start with this, even if they have passed",
    )
    parser.add_argument("--list", action="store_true", help="only show which steps have passed")
    parser.add_argument(
        "--shard",
        type=parse_shard,
        metavar="K/N",
        help="take every Nth step, from number K (0 to N-1), except records and deep_podman",
    )
    options = parser.parse_args()

    everything = release_steps()
    steps = shard(everything, *options.shard) if options.shard else everything
    steps = [step for step in steps if step.name.startswith(options.prefix)]
    if not steps:
        parser.error("no step has such a name; run `tools/ci/release --list` to see the names")
    compiler = subprocess.check_output(["rustc", "--version"], text=True)
    release = Release(ROOT, compiler, lambda line: print(line, flush=True))
    if not options.list:
        servers = subprocess.check_output([ROOT / "tools/setup/lab-servers.sh"], text=True).strip()
        os.environ.update(
            BACKLINGS_SERVER_PATH=servers, BACKLINGS_NO_SKIPS="1", BACKLINGS_GROUPS="all"
        )
        install_go = (ROOT / "tools/setup/go_env.py", ROOT / "target/tmp/go")
        for line in subprocess.check_output(install_go, text=True).splitlines():
            name, value = line.split("=", 1)
            os.environ[name] = value
        release.run(steps, force=bool(options.prefix))
    return 0 if release.summarize(steps, is_everything=steps == everything) else 1


if __name__ == "__main__":
    # Exit quietly when the reader has gone, as in `tools/ci/release --list | head`.
    signal.signal(signal.SIGPIPE, signal.SIG_DFL)
    try:
        sys.exit(main())
    except KeyboardInterrupt:
        print("\nInterrupted. Run `tools/ci/release` to resume.", file=sys.stderr)
        sys.exit(130)
