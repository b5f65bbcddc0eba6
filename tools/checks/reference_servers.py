"""Tests what the references of chat, httpd and respd do beyond their stages' rules.

It needs Python 3.11, Go, cargo and npm.
"""

import os
import resource
import shutil
import socket
import subprocess
import sys
import tempfile
import tomllib
import unittest
from contextlib import ExitStack
from functools import cache
from pathlib import Path

HERE = Path(__file__).resolve().parent
REFERENCES = HERE.parents[1] / "solutions/projects"
CLIENTS = ("ioredis@6.2.0", "redis@6.4.0")
TIMEOUT_SECONDS = 60
MAX_FILES = 32

# This replica reads as fast as the primary writes, so drain() never has to wait.
SNAPSHOT_SCRIPT = """
import asyncio
from unittest.mock import AsyncMock, Mock
from replication import Replicas
from store import Store

async def main():
    store, writer = Store(0), Mock(drain=AsyncMock())
    store.put({b"%d" % number: b"" for number in range(2000)})
    task = asyncio.create_task(Replicas().serve(store, writer))
    await asyncio.sleep(0)
    assert 0 < writer.write.call_count < len(store), writer.write.call_count
    task.cancel()

asyncio.run(main())
"""


def scratch_dir() -> Path:
    return Path(unittest.enterModuleContext(tempfile.TemporaryDirectory()))


@cache
def build(project: str, language: str) -> tuple[Path, list[str]]:
    """Builds a copy of a reference, and returns its directory and its start command."""
    directory = scratch_dir()
    shutil.copytree(REFERENCES / project / language, directory, dirs_exist_ok=True)
    if language == "rust":
        (directory / "manifest.toml").rename(directory / "Cargo.toml")
    manifest = tomllib.loads((directory / "backlings.toml").read_text("utf-8"))
    if "build" in manifest:
        env = {**os.environ, "CARGO_TARGET_DIR": "target"}
        subprocess.check_call(manifest["build"], cwd=directory, env=env)
    return directory, manifest["start"]


@cache
def install_clients() -> Path:
    """Returns a copy of redis_clients.mjs that can import the libraries."""
    directory = scratch_dir()
    flags = ["--no-audit", "--no-fund", "--no-update-notifier", "--ignore-scripts"]
    subprocess.check_call(["npm", "install", "--prefix", directory, *flags, *CLIENTS])
    return Path(shutil.copy(HERE / "redis_clients.mjs", directory))


def read_to_end(client: socket.socket) -> bytes:
    with client.makefile("rb") as reader:
        return reader.read()


class PythonServers(unittest.TestCase):
    language = "python"

    def start(self, project: str) -> None:
        directory, command = build(project, self.language)
        with socket.create_server(("127.0.0.1", 0)) as placeholder:
            self.port = placeholder.getsockname()[1]
        settings = {"HOST": "127.0.0.1", "PORT": str(self.port), "PYTHONUNBUFFERED": "1"}
        # Unlike a pipe, a socket can be read with a timeout.
        log, output = map(self.enterContext, socket.socketpair())
        log.settimeout(TIMEOUT_SECONDS)
        self.log = self.enterContext(log.makefile())
        self.server = subprocess.Popen(
            command,
            cwd=directory,
            env={**os.environ, **settings},
            stdout=output.fileno(),
            stderr=subprocess.STDOUT,
        )
        self.addCleanup(self.server.wait)
        self.addCleanup(self.server.kill)
        self.wait_for_log("listening")

    def wait_for_log(self, text: str) -> None:
        while text not in (line := self.log.readline()).lower():
            print(line, end="")

    def connect(self) -> socket.socket:
        client = self.enterContext(socket.socket())
        # A small buffer keeps the responses in the server's socket until they are read.
        client.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 4096)
        client.settimeout(TIMEOUT_SECONDS)
        client.connect(("127.0.0.1", self.port))
        return client

    def exchange(self, request: bytes) -> bytes:
        client = self.connect()
        client.sendall(request)
        return read_to_end(client)

    def test_chat_survives_running_out_of_file_descriptors(self) -> None:
        self.start("chat")
        resource.prlimit(self.server.pid, resource.RLIMIT_NOFILE, (MAX_FILES, MAX_FILES))
        with ExitStack() as clients:
            for _ in range(MAX_FILES):
                clients.enter_context(self.connect())
            self.wait_for_log("too many open files")
        client = self.connect()
        client.sendall(b"hello\n")
        client.shutdown(socket.SHUT_WR)
        self.assertEqual(read_to_end(client), b"hello\n")

    def test_chat_delivers_earlier_output_after_a_line_that_is_too_long(self) -> None:
        self.start("chat")
        lines = (b"a" * 999 + b"\n") * 200
        self.assertEqual(self.exchange(lines + b"x" * 50_000), lines + b"! line too long\n")

    def test_httpd_only_allows_whitespace_before_a_chunk_extension(self) -> None:
        self.start("httpd")
        head = b"POST /echo HTTP/1.1\r\nHost: a\r\nConnection: close\r\nTransfer-Encoding: chunked"
        for line, status in [(b"2 ;x=1", 200), (b"2\t ;x", 200), (b"2 ", 400), (b"2\f;x", 400)]:
            response = self.exchange(b"%b\r\n\r\n%b\r\nhi\r\n0\r\n\r\n" % (head, line))
            self.assertEqual(int(response.split()[1]), status, line)

    def test_respd_closes_the_connection_after_quit(self) -> None:
        self.start("respd")
        replies = self.exchange(b"PING\r\nquit\r\n" + b"PING\r\n" * 50_000)
        self.assertEqual(replies, b"+PONG\r\n+OK\r\n")

    def test_respd_works_with_ioredis_and_node_redis(self) -> None:
        self.start("respd")
        subprocess.check_call(["node", install_clients(), str(self.port)], timeout=TIMEOUT_SECONDS)


class GoServers(PythonServers):
    language = "go"


class RustServers(PythonServers):
    language = "rust"


class EventLoop(unittest.TestCase):
    def test_respd_runs_other_tasks_while_it_sends_a_snapshot(self) -> None:
        directory, _ = build("respd", "python")
        subprocess.check_call([sys.executable, "-c", SNAPSHOT_SCRIPT], cwd=directory)


if __name__ == "__main__":
    unittest.main()
