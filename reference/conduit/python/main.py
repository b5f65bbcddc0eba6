"""Reads the configuration and starts the service."""

import signal
import sys
import threading

from app import App
from config import ConfigError, load_config
from database import Database
from server import Server
from throttle import LoginThrottle
from user_store import UserStore


def main() -> None:
    try:
        config = load_config()
        database = Database(config.data_dir)
    except ConfigError as error:
        sys.exit(str(error))

    app = App(
        config=config,
        users=UserStore(database),
        database=database,
        throttle=LoginThrottle(config.login_limit, config.login_window_seconds),
    )
    server = Server(app)
    stop = threading.Event()
    signal.signal(signal.SIGTERM, lambda *_: stop.set())
    signal.signal(signal.SIGINT, lambda *_: stop.set())

    print(f"Listening on {config.host}:{config.port}", flush=True)
    # Python runs signal handlers on the main thread, so serve on another one.
    # The poll interval is how long that thread takes to notice a shutdown.
    threading.Thread(target=lambda: server.serve_forever(poll_interval=0.05)).start()
    while not stop.wait(0.1):  # Wake up in case another thread took the signal.
        pass
    if not server.drain(config.shutdown_grace_seconds):
        sys.exit("The grace period ended with requests still in flight")


if __name__ == "__main__":
    main()
