import contextlib
import socket
import threading
from typing import Optional


class Proxy:
    """Stands between the replica and the primary, like the test's proxy."""

    def __init__(self, port: int, primary: int) -> None:
        self.listener = socket.create_server(("127.0.0.1", port))
        self.primary = primary
        self.sockets: list[socket.socket] = []
        self.is_refusing = False
        self.budget: Optional[int] = None
        self.flowing, self.held = threading.Event(), threading.Event()
        self.flowing.set()
        threading.Thread(target=self.accept, daemon=True).start()

    def accept(self) -> None:
        while True:
            replica, _ = self.listener.accept()
            try:
                if self.is_refusing:
                    raise ConnectionRefusedError
                primary = socket.create_connection(("127.0.0.1", self.primary))
            except OSError:
                replica.close()
                continue
            self.sockets += [replica, primary]
            for args in [(replica, primary, False), (primary, replica, True)]:
                threading.Thread(target=self.forward, args=args, daemon=True).start()

    def forward(self, source: socket.socket, target: socket.socket, is_from_primary: bool) -> None:
        with contextlib.suppress(OSError):
            while chunk := source.recv(65536):
                if is_from_primary and self.budget is not None:
                    self.budget -= len(chunk)
                    if self.budget <= 0:
                        self.budget = None
                        self.flowing.clear()
                        self.held.set()
                self.flowing.wait()
                target.sendall(chunk)
        self.shut_down([source, target])

    def shut_down(self, sockets: list[socket.socket]) -> None:
        for each in sockets:
            with contextlib.suppress(OSError):
                each.shutdown(socket.SHUT_RDWR)

    def refuse(self) -> None:
        self.is_refusing = True
        self.shut_down(self.sockets)

    def resume(self) -> None:
        self.is_refusing = False
        if not self.held.is_set():
            self.flowing.set()

    def wait_for_hold(self) -> None:
        self.held.wait(5)
        self.held.clear()
