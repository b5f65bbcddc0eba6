"""Chooses the deep checks for a change from the paths that it touches, and runs them."""

import argparse
import sys
import textwrap
from dataclasses import replace

from changes import find_change
from commands import (
    REGISTRY_KIT_TEST,
    Command,
    check_commands,
    deep_test_command,
    install_go,
    install_programs,
    install_servers,
    part_sample_commands,
    registry_kit_command,
    run_all,
)
from course import ROOT
from deep_tests import PROGRAMS
from ownership import find_candidates
from plan import FALLBACK_LIMITS, LIMITS, Depth, ExerciseCheck, Plan, make_plan

DEPTH_LABELS = {Depth.SOLUTION: "(solution)", Depth.SAMPLE: "(sample)", Depth.ALL_ANSWERS: ""}


def choose(paths: list[str], is_complete: bool = True) -> Plan:
    limits = LIMITS if is_complete else FALLBACK_LIMITS
    return make_plan(find_candidates(paths, is_complete), limits)


def describe(plan: Plan) -> str:
    def label(check: ExerciseCheck) -> str:
        return f"{check}{DEPTH_LABELS[check.depth]}"

    rows = {
        "Exercises": [label(check) for check in plan.exercises],
        "References": [label(check) for check in plan.references],
        "Sampled parts": [str(check) for check in plan.divided_stages],
        "Deep tests": [test.prefix for test in plan.deep_tests],
        "Kit crates": [crate.rpartition("/")[2] for crate in plan.kit_crates],
        "Left out": plan.left_out,
    }
    lines = [f"{title}: {' '.join(names) or 'none'}" for title, names in rows.items()]
    wrapper = textwrap.TextWrapper(width=100, subsequent_indent="    ", break_on_hyphens=False)
    return "\n".join(map(wrapper.fill, lines))


def narrow(plan: Plan, text: str) -> Plan:
    """Keeps the checks whose names contain `text`."""
    return replace(
        plan,
        exercises=[check for check in plan.exercises if text in str(check)],
        references=[check for check in plan.references if text in str(check)],
        divided_stages=[check for check in plan.divided_stages if text in str(check)],
        deep_tests=[test for test in plan.deep_tests if text in test.prefix],
    )


def commands_of(plan: Plan) -> list[Command]:
    commands = check_commands(plan.exercises) + check_commands(plan.references)
    commands += part_sample_commands(plan.divided_stages)
    for test in plan.deep_tests:
        if test.prefix == REGISTRY_KIT_TEST:
            commands.append(registry_kit_command(plan.kit_crates))
            continue

        targets = sorted({function.target for function in test.functions()})
        if not targets:
            sys.exit(f"No test's name starts with {test.prefix}. Update tools/ci/deep_tests.py.")
        commands += [deep_test_command(target, test.prefix) for target in targets]
    return commands


def main() -> int:
    parser = argparse.ArgumentParser(prog=".ci/run")
    parser.add_argument("base", nargs="?", default="", help="the commit to compare with")
    parser.add_argument("--dry-run", action="store_true", help="only show what was chosen")
    parser.add_argument(
        "--only",
        default="",
        metavar="TEXT",
        help="only run the chosen deep checks whose names contain TEXT",
    )
    parser.add_argument("--print-base", action="store_true", help=argparse.SUPPRESS)
    options = parser.parse_args()

    change = find_change(ROOT, options.base)
    if options.print_base:
        print(change.base)
        return 0

    if not change.is_complete:
        print("The base is unknown, so the deep checks cover the last commit and a fixed sample.")
    plan = choose(change.paths, change.is_complete)
    print(describe(plan), flush=True)

    plan = narrow(plan, options.only)
    commands = commands_of(plan)
    if options.only and not commands:
        parser.error(f"none of the chosen checks has {options.only!r} in its name")
    if options.dry_run or not commands:
        return 0

    install_go()
    if plan.may_need_servers:
        install_servers()
    install_programs(PROGRAMS[it.prefix] for it in plan.deep_tests if it.prefix in PROGRAMS)

    return 0 if run_all(commands) else 1


if __name__ == "__main__":
    sys.exit(main())
