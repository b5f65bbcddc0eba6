"""Runs the release checks on the current commit, skipping the steps that it has already passed.

The results and logs are in target/release-checks.
"""

import argparse
import os
import signal
import sys

from commands import install_go, install_servers
from course import ROOT, read_toml
from release_results import Results, TreeChangedError
from release_steps import Step, all_steps, release_steps, shard


def run(results: Results, steps: list[Step], force: bool = False) -> None:
    """Runs the steps that haven't passed, or all of them with `force`."""
    for step in steps:
        if force or not results.has_passed(step):
            print(f"Running {step.name}", flush=True)
            results.run(step)
            print(f"    {results.status(step)}", flush=True)


def summarize(results: Results, steps: list[Step], is_complete: bool) -> bool:
    """Lists the steps, and returns whether all of them have passed."""
    width = max(len(step.name) for step in steps)
    for step in steps:
        print(f"{step.name:<{width}}  {results.status(step)}")

    passed = sum(results.has_passed(step) for step in steps)
    print(f"{passed} of {len(steps)} steps have passed on commit {results.commit[:9]}.")
    if is_complete and passed == len(steps):
        print("You can tag this commit.")
    return passed == len(steps)


def parse_shard(text: str) -> tuple[int, int]:
    number, count = map(int, text.split("/"))
    if not 0 <= number < count:
        raise ValueError(text)
    return number, count


def make_parser() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(prog="tools/ci/release", description=__doc__)
    parser.add_argument(
        "prefix",
        nargs="?",
        default="",
        help="run the steps whose names start with this, even if they have passed",
    )
    parser.add_argument("--list", action="store_true", help="only show which steps have passed")
    parser.add_argument(
        "--everything",
        action="store_true",
        help="judge every stub and wrong answer instead of a sample, and run every deep test",
    )
    parser.add_argument(
        "--shard",
        type=parse_shard,
        metavar="K/N",
        help="take every Nth step, from number K (0 to N-1), except those that need root",
    )
    return parser


def main() -> int:
    parser = make_parser()
    options = parser.parse_args()

    version = read_toml(ROOT / "Cargo.toml")["workspace"]["package"]["version"]
    required = all_steps() if options.everything else release_steps(version)
    steps = shard(required, *options.shard) if options.shard else required
    steps = [step for step in steps if step.name.startswith(options.prefix)]
    if not steps:
        parser.error("no step has such a name; use --list to see the names")

    results = Results.of_head(ROOT)
    if not options.list:
        results.require_unchanged_tree()
        install_servers()
        install_go()
        # This makes `deep_nightly` build every dependency group instead of a few.
        os.environ["BACKLINGS_GROUPS"] = "all"
        run(results, steps, force=bool(options.prefix))

    has_passed = summarize(results, steps, is_complete=steps == required)
    return 0 if has_passed else 1


if __name__ == "__main__":
    # Exit quietly when the reader has gone, as in `tools/ci/release --list | head`.
    signal.signal(signal.SIGPIPE, signal.SIG_DFL)
    try:
        sys.exit(main())
    except TreeChangedError as error:
        sys.exit(f"Stopped, because {error}\nCommit or stash any changes, and run this again.")
    except KeyboardInterrupt:
        print("\nInterrupted. Run the same command to resume.", file=sys.stderr)
        sys.exit(130)
