"""Lists the steps of the release checks. docs/releasing.md describes them."""

import math
import random
from dataclasses import dataclass, replace

import course
from commands import (
    DEV_CHECK,
    REGISTRY_KIT_TEST,
    Command,
    deep_test_command,
    name_filters,
    parts_command,
    reference_command,
)
from course import Exercise, Kind
from deep_tests import test_functions

# The deep tests that a release needs, because nothing else runs these crates' unit tests.
KIT_TESTS = (REGISTRY_KIT_TEST, "deep_book_crate")
# Nothing else builds the images of Conduit's Go and Rust references, which takes too long for CI.
IMAGE_TESTS = "deep_containers_build"
RELEASE_TESTS = (*KIT_TESTS, IMAGE_TESTS)
# A release samples one in this many of a topic's exercises, rounded up.
SAMPLE_RATE = 10


@dataclass(frozen=True)
class Step:
    name: str
    command: Command
    # A shard runs without root privileges.
    needs_root: bool = False
    # If this is false, a result survives a commit that changes only the manual or the changelog.
    reads_manual: bool = True


def release_steps(version: str) -> list[Step]:
    """Returns the steps that a release has to pass. The version selects the sample."""
    deep_tests = [step for step in deep_test_steps() if step.name.startswith(RELEASE_TESTS)]
    course_steps = without_manual(
        *solution_steps(),
        *reference_steps(),
        *sample_steps(version),
        *part_steps("sample_parts", f"--sample={version}"),
    )
    return [*program_steps(), *deep_tests, *course_steps]


def all_steps() -> list[Step]:
    """Returns the steps that check everything, without sampling."""
    course_steps = without_manual(
        script("lint_every_stage", "cargo build --locked && tools/ci/lint"),
        *all_answers_steps(),
        *reference_steps(),
        *part_steps("parts", "--force"),
    )
    return [*program_steps(), *course_steps, *deep_test_steps()]


def shard(steps: list[Step], number: int, count: int) -> list[Step]:
    """Returns the steps of one of `count` shards, which are numbered from 0."""
    return [step for step in steps if not step.needs_root][number::count]


def script(name: str, text: str) -> Step:
    return Step(name, ("sh", "-c", text))


def without_manual(*steps: Step) -> list[Step]:
    """Marks steps that read neither the manual nor the changelog."""
    return [replace(step, reads_manual=False) for step in steps]


def program_steps() -> list[Step]:
    publish = "cargo publish --dry-run --locked --package 'backlings*' --target-dir target/publish"
    wheel = (
        "python3 tools/wheel/build.py && python3 tools/wheel/smoke.py target/wheel/dist/*.whl"
        " && cargo build --locked && python3 tools/wheel/check.py"
    )
    return [
        # With HEAD as the base, CI runs only the checks that every change gets.
        script("ci", ".ci/run HEAD"),
        script("oldest_rust", "tools/cross/with-rust.sh cargo test --locked --no-fail-fast"),
        script("publish_dry_run", publish),
        script("install_from_package", "tools/ci/install package"),
        *without_manual(
            script("install_from_path", "tools/ci/install path"),
            script("install_from_git", "tools/ci/install git"),
            script("wheel", wheel),
        ),
    ]


def topics() -> list[str]:
    """Returns the topics that don't consist of a project's stages."""
    exercises = course.exercises().values()
    return sorted({exercise.topic for exercise in exercises if exercise.kind != Kind.STAGE})


def topic_filters(topic: str) -> Command:
    kinds = ",".join(kind for kind in Kind if kind != Kind.STAGE)
    return (f"topic={topic}", f"kind={kinds}")


def solution_steps() -> list[Step]:
    command = (*DEV_CHECK, "--solutions")
    return [Step(f"solutions_{topic}", (*command, *topic_filters(topic))) for topic in topics()]


def reference_steps() -> list[Step]:
    """Tests each reference at its last stage, and at the side stages, which that doesn't cover."""
    steps = []
    for project, stages in course.projects().items():
        side_stages = [stage for stage in stages if stage.is_side_stage and not stage.needs_engine]
        last = [stage for stage in stages if not stage.is_side_stage][-1]

        for language in last.languages:
            tested = [stage for stage in [*side_stages, last] if language in stage.languages]
            command = reference_command(tested, language)
            steps.append(Step(f"reference_{project}_{language}", command))
    return steps


def sample_steps(version: str) -> list[Step]:
    """Checks the stub and some wrong answers of a sample of each topic, and of each project."""
    populations: dict[str, list[Exercise]] = {}
    for exercise in course.exercises().values():
        if exercise.kind != Kind.STAGE:
            populations.setdefault(exercise.topic, []).append(exercise)
    for project, stages in course.projects().items():
        populations[project] = [stage for stage in stages if not stage.needs_engine]

    steps = []
    for name, exercises in populations.items():
        # One stage costs as much as dozens of exercises.
        size = 1 if exercises[0].project else math.ceil(len(exercises) / SAMPLE_RATE)
        sample = random.Random(f"{version} {name}").sample(exercises, size)
        command = (*DEV_CHECK, f"--sample={version}", *name_filters(sample))
        steps.append(Step(f"sample_{name}", command))
    return steps


def part_steps(prefix: str, option: str) -> list[Step]:
    """Judges the commits that each reference has for the parts of its stages."""
    steps = []
    for project, stages in course.projects().items():
        for language in stages[0].languages:
            divided = [stage for stage in stages if stage.has_part_commits(language)]
            if divided:
                command = parts_command(divided, language, option)
                steps.append(Step(f"{prefix}_{project}_{language}", command))
    return steps


def all_answers_steps() -> list[Step]:
    command = (*DEV_CHECK, "--force", "--agree")
    steps = [Step(f"answers_{topic}", (*command, *topic_filters(topic))) for topic in topics()]

    # A whole project could take longer than a shard may run, so each stage is a step.
    for stages in course.projects().values():
        steps += [Step(f"answers_{stage.name}", (*command, stage.name)) for stage in stages]
    return steps


def deep_test_steps() -> list[Step]:
    return [
        Step(
            function.name,
            deep_test_command(function.target, function.name),
            needs_root=function.name.startswith("deep_containers"),
            reads_manual=not function.name.startswith(RELEASE_TESTS),
        )
        for function in test_functions()
    ]
