"""Settings for gunicorn, the HTTP server that runs the Flask application."""

import gc
import importlib
import sys

from gunicorn.arbiter import Arbiter

from conduit.config import ConfigError, load_config
from conduit.db.migrations import migrate

try:
    settings = load_config()
except ConfigError as error:
    sys.exit(str(error))

wsgi_app = "conduit.app:create_app()"
bind = settings.address

# Processes don't share memory, so one process handles all requests. Each request
# takes a thread, even while its client is slow. Threads only start when needed.
workers = 1
worker_class = "conduit.server.HttpWorker"
threads = 200

# On SIGTERM, gunicorn stops accepting connections and waits this long for requests.
graceful_timeout = settings.shutdown_grace_seconds

# Otherwise, all instances on this machine would share one administration socket.
control_socket_disable = True


def on_starting(arbiter: Arbiter) -> None:
    """Runs once in gunicorn's main process, before it opens the port."""
    try:
        migrate(settings.role, settings.database_url, settings.migration_lock_timeout)
    except ConfigError as error:
        sys.exit(str(error))
    # Import the code now, so that the first request doesn't wait for it. Unlike
    # `preload_app`, this still creates connections and threads after the fork.
    importlib.import_module("conduit.app")
    # The garbage collector now skips those modules, which speeds up the exit.
    gc.freeze()
