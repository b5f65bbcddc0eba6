"""An HTTP/1.1 server."""

import socket
import sys
import threading
import time

from config import Config
from connection import Connection
from request import read_request
from response import HttpError, Response, write_response
from routes import route


def main() -> None:
    config = Config.from_env()
    family = socket.AF_INET6 if ":" in config.host else socket.AF_INET
    listener = socket.create_server(
        (config.host, config.port), family=family, backlog=socket.SOMAXCONN
    )
    print(f"Listening on {config.host}:{config.port}")
    while True:
        try:
            client, _ = listener.accept()
        except OSError as error:
            # If the process is out of file descriptors, retrying at once won't help.
            print(f"accept failed: {error}", file=sys.stderr)
            time.sleep(0.1)
            continue
        threading.Thread(target=serve, args=(client, config), daemon=True).start()


def serve(client: socket.socket, config: Config) -> None:
    with client:
        try:
            connection = Connection(client, config.idle_timeout)
            while serve_request(connection, config):
                pass
            connection.linger()
        except (EOFError, OSError):
            pass  # The client has left, stayed idle or stopped reading.


def serve_request(connection: Connection, config: Config) -> bool:
    """Responds to one request, and returns whether the connection stays open."""
    try:
        request = read_request(connection, config)
        response = route(request, config.document_root)
    except HttpError as error:
        # After a malformed request, there is no telling where the next one starts.
        write_response(connection, Response(error.status), keep_alive=False)
        return False
    keep_alive = request.keep_alive()
    try:
        write_response(connection, response, keep_alive, request.method == "HEAD")
    finally:
        response.close()
    return keep_alive


if __name__ == "__main__":
    main()
