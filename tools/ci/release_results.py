"""Runs release steps on a commit, and keeps their results and logs so that a run can resume.

A result is stored under a hash of the files that its step may read, so it holds for every commit
in which those files are the same.
"""

import hashlib
import subprocess
import time
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path

from changes import git
from ownership import matches
from release_steps import Step

# No build embeds these files.
MANUAL = ("docs/*", "ARCHITECTURE.md", "CHANGELOG.md", "CONTRIBUTING.md", "README.md")


class TreeChangedError(Exception):
    """The working tree isn't the commit that is being checked."""


def hash_files(root: Path, commit: str, ignored: tuple[str, ...]) -> str:
    """Hashes the names, modes and contents of a commit's files, apart from the ignored ones."""
    # Each entry is `MODE TYPE OBJECT`, a tab and the path.
    entries = git(root, "ls-tree", "-r", "-z", commit).split("\0")
    kept = [entry for entry in entries if not matches(entry.partition("\t")[2], ignored)]
    return hashlib.sha256("\0".join(kept).encode()).hexdigest()[:16]


@dataclass(frozen=True)
class Results:
    root: Path
    commit: str

    @classmethod
    def of_head(cls, root: Path) -> "Results":
        return cls(root, git(root, "rev-parse", "HEAD"))

    @cached_property
    def hash_of_all_files(self) -> str:
        return hash_files(self.root, self.commit, ignored=())

    @cached_property
    def hash_without_manual(self) -> str:
        return hash_files(self.root, self.commit, ignored=MANUAL)

    def file(self, step: Step, extension: str) -> Path:
        inputs = self.hash_of_all_files if step.reads_manual else self.hash_without_manual
        return self.root / "target/release-checks" / inputs / f"{step.name}.{extension}"

    def has_passed(self, step: Step) -> bool:
        return self.file(step, "passed").exists()

    def status(self, step: Step) -> str:
        if self.has_passed(step):
            return f"passed in {self.file(step, 'passed').read_text('utf-8')} s"

        log = self.file(step, "log")
        if log.exists():
            return f"FAILED or interrupted, see {log.relative_to(self.root)}"
        return "to do"

    def require_unchanged_tree(self) -> None:
        if git(self.root, "rev-parse", "HEAD") != self.commit:
            raise TreeChangedError("HEAD has moved to another commit")

        changes = git(self.root, "status", "--short", "--untracked-files=normal")
        if changes:
            raise TreeChangedError(f"the working tree has uncommitted changes:\n{changes}")

    def run(self, step: Step) -> None:
        """Runs a step. A pass only counts if the tree is the commit both before and after it."""
        self.require_unchanged_tree()
        result = self.file(step, "passed")
        result.parent.mkdir(parents=True, exist_ok=True)
        result.unlink(missing_ok=True)

        started = time.monotonic()
        with self.file(step, "log").open("wb") as log:
            code = subprocess.call(
                step.command, cwd=self.root, stdin=subprocess.DEVNULL, stdout=log, stderr=log
            )

        self.require_unchanged_tree()
        if code == 0:
            result.write_text(f"{time.monotonic() - started:.0f}", "utf-8")
