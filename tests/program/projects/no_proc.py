"""A pre-fork server with one worker. Its argument names a mistake to make, if any."""

import os
import signal
import sys
from http.server import BaseHTTPRequestHandler
from socketserver import TCPServer


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(b'{"status":"ok"}')


def stop(_signal, _frame):
    os.kill(worker, signal.SIGKILL)
    sys.exit(0)


mistake = sys.argv[1]
host = "127.0.0.1" if mistake == "ignores_host" else os.environ.get("HOST", "127.0.0.1")
port = 0 if mistake == "wrong_port" else int(os.environ["PORT"])
server = TCPServer((host, port), Handler)
print(f"listening on {host}", flush=True)
if mistake == "no_handler":
    server.serve_forever()

signal.signal(signal.SIGTERM, stop)
while True:
    worker = os.fork()
    if worker == 0:
        signal.signal(signal.SIGTERM, signal.SIG_DFL)
        server.serve_forever()
    os.wait()
