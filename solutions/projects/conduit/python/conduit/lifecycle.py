"""The shutdown of this process, and the background threads that it waits for."""

import threading
from collections.abc import Callable

stopping = threading.Event()
_threads: list[threading.Thread] = []


def start_thread(run: Callable[[threading.Event], None]) -> None:
    """Calls `run` in the background. It must return once its event is set."""
    thread = threading.Thread(target=run, args=(stopping,), daemon=True)
    thread.start()
    _threads.append(thread)


def stop_threads() -> None:
    """Needs no timeout, because gunicorn kills the process after the grace period."""
    stopping.set()
    for thread in _threads:
        thread.join()
