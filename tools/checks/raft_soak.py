"""Runs the tests of raftkv's stages against a program, without backlings' time limits.

    python3 tools/checks/raft_soak.py --seeds 200 PROJECT_DIR python3 main.py
    python3 tools/checks/raft_soak.py --traces /tmp/a PROJECT_DIR target/raftkv

Each stage's tests are followed by its soak tests, which search longer histories.

To check that runs are reproducible, write the traces of two runs, one of them under
CPU load, and compare them with `diff -r`.
"""

import argparse
import os
import subprocess
import sys
import time
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
STAGES = ["single_node", "election", "replication", "recovery", "clients", "snapshots"]


def build(stage: str, target: Path) -> Path:
    """Compiles a stage's tests, and returns the executable."""
    source = ROOT / "exercises/24_from_scratch" / f"raftkv_{stage}" / "tests.rs"
    executable = target / f"raftkv_{stage}"
    command = ["rustc", "--edition=2024", "--test", str(source), "-o", str(executable)]
    command += ["--extern", f"raftkv_tests={target}/libraftkv_tests.rlib", "-L", f"{target}/deps"]
    subprocess.run(command, check=True)
    return executable


def main() -> int:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("--seeds", help="run each test with the seeds from 1 to this")
    parser.add_argument("--soak-seeds", help="the same for the soak tests alone")
    parser.add_argument("--traces", type=Path, help="write every timeline here")
    parser.add_argument("--stage", choices=STAGES, action="append", help="default: all")
    parser.add_argument("project", type=Path, help="the program's working directory")
    parser.add_argument("start", nargs=argparse.REMAINDER, help="its start command")
    args = parser.parse_args()

    groups = ROOT / "kit/groups"
    target = Path(os.environ.get("CARGO_TARGET_DIR", groups / "target")).resolve()
    cargo = ["cargo", "build", "-q", "-p", "raftkv-tests", "--target-dir", str(target)]
    subprocess.run(cargo, cwd=groups, check=True)

    env = dict(os.environ)
    env["BACKLINGS_PROJECT_DIR"] = str(args.project.resolve())
    env["BACKLINGS_PROJECT_START"] = "\n".join(args.start)
    env["BACKLINGS_REPLAY_DIR"] = str(target / "replay")
    if args.seeds:
        env["RAFTBED_SEEDS"] = args.seeds
    if args.traces:
        env["RAFTBED_TRACE_DIR"] = str(args.traces.resolve())
    soak = {"BACKLINGS_SOAK": "1"}
    if args.soak_seeds:
        soak["RAFTBED_SEEDS"] = args.soak_seeds
    phases = [("own tests", "", {}), ("soak tests", "random_", soak)]
    failed = False
    for stage in args.stage or STAGES:
        executable = build(stage, target / "debug")
        env["BACKLINGS_STAGE"] = executable.name
        for label, selection, variables in phases:
            began = time.monotonic()
            status = subprocess.call([executable, "-q", selection], env={**env, **variables})
            print(f"{executable.name}, {label}: {time.monotonic() - began:.1f} s", flush=True)
            failed |= status != 0
    return int(failed)


if __name__ == "__main__":
    sys.exit(main())
