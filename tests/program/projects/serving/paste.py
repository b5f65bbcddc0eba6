"""Pastes the commands that backlings suggests into bash, while `backlings serve` runs.

A stage's "Try it" lines run against its Python reference, with a save before each one. Its "To
reproduce" commands come from the failures of its starting code, and must get the response that the
test got. Commands that need a person or a missing program are listed as skipped.

Arguments: the backlings program, the course, a workspace, and a regular expression for the stages.
"""

import json
import os
import queue
import re
import shlex
import shutil
import socket
import subprocess
import sys
import tempfile
import threading
import time
import tomllib
from collections import Counter
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from http import HTTPStatus
from pathlib import Path
from typing import Any

BACKLINGS, COURSE, WORKSPACE, STAGES = sys.argv[1:]
DEADLINE_SECONDS = 600  # The first start builds the project and the tests.
SETTLING_SECONDS = 20
PORTS = 11

COMMAND = re.compile(r"\(?(curl|pay|payout|redis-cli -p \d+|nc -z|printf|echo|head) ")
NEEDS_A_PERSON = re.compile(r"Also run|Then run|While |Leave |another restart|in front too|minute")
REJECTION = re.compile(r"error|rejects|reports four")

results: Counter[str] = Counter()


def report(outcome: str, subject: str, remark: str = "") -> None:
    results[outcome] += 1
    print(f"{outcome}: {subject} {remark}", flush=True)


def free_ports() -> int:
    """Returns the first of several consecutive ports, to take the place of 8080."""
    for first in range(12000 + os.getpid() % 400 * 20, 20000, 20):
        with ExitStack() as sockets:
            try:
                for port in range(first, first + PORTS):
                    sockets.enter_context(socket.create_server(("127.0.0.1", port)))
            except OSError:
                continue
        return first
    sys.exit("no ports are free")


PORT = free_ports()


def localized(text: str, scratch: str) -> str:
    text = re.sub(r"\b808(\d)\b", lambda match: str(PORT + int(match[1])), text)
    return re.sub(r"(?<![\w/])/tmp/(?=data-|conduit|respd)", f"{scratch}/", text)


def backlings(*args: str) -> subprocess.CompletedProcess[str]:
    command = [BACKLINGS, *args]
    return subprocess.run(
        command,
        cwd=WORKSPACE,
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        check=False,
    )


class Server:
    def __init__(self, process: subprocess.Popen[str], has_variables: bool) -> None:
        self.lines: queue.Queue[str] = queue.Queue()
        self.has_variables = has_variables
        self.variables = ""
        threading.Thread(target=self.read, args=[process], daemon=True).start()

    def read(self, process: subprocess.Popen[str]) -> None:
        for line in process.stdout or []:
            self.lines.put(line)
        self.lines.put("The server has gone.")

    def wait_for(self, pattern: str) -> str:
        """Returns the output up to the matching line."""
        output = ""
        while True:
            line = self.lines.get(timeout=DEADLINE_SECONDS)
            output += line
            if re.search(pattern, line):
                return output
            if re.search("The server |Fix the error|data is missing|have changed", line):
                raise RuntimeError(output[-2000:])

    def wait_for_start(self) -> None:
        self.wait_for("Serving ")
        if self.has_variables:
            self.wait_for("paste this into")
            # An empty line ends the block.
            self.variables = self.wait_for("^$")

    def save(self, project: str) -> None:
        with Path(WORKSPACE, "projects", project, "saves.py").open("a") as file:
            file.write("# Saved.\n")
        self.wait_for("still work" if self.has_variables else "Restarted ")


@contextmanager
def serve(command: str, has_variables: bool = False) -> Iterator[Server]:
    """Runs a command line such as `LOGIN_LIMIT=2 backlings serve conduit_limits`."""
    assignments, arguments = re.split(r"\S*backlings serve ", command)
    program = f"{shlex.quote(BACKLINGS)} serve {arguments} --port {PORT}"
    with subprocess.Popen(
        ["bash", "-c", f"{assignments} exec {program}"],
        cwd=WORKSPACE,
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
    ) as process:
        try:
            server = Server(process, has_variables)
            server.wait_for_start()
            yield server
        finally:
            process.terminate()
            process.wait()


@dataclass
class Pasted:
    succeeded: bool
    output: str
    statuses: list[int]


def paste(commands: str, scratch: str) -> Pasted:
    """Runs the commands, and returns their output and the status of each HTTP response."""
    options = r'write-out = "%{stderr}[status %{http_code}]\n"'
    Path(scratch, ".curlrc").write_text(f"{options}\nsilent\nshow-error\n")
    result = subprocess.run(
        ["bash", "-c", "set -u\n" + localized(commands, scratch)],
        cwd=WORKSPACE,
        env=os.environ | {"CURL_HOME": scratch, "PORT": str(PORT)},
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        timeout=DEADLINE_SECONDS,
        check=False,
    )
    output = result.stdout.decode(errors="replace")
    statuses = [int(status) for status in re.findall(r"\[status (\d+)\]", output)]
    return Pasted(result.returncode == 0, output, statuses)


def commands_and_claims(line: str) -> list[tuple[str, str]]:
    """Returns each command in a "Try it" line, with the text that follows it."""
    steps: list[tuple[str, str]] = []
    for index, text in enumerate(line.split("`")):
        is_code = index % 2 == 1
        if is_code and COMMAND.match(text) and text != "curl -i":
            steps.append((text, ""))
        elif steps:
            command, claim = steps.pop()
            steps.append((command, claim + (f"`{text}`" if is_code else text)))
    return steps


def keeps(claim: str, pasted: Pasted) -> bool:
    shown = re.match(r" (?:now )?(?:prints|shows|returns|gets) `([^`]+)`", claim)
    if shown and shown[1].strip('"') not in pasted.output + "(nil)":
        return False
    if not pasted.succeeded or not pasted.statuses:
        return pasted.succeeded

    status = pasted.statuses[-1]
    named = re.search(r"(?:returns|gets) (?:a )?(\d{3})\b", claim)
    if named and int(named[1]) in list(HTTPStatus):
        return status == int(named[1])
    if REJECTION.search(claim):
        return status in (404, 422)
    return status < 300


def try_line(subject: str, line: str, variables: str, scratch: str) -> None:
    for index, (command, claim) in enumerate(commands_and_claims(line)):
        pasted = paste(variables + command, scratch)
        # An earlier command may take effect in the background, as a payment does.
        deadline = time.monotonic() + SETTLING_SECONDS
        while index > 0 and not keeps(claim, pasted) and time.monotonic() < deadline:
            time.sleep(0.5)
            pasted = paste(variables + command, scratch)

        if not keeps(claim, pasted):
            return report("FAILED", subject, f"{command}{claim}\n{pasted}")
    return report("ok", subject)


def try_stage(stage: str, settings: dict[str, Any], has_variables: bool, scratch: str) -> None:
    taken = backlings("solution", stage, "--spoil", "--take", "--language=python")
    if taken.returncode != 0:
        return report("FAILED", stage, taken.stderr)

    lines_by_settings: dict[str, list[tuple[str, str]]] = {}
    for number, part in enumerate(settings.get("part", []), 1):
        subject, line = f"{stage}, part {number}", part.get("try_it", "")
        if not commands_and_claims(line):
            continue
        if NEEDS_A_PERSON.search(line) or ("nc " in line and not shutil.which("nc")):
            report("skipped", subject, line)
            continue

        restart = re.match(r"Restart it with `(.*?)`", line)
        assignments = localized(restart[1], scratch) if restart else ""
        lines_by_settings.setdefault(assignments, []).append((subject, line))

    for assignments, lines in lines_by_settings.items():
        with serve(f"{assignments} backlings serve {stage}", has_variables) as server:
            for subject, line in lines:
                server.save(settings["project"])
                try_line(subject, line, server.variables, scratch)
    Path(WORKSPACE, "projects", settings["project"], "saves.py").unlink(missing_ok=True)


def reproduce(subject: str, details: str, scratch: str) -> None:
    instructions = re.search(r"To reproduce, run\s+`(.*?)`\s+and then:\n(.*)", details, re.DOTALL)
    response = re.search(r"^Response: +(\d{3})", details, re.MULTILINE)
    if not instructions or not response:
        return report("skipped", subject, "has no response to reproduce")

    commands = instructions[2].split("If the failure depends")[0]
    script = re.match(r"bash (\S+)\n", commands)
    text = Path(WORKSPACE, script[1]).read_text() if script else commands
    has_steps = re.search(r"^(pause '|echo '|[A-Z][a-z]+ )", text, re.MULTILINE)
    if has_steps or re.search(r"^(Export|The test (set|ran))", details, re.MULTILINE):
        return report("skipped", subject, "needs a person")

    with serve(localized(instructions[1], scratch)):
        pasted = paste(commands, scratch)
    # A route that doesn't exist yet returns its 404 even if no user could be registered.
    has_leftover_data = pasted.statuses[:1] == [HTTPStatus.CONFLICT]
    if has_leftover_data or pasted.statuses[-1:] != [int(response[1])]:
        return report("FAILED", subject, f"\n{details}\n{pasted}")
    return report("ok", subject)


def reproduce_stage(stage: str, scratch: str) -> None:
    reset = backlings("reset", stage, "--language=python", "--yes")
    if reset.returncode != 0:
        return report("FAILED", stage, reset.stderr)

    verdict = json.loads(backlings("run", stage, "--test", "", "--format=json").stdout)
    for failure in verdict["failures"]:
        reproduce(f"{stage}::{failure['test']}", failure.get("details", ""), scratch)


def main() -> int:
    info = tomllib.loads(Path(COURSE, "info.toml").read_text())
    first_samples = [it["sample"][0]["from"] for it in info["project"] if "sample" in it]
    listing = json.loads(backlings("list", "--all", "kind=stage", "--format=json").stdout)

    projects_with_samples = set()
    for stage in [exercise["name"] for exercise in listing["exercises"]]:
        [path] = Path(COURSE).glob(f"exercises/*/{stage}/exercise.toml")
        settings = tomllib.loads(path.read_text())
        if stage in first_samples:
            projects_with_samples.add(settings["project"])
        if not re.fullmatch(STAGES, stage):
            continue

        with tempfile.TemporaryDirectory() as scratch:
            # The other projects' tests replay their failures in a form of their own.
            if settings["project"] == "conduit":
                reproduce_stage(stage, scratch)
            try_stage(stage, settings, settings["project"] in projects_with_samples, scratch)

    print(dict(results))
    return 0 if results["ok"] and not results["FAILED"] else 1


if __name__ == "__main__":
    sys.exit(main())
