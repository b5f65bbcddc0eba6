"""Chooses the checks that CI runs from all of those that a change calls for."""

from collections import Counter
from dataclasses import dataclass, field, replace
from enum import IntEnum

from course import Exercise, Kind, Language
from deep_tests import DeepTest


class Priority(IntEnum):
    """Why a check is relevant to a change. A lower value is chosen first."""

    # The fixed wrong answers that guard a language's kit.
    KIT = 0
    OWNER = 1
    SHARED_CODE = 2


class Depth(IntEnum):
    SOLUTION = 0
    # The stub, the solution and a sample of the wrong answers.
    SAMPLE = 1
    ALL_ANSWERS = 2


@dataclass(frozen=True)
class ExerciseCheck:
    """Judges an exercise, a stage or a ticket in one language."""

    exercise: Exercise
    language: Language
    depth: Depth

    def __str__(self) -> str:
        return f"{self.exercise.name}:{self.language}"

    @property
    def is_slow(self) -> bool:
        return self.exercise.needs_server or self.exercise.kind == Kind.INCIDENT

    @property
    def may_need_servers(self) -> bool:
        """The tests of any group except `core` may start a real tool through the kit."""
        exercise = self.exercise
        has_other_group = any(group != "core" for _, group in exercise.groups)
        return exercise.needs_server or exercise.kind != Kind.CODE or has_other_group

    @property
    def subject(self) -> tuple[str | None, Language]:
        """Identifies the code that it tests. A project's numbered stages share one reference."""
        if self.exercise.kind == Kind.STAGE and not self.exercise.is_side_stage:
            return self.exercise.project, self.language
        return self.exercise.name, self.language


@dataclass
class Candidates:
    """The checks that a change calls for. A check may appear several times."""

    exercises: list[tuple[Priority, ExerciseCheck]] = field(default_factory=list)
    deep_tests: list[DeepTest] = field(default_factory=list)
    # The crates that `deep_registry_kit` lints and tests. No limit applies to them.
    kit_crates: list[str] = field(default_factory=list)


@dataclass(frozen=True)
class Limits:
    exercises: int
    references: int
    deep_tests: int
    # How many incidents, labs and stages with servers get all of their wrong answers judged.
    slow_checks_in_full: int


LIMITS = Limits(exercises=30, references=3, deep_tests=3, slow_checks_in_full=2)
# If the base is unknown, the last commit stands in for the change, and it may be a large merge.
FALLBACK_LIMITS = Limits(exercises=12, references=1, deep_tests=1, slow_checks_in_full=0)


@dataclass(frozen=True)
class Plan:
    exercises: list[ExerciseCheck]
    # The references of projects and tickets.
    references: list[ExerciseCheck]
    # The changed stages of those references from whose parts a few commits are sampled.
    divided_stages: list[ExerciseCheck]
    deep_tests: list[DeepTest]
    left_out: list[str]
    kit_crates: list[str] = field(default_factory=list)

    @property
    def may_need_servers(self) -> bool:
        checks = self.exercises + self.references + self.divided_stages
        return bool(self.deep_tests) or any(check.may_need_servers for check in checks)


def make_plan(candidates: Candidates, limits: Limits) -> Plan:
    checks = reduce_slow_checks(rank(candidates.exercises), limits.slow_checks_in_full)
    exercises = [check for check in checks if not check.exercise.project]
    references = [check for check in checks if check.exercise.project]
    deep_tests = [test for test in candidates.deep_tests if test.runs_in_ci]

    exercises = exercises[: limits.exercises]
    references = references[: limits.references]
    deep_tests = deep_tests[: limits.deep_tests]

    chosen = {str(check) for check in exercises + references}
    left_out = sorted({str(check) for _, check in candidates.exercises} - chosen)
    left_out += [test.prefix for test in candidates.deep_tests if test not in deep_tests]

    stages = divided_stages(candidates, references)
    return Plan(exercises, references, stages, deep_tests, left_out, candidates.kit_crates)


def divided_stages(candidates: Candidates, references: list[ExerciseCheck]) -> list[ExerciseCheck]:
    """Only takes the stages of the chosen references, whose dependencies get built anyway."""
    subjects = {check.subject for check in references}
    changed = {check for priority, check in candidates.exercises if priority == Priority.OWNER}
    return [
        check
        for check in sorted(changed, key=str)
        if check.subject in subjects and check.exercise.has_part_commits(check.language)
    ]


def rank(candidates: list[tuple[Priority, ExerciseCheck]]) -> list[ExerciseCheck]:
    """Returns one check for each subject, in order of priority."""
    by_subject: dict[tuple[str | None, Language], list[tuple[Priority, ExerciseCheck]]] = {}
    for priority, check in candidates:
        by_subject.setdefault(check.subject, []).append((priority, check))

    by_priority: dict[Priority, list[ExerciseCheck]] = {priority: [] for priority in Priority}
    for duplicates in by_subject.values():
        best = min(priority for priority, _ in duplicates)
        checks = [check for priority, check in duplicates if priority == best]
        # A stage runs the tests of the stages before it, so the latest one covers the others.
        latest = max(checks, key=lambda check: (check.exercise.position, check.depth))
        by_priority[best].append(latest)

    return [check for checks in by_priority.values() for check in round_robin(checks)]


def round_robin(checks: list[ExerciseCheck]) -> list[ExerciseCheck]:
    """Alternates among the kinds and languages, so that a limit doesn't cut off all of one."""
    in_course_order = sorted(checks, key=lambda check: (check.exercise.position, check.language))

    seen: Counter[tuple[Kind, Language]] = Counter()
    rounds = {}
    for check in in_course_order:
        seen[check.exercise.kind, check.language] += 1
        rounds[check] = seen[check.exercise.kind, check.language]
    return sorted(in_course_order, key=lambda check: rounds[check])


def reduce_slow_checks(checks: list[ExerciseCheck], limit: int) -> list[ExerciseCheck]:
    """Limits the slow checks after the first few to a sample of their wrong answers."""
    in_full = [check for check in checks if check.is_slow and check.depth == Depth.ALL_ANSWERS]
    reduced = in_full[limit:]
    return [replace(check, depth=Depth.SAMPLE) if check in reduced else check for check in checks]
