"""Calls the provider about each unsettled payment until it has a final status."""

import logging
import threading
from concurrent.futures import ThreadPoolExecutor

from conduit.http_client import CallError
from conduit.payments import store
from conduit.payments.models import Payment
from conduit.payments.services import Services

logger = logging.getLogger(__name__)

MAX_CONCURRENT_CALLS = 32


class Poller:
    def __init__(self, services: Services) -> None:
        self._config = services.config
        self._database = services.database
        self._provider = services.provider
        self._settlement = services.settlement

    def run(self, stopping: threading.Event) -> None:
        # An executor's queue is unbounded, and leases would expire while they waited
        # in it. So a payment is only claimed once a thread is free.
        free_threads = threading.Semaphore(MAX_CONCURRENT_CALLS)
        with ThreadPoolExecutor(MAX_CONCURRENT_CALLS) as executor:
            while free_threads.acquire() and not stopping.is_set():
                if payment := self._claim():
                    future = executor.submit(self._process, payment)
                    future.add_done_callback(lambda _: free_threads.release())
                else:
                    free_threads.release()
                    stopping.wait(self._config.poll_interval)

    def _claim(self) -> Payment | None:
        # If this process dies, the next call is due as if this one had timed out.
        lease = self._config.provider_timeout + self._config.retry_delay
        try:
            with self._database.connection() as conn:
                return store.claim(conn, lease)
        except Exception:
            logger.exception("can't claim a payment")
            return None

    def _process(self, payment: Payment) -> None:
        try:
            self._call_provider(payment)
            with self._database.connection() as conn:
                store.retry_later(conn, payment, self._config.retry_delay)
        except Exception:
            # The executor would store this in a future that nobody looks at.
            logger.exception("can't update payment %s", payment.id)

    def _call_provider(self, payment: Payment) -> None:
        try:
            if payment.status == "refunding":
                reported = self._provider.refund(payment)
            else:
                reported = self._provider.charge(payment)
        except CallError as error:
            logger.warning("payment %s has an unknown outcome: %s", payment.id, error)
        else:
            self._settlement.apply(reported)
