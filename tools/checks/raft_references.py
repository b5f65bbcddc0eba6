"""Checks raftkv's scenarios against its references, and the references' traffic.

A learner whose nodes avoid a scenario's setup passes, so nothing else would notice a
scenario that has stopped testing anything. The references have different designs:

- Python appends a no-op, pipelines, and puts reads in the log.
- Rust has no no-op, batches on a timer, and resends entries until they are acknowledged.
- Go has probing and a read index. It runs here with the diff in `VARIANT`, which adds
  pre-vote, leader stickiness and check-quorum.
"""

import json
import os
import shutil
import subprocess
import sys
from collections import deque
from contextlib import ExitStack
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[2]
TARGET = ROOT / "target/raft-references"
VARIANT = ROOT / "tests/repository/variants/raftkv_snapshots/01_pre_vote.diff"
NODES = ["n1", "n2", "n3"]

Json = dict[str, Any]


def build(language: str) -> list[str]:
    """Builds a copy of a reference, and returns its start command."""
    project = TARGET / language
    shutil.rmtree(project, ignore_errors=True)
    shutil.copytree(ROOT / "solutions/projects/raftkv" / language, project)
    if language == "python":
        return [sys.executable, str(project / "main.py")]
    if language == "go":
        subprocess.check_call(["git", "apply", VARIANT], cwd=project)
        subprocess.check_call(["go", "build", "-buildvcs=false", "-o", "node"], cwd=project)
        return [str(project / "node")]
    (project / "manifest.toml").rename(project / "Cargo.toml")
    subprocess.check_call(["cargo", "build", "-q", "--target-dir", TARGET], cwd=project)
    return [str(TARGET / "debug/raftkv")]


class Cluster:
    """Three nodes on an instant network. Only the timer of n1 fires, so it leads."""

    def __init__(self, start: list[str], stack: ExitStack) -> None:
        pipe = subprocess.PIPE
        self.processes = {
            node: stack.enter_context(subprocess.Popen(start, stdin=pipe, stdout=pipe, text=True))
            for node in NODES
        }
        self.now = self.wake = self.writes = 0
        self.queue: deque[tuple[str, Json]] = deque()
        # The text of every message to n3, whether or not it arrives.
        self.traffic = ""
        for node in NODES:
            self.step(node, {"type": "start", "id": node, "nodes": NODES, "storage": {}})
        self.settle(NODES)

    def step(self, node: str, event: Json) -> None:
        process = self.processes[node]
        assert process.stdin and process.stdout
        print(json.dumps({"now": self.now, "random": 1, **event}), file=process.stdin, flush=True)
        output = json.loads(process.stdout.readline())
        if node == "n1":
            self.wake = output["wake"]
        for message in output.get("send") or []:
            body = message["body"]
            self.queue.append((message["to"], {"type": "message", "from": node, "body": body}))
            if message["to"] == "n3":
                self.traffic += json.dumps(body)

    def write(self, value: str) -> None:
        self.writes += 1
        request = {"client": f"c{self.writes}", "seq": 1, "op": "put", "key": value[0]}
        self.step("n1", {"type": "request", **request, "value": value})

    def settle(self, connected: list[str]) -> None:
        """Fires the timer, and delivers messages until none are left."""
        self.now = self.wake
        self.step("n1", {"type": "timer"})
        while self.queue:
            node, event = self.queue.popleft()
            if node in connected:
                self.step(node, event)


def check_traffic(start: list[str]) -> None:
    with ExitStack() as stack:
        cluster = Cluster(start, stack)
        cluster.write("old value")
        cluster.settle(NODES)
        for _ in range(50):
            cluster.write("concurrent")
        for _ in range(3):
            cluster.settle(NODES)
        entries = cluster.traffic.count("concurrent")

        cluster.traffic = ""
        for _ in range(100):
            cluster.write("missed")
            cluster.settle(["n1", "n2"])
        for _ in range(10):
            cluster.write("rejected")
        for _ in range(3):
            cluster.settle(NODES)
        snapshots = cluster.traffic.count("old value")
    print(f"{entries} entries for 50 writes, {snapshots} snapshots for a follower that was away")
    assert 1 <= entries <= 60 and 1 <= snapshots <= 10


def main() -> None:
    env = {**os.environ, "RAFTBED_REQUIRE_SETUP": "1", "CARGO_TARGET_DIR": str(TARGET)}
    soak = Path(__file__).with_name("raft_soak.py")
    for language in ["python", "rust", "go"]:
        print(language, flush=True)
        start = build(language)
        check_traffic(start)
        arguments = ["--soak-seeds=1", str(TARGET / language), *start]
        subprocess.check_call([sys.executable, soak, *arguments], env=env)


if __name__ == "__main__":
    main()
