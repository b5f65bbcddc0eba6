"""A chat server with two threads for each connection."""

import os
import socket
import threading
import time

from room import Room
from session import serve


def main() -> None:
    host = os.environ.get("HOST", "127.0.0.1")
    port = int(os.environ.get("PORT", "8080"))
    max_outbox_bytes = int(os.environ.get("MAX_OUTBOX_BYTES", "1048576"))
    room = Room()

    # create_server sets SO_REUSEADDR, so a restarted server can use the same port.
    with socket.create_server((host, port)) as listener:
        print(f"listening on {host}:{port}")
        while True:
            try:
                sock, _ = listener.accept()
            except OSError as error:
                # Without a free file descriptor, retrying at once won't help.
                print(f"can't accept a connection: {error}")
                time.sleep(0.1)
                continue
            args = (sock, room, max_outbox_bytes)
            # Daemon threads don't keep the process alive after Ctrl-C.
            threading.Thread(target=serve, args=args, daemon=True).start()


if __name__ == "__main__":
    main()
