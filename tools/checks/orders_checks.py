"""Tests what surrounds the stages of `orders`: account isolation, clients and the simulator.

Usage: orders_checks.py BACKLINGS WORKSPACE [TEST...]

It replaces the workspace's project. Run it with a Python that has `moto[server]`.
"""

import json
import os
import re
import shlex
import subprocess
import sys
import tempfile
import threading
import unittest
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from socketserver import BaseRequestHandler, TCPServer

import moto_comparison

BACKLINGS, WORKSPACE = sys.argv[1], Path(sys.argv[2])
PROJECT = WORKSPACE / "projects/orders"
ONE_TEST = ("run", "orders_api", "--test", "an_order_is_stored")

# Records a process's environment, and gives it a home directory that has AWS settings.
SPY = """import json, os
with open(os.environ["SPY_DIR"] + f"/{os.getpid()}.json", "w") as file:
    json.dump(dict(os.environ), file)
os.environ["HOME"] = os.environ["SPY_DIR"]
"""

OFFICIAL_RUNTIME = """from awslambdaric.__main__ import main
Json = dict
HANDLERS = {}
def handle(event, context):
    return HANDLERS[context.invoked_function_arn.split(":")[6]](event)
def run(handlers):
    HANDLERS.update(handlers)
    main(["", "runtime.handle"])
"""


def backlings(*args: str, code: int = 0, env: Mapping[str, str] = os.environ) -> str:
    result = subprocess.run(
        [BACKLINGS, *args], cwd=WORKSPACE, env=env, capture_output=True, text=True, check=False
    )
    output = result.stdout + result.stderr
    assert result.returncode == code, output
    return " ".join(output.split())


def edit(name: str, old: str, new: str) -> None:
    text = (PROJECT / name).read_text()
    assert old in text
    (PROJECT / name).write_text(text.replace(old, new, 1))


@contextmanager
def serving(env: Mapping[str, str] = os.environ) -> Iterator[list[str]]:
    """Yields the first curl command that `serve` suggests."""
    command = [BACKLINGS, "serve", "orders_api", "--port", "0"]
    with subprocess.Popen(
        command, cwd=WORKSPACE, env=env, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True
    ) as server:
        watchdog = threading.Timer(600, server.terminate)
        watchdog.start()
        try:
            yield shlex.split(next(line for line in server.stdout or () if "curl " in line))
        finally:
            watchdog.cancel()
            server.terminate()


class WithReference(unittest.TestCase):
    def setUp(self) -> None:
        backlings("solution", "orders_api", "--spoil", "--take")
        # The install needs this machine's real proxy settings.
        subprocess.run([sys.executable, "build.py"], cwd=PROJECT, check=True)


class Isolation(WithReference):
    """The learner's shell and home directory point every setting at a decoy on loopback."""

    def setUp(self) -> None:
        super().setUp()
        requests: list[bytes] = []
        self.requests = requests

        class Decoy(BaseRequestHandler):
            def handle(self) -> None:
                requests.append(self.request.recv(4096))

        decoy = self.enterContext(TCPServer(("127.0.0.1", 0), Decoy))
        threading.Thread(target=decoy.serve_forever).start()
        self.addCleanup(decoy.shutdown)
        address = f"127.0.0.1:{decoy.server_address[1]}"
        url = f"http://{address}"

        self.home = Path(self.enterContext(tempfile.TemporaryDirectory()))
        config = self.home / ".aws/config"
        config.parent.mkdir()
        config.write_text(f"[default]\nendpoint_url = {url}\n[profile decoy]\n")
        urls = [
            *("AWS_ENDPOINT_URL", "AWS_ENDPOINT_URL_DYNAMODB", "AWS_FUTURE_SETTING", "BANK_URL"),
            *("AWS_CONTAINER_CREDENTIALS_FULL_URI", "AWS_EC2_METADATA_SERVICE_ENDPOINT"),
            *("HTTP_PROXY", "http_proxy", "HTTPS_PROXY", "https_proxy", "ALL_PROXY", "All_Proxy"),
        ]
        names = [
            *("AWS_PROFILE", "AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_SESSION_TOKEN"),
            *("AWS_REGION", "AWS_DEFAULT_REGION", "NO_PROXY", "no_proxy"),
        ]
        files = ["AWS_CONFIG_FILE", "AWS_SHARED_CREDENTIALS_FILE", "BOTO_CONFIG"]
        self.inherited = {
            **dict.fromkeys(urls, url),
            **dict.fromkeys(names, "decoy"),
            **dict.fromkeys(files, str(config)),
            "AWS_LAMBDA_RUNTIME_API": address,
            "AWS_EC2_METADATA_DISABLED": "TRUE",
            "AWS_MAX_ATTEMPTS": "2",
        }
        self.shell = {**os.environ, **self.inherited, "SPY_DIR": str(self.home)}
        edit("main.py", "", SPY)

    def assert_isolated(self) -> None:
        self.assertEqual(self.requests, [])
        dumps = list(self.home.glob("*.json"))
        self.assertTrue(dumps)
        for dump in dumps:
            env = json.loads(dump.read_text())
            dump.unlink()
            address = env["AWS_LAMBDA_RUNTIME_API"]
            self.assertRegex(address, r"^127\.0\.0\.1:\d+$")
            expected = {
                "AWS_LAMBDA_RUNTIME_API": address,
                "AWS_ENDPOINT_URL": f"http://{address}",
                "BANK_URL": f"http://{address}/bank",
                "AWS_REGION": "us-east-1",
                "AWS_DEFAULT_REGION": "us-east-1",
                "AWS_ACCESS_KEY_ID": "test",
                "AWS_SECRET_ACCESS_KEY": "test",
                "AWS_CONFIG_FILE": os.devnull,
                "AWS_SHARED_CREDENTIALS_FILE": os.devnull,
                "BOTO_CONFIG": os.devnull,
                "AWS_EC2_METADATA_DISABLED": "true",
                "AWS_MAX_ATTEMPTS": "1",
                "NO_PROXY": "127.0.0.1",
                "no_proxy": "127.0.0.1",
            }
            self.assertEqual({it: env[it] for it in self.inherited if it in env}, expected)

    def test_the_decoy_is_reached_without_backlings(self) -> None:
        command = [".venv/bin/python", "-c", "import orders; orders.load('a')"]
        subprocess.run(command, cwd=PROJECT, env=self.shell, capture_output=True, check=False)
        self.assertIn(b"Credential=decoy/", b"".join(self.requests))

    def test_a_run_and_its_replay_command(self) -> None:
        edit("api.py", "respond(202", "respond(200")
        failure = backlings(*ONE_TEST, code=1, env=self.shell)
        self.assertIn("PutItem orders/a if attribute_not_exists(id) -> ok", failure)
        self.assert_isolated()
        [replay] = re.findall(r"Replay it with `backlings (.*?)`", failure)
        self.assertIn("expected 202", backlings(*replay.split(), code=1, env=self.shell))
        self.assert_isolated()

    def test_serve_and_its_curl_command(self) -> None:
        with serving(self.shell) as curl:
            response = subprocess.check_output([*curl, "--silent"], env=self.shell)
        self.assertEqual(json.loads(response), {"id": "a", "state": "placed"})
        self.assert_isolated()


class Simulator(WithReference):
    def test_a_missing_operation_is_reported_as_our_limit(self) -> None:
        edit("orders.py", "    try:", "    db.execute_statement(Statement='SELECT 1')\n    try:")
        failure = backlings(*ONE_TEST, code=1)
        self.assertIn("does not support ExecuteStatement. This is a limit of the course", failure)

    def test_the_official_runtime_client_works(self) -> None:
        edit("requirements.txt", "", "awslambdaric\n")
        (PROJECT / "runtime.py").write_text(OFFICIAL_RUNTIME)
        backlings("run", "orders_api")

    def test_responses_match_moto(self) -> None:
        with serving() as curl:
            [url] = [it.removesuffix("/orders") for it in curl if it.startswith("http")]
            differences = moto_comparison.differences(url)
        self.assertFalse(differences, "\n" + "\n".join(differences))


if __name__ == "__main__":
    unittest.main(argv=[sys.argv[0], *sys.argv[3:]])
