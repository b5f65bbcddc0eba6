"""Chooses the deep checks for a change from the paths that it touches, and runs them."""

import argparse
import shlex
import subprocess
import sys
import textwrap
import time

from changes import find_change
from commands import (
    Command,
    check_commands,
    deep_test_command,
    install_programs,
    install_servers_and_go,
    part_sample_commands,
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
        "Left out": plan.left_out,
    }
    lines = [f"{title}: {' '.join(names) or 'none'}" for title, names in rows.items()]
    return "\n".join(textwrap.fill(line, width=100, subsequent_indent="    ") for line in lines)


def narrow(plan: Plan, text: str) -> Plan:
    """Keeps the checks whose names contain `text`."""
    return Plan(
        exercises=[check for check in plan.exercises if text in str(check)],
        references=[check for check in plan.references if text in str(check)],
        divided_stages=[check for check in plan.divided_stages if text in str(check)],
        deep_tests=[test for test in plan.deep_tests if text in test.prefix],
        left_out=plan.left_out,
    )


def commands_of(plan: Plan) -> list[Command]:
    commands = check_commands(plan.exercises) + check_commands(plan.references)
    commands += part_sample_commands(plan.divided_stages)
    for test in plan.deep_tests:
        targets = sorted({function.target for function in test.functions()})
        if not targets:
            sys.exit(f"No test's name starts with {test.prefix}. Update tools/ci/deep_tests.py.")
        commands += [deep_test_command(target, test.prefix) for target in targets]
    return commands


def run_all(commands: list[Command]) -> list[Command]:
    """Runs the commands, and returns those that failed."""
    failed = []
    for command in commands:
        started = time.monotonic()
        if subprocess.call(command, cwd=ROOT) != 0:
            failed.append(command)
        print(f"[{time.monotonic() - started:.0f} s] {shlex.join(command)}", flush=True)
    return failed


def main() -> int:
    parser = argparse.ArgumentParser(prog=".ci/run")
    parser.add_argument("base", nargs="?", default="", help="the commit to compare with")
    parser.add_argument("--dry-run", action="store_true", help="only list the deep checks")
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

    install_servers_and_go()
    install_programs(PROGRAMS[it.prefix] for it in plan.deep_tests if it.prefix in PROGRAMS)

    failed = run_all(commands)
    for command in failed:
        print(f"FAILED: {shlex.join(command)}", file=sys.stderr)
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
