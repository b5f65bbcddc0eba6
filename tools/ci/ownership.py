"""Maps changed paths to the checks that own them. CONTRIBUTING.md describes the rules.

Patterns match whole paths, and `*` also matches a slash.
"""

import fnmatch
from collections.abc import Iterable, Iterator

import course
from commands import REGISTRY_KIT_TEST
from course import Exercise, Kind, Language
from deep_tests import CONDUIT_CHAPTERS, DEEP_TESTS, DeepTest
from dependency_groups import affected_crates, affected_groups, registry_crates
from plan import Candidates, Depth, ExerciseCheck, Priority

Candidate = tuple[Priority, ExerciseCheck]

# The test suites and the static checks cover prose and generated files.
NOT_JUDGED = ("*.md", "solutions/*/verification.toml")

# Hints are matched by the kit's failure messages, so a change to a kit judges all wrong answers of
# these exercises. Between them, they use each module of the Python and Go kits.
FIXED_EXERCISES = {
    Language.RUST: ("two_sum", "lru_cache_o1", "wal_recovery"),
    Language.PYTHON: ("two_sum", "list_reverse", "counting_semaphore"),
    Language.GO: ("two_sum", "list_reverse", "counting_semaphore", "bound_login"),
}
FIXED_STAGE = "conduit_health"

# The parts of the judge that only some exercises use.
LANGUAGE_CODE = {
    Language.PYTHON: (
        "kit/python/*",
        "crates/judge/src/languages/python/*",
        "crates/judge/src/languages/driver/*",
    ),
    Language.GO: (
        "kit/go/*",
        "exercises/go.mod",
        "crates/judge/src/languages/go/*",
        "crates/judge/src/languages/driver/*",
    ),
}
PROJECT_CODE = ("crates/judge/src/project/*", "crates/course/src/project/*")
LAB_CODE = ("crates/judge/src/labs/*",)
# The rest of the judge runs every exercise.
JUDGE_CODE = ("crates/judge/*", "crates/base/src/supervise/*")
# This code treats all dependency groups alike, so the fixed sample is enough.
CHECKER_CODE = (
    *("crates/base/*", "crates/course/*", "crates/diagnosis/*"),
    *("crates/dev/src/check/*", "src/commands/dev/check.rs"),
    *("Cargo.*", "info.toml", ".ci/*", "tools/ci/*", "tools/setup/*"),
)


def matches(path: str, patterns: Iterable[str]) -> bool:
    return any(fnmatch.fnmatchcase(path, pattern) for pattern in patterns)


def touches(paths: list[str], patterns: Iterable[str]) -> bool:
    return any(fnmatch.filter(paths, pattern) for pattern in patterns)


def find_candidates(changed: Iterable[str], is_complete: bool = True) -> Candidates:
    """Returns every check that the paths call for. An incomplete list adds the fixed sample."""
    paths = [path for path in changed if path in CONDUIT_CHAPTERS or not matches(path, NOT_JUDGED)]

    candidates = Candidates(deep_tests=deep_tests_for(paths))
    if any(test.prefix == REGISTRY_KIT_TEST for test in candidates.deep_tests):
        # If no crate has changed, the test itself has.
        candidates.kit_crates = affected_crates(paths) or registry_crates()

    for path in paths:
        candidates.exercises += owners_of(path)
    candidates.exercises += group_samples(paths)
    if not is_complete:
        candidates.exercises += fixed_sample()
    return candidates


def deep_tests_for(paths: list[str]) -> list[DeepTest]:
    """Returns the tests that own one of the paths, followed by those that only use one."""
    owners = []
    users = []
    for test in DEEP_TESTS:
        owned = (*test.owns, *(function.path for function in test.functions()))
        if touches(paths, owned):
            owners.append(test)
        elif touches(paths, test.uses):
            users.append(test)
    return owners + users


def owners_of(path: str) -> Iterator[Candidate]:
    """Yields the checks for one path, apart from the samples of dependency groups."""
    languages = [it for it, patterns in LANGUAGE_CODE.items() if matches(path, patterns)]
    if languages:
        for language in languages:
            yield from fixed_wrong_answers(language)
    elif matches(path, ("exercises/*", "solutions/*")):
        yield from exercise_owners(path)
    elif path.startswith("kit/") and affected_groups(path):
        yield from fixed_wrong_answers(Language.RUST)
        yield from project_owners(path)
    elif matches(path, (*JUDGE_CODE, *CHECKER_CODE)):
        yield from fixed_sample()


def fixed_wrong_answers(language: Language) -> Iterator[Candidate]:
    for name in FIXED_EXERCISES[language]:
        yield Priority.KIT, ExerciseCheck(course.exercises()[name], language, Depth.ALL_ANSWERS)


def fixed_sample() -> Iterator[Candidate]:
    """Yields one exercise in each language, and one stage."""
    for language, names in FIXED_EXERCISES.items():
        exercise = course.exercises()[names[0]]
        yield Priority.KIT, ExerciseCheck(exercise, language, Depth.ALL_ANSWERS)

    stage = course.exercises()[FIXED_STAGE]
    yield Priority.SHARED_CODE, ExerciseCheck(stage, stage.default_language, Depth.SAMPLE)


def exercise_owners(path: str) -> Iterator[Candidate]:
    """Yields the checks for a file in `exercises` or `solutions`."""
    parts = path.split("/")
    if len(parts) < 4 or parts[2] not in course.exercises():
        return
    exercise = course.exercises()[parts[2]]
    file = parts[3:]

    for language in languages_of(exercise, file):
        # `dev check` judges all of a stage's wrong answers along with its default reference.
        is_other_reference = exercise.kind == Kind.STAGE and language != exercise.default_language
        depth = Depth.SOLUTION if is_other_reference else Depth.ALL_ANSWERS
        yield Priority.OWNER, ExerciseCheck(exercise, language, depth)

    if len(file) == 1 and file[0].endswith(".rs"):
        for includer in course.includers().get(exercise.name, []):
            check = ExerciseCheck(includer, includer.default_language, Depth.SAMPLE)
            yield Priority.SHARED_CODE, check


def languages_of(exercise: Exercise, file: list[str]) -> list[Language]:
    """Returns the languages that a file belongs to, given its path in the exercise's directory."""
    for language in exercise.languages:
        if file[0] == language or file[-1] == f"{language}.diff":
            return [language]

    if exercise.kind == Kind.STAGE or file[0] == "wrong":
        return [exercise.default_language]
    if exercise.kind == Kind.CODE and file != ["exercise.toml"]:
        return [exercise.default_language]
    # The settings apply to every version, and the other kinds share their tests or provided files.
    return list(exercise.languages)


def project_owners(path: str) -> Iterator[Candidate]:
    """Yields a project's reference if `path` is in a kit crate that only this project uses."""
    groups = affected_groups(path)
    users = [it for it in course.exercises().values() if it.uses_any(groups)]
    if len({exercise.project for exercise in users}) != 1:
        return

    stages = [exercise for exercise in users if exercise.kind == Kind.STAGE]
    tickets = [exercise for exercise in users if exercise.kind == Kind.TICKET]
    numbered = [stage for stage in stages if not stage.is_side_stage]

    # The last numbered stage runs the earlier ones' tests, but nothing runs a side stage's.
    owners = numbered[-1:] or stages[-1:] + tickets[:1]
    for owner in owners:
        yield Priority.OWNER, ExerciseCheck(owner, owner.default_language, Depth.ALL_ANSWERS)


def group_samples(paths: list[str]) -> Iterator[Candidate]:
    """Yields one exercise for each dependency group that the paths affect."""
    crates_by_group: dict[str, set[str]] = {}
    for path in paths:
        for group, crates in groups_of(path).items():
            crates_by_group.setdefault(group, set()).update(crates)

    sampled_projects = set()
    checks = [sample_of(group, crates) for group, crates in crates_by_group.items()]
    for check in sorted(filter(None, checks), key=lambda check: check.exercise.position):
        # A project spans several groups, and its earliest stage is by far the cheapest to build.
        if check.exercise.project in sampled_projects:
            continue
        if check.exercise.project:
            sampled_projects.add(check.exercise.project)
        yield Priority.SHARED_CODE, check


def groups_of(path: str) -> dict[str, set[str]]:
    """Maps each group that `path` affects to the affected crates that its exercises can import."""
    if any(matches(path, patterns) for patterns in LANGUAGE_CODE.values()):
        return {}
    if path.startswith("kit/"):
        return affected_groups(path)

    exercises = course.exercises().values()
    if matches(path, PROJECT_CODE):
        return groups_used_by(it for it in exercises if it.project)
    if matches(path, LAB_CODE):
        return groups_used_by(it for it in exercises if it.needs_server and not it.project)
    if matches(path, JUDGE_CODE):
        return groups_used_by(exercises)
    return {}


def groups_used_by(exercises: Iterable[Exercise]) -> dict[str, set[str]]:
    return {group: set() for exercise in exercises for _, group in exercise.groups}


def sample_of(group: str, crates: set[str]) -> ExerciseCheck | None:
    """Returns the group's first exercise that imports one of `crates`, or else its first one."""
    members = [exercise for exercise in course.exercises().values() if exercise.uses_any([group])]
    if not members:
        return None

    # A fixed exercise is checked anyway, and a side stage needs a build of its own.
    members.sort(key=lambda it: (it.name not in FIXED_EXERCISES[Language.RUST], it.is_side_stage))
    exercise = next((it for it in members if it.imports_any(crates)), members[0])
    language = next(language for language, name in exercise.groups if name == group)

    # A changed crate may have reworded the messages that the wrong answers show.
    if crates and not exercise.project:
        return ExerciseCheck(exercise, language, Depth.ALL_ANSWERS)
    return ExerciseCheck(exercise, language, Depth.SAMPLE)
