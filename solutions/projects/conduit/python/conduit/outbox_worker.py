"""Delivers the notifications in the outbox, one at a time."""

import logging
import threading

from conduit.config import WorkerConfig
from conduit.db import outbox
from conduit.db.database import Database
from conduit.http_client import CallError, HttpClient, TransientError
from conduit.models import Notification
from conduit.tracing import Trace

logger = logging.getLogger(__name__)


class OutboxWorker:
    def __init__(self, database: Database, config: WorkerConfig) -> None:
        self._database = database
        self._config = config.outbox
        self._client = HttpClient(config.notify_url, config.timeout)

    def run(self, stopping: threading.Event) -> None:
        """Only stops between deliveries, so that no notification stays leased."""
        while not stopping.is_set():
            try:
                if self._process_next():
                    continue  # There may be a backlog.
            except Exception:
                # If this thread ended, the process would look healthy but do nothing.
                logger.exception("can't process the outbox")
            stopping.wait(self._config.poll_interval)

    def _process_next(self) -> bool:
        """Returns whether a notification was due."""
        with self._database.connection() as conn:
            notification = outbox.claim(conn, self._config.lease)
        if notification is None:
            return False
        # The row is deleted after the call, so delivery is at least once. A crash in
        # between causes a second call, which the receiver recognizes by its key.
        is_finished = self._send(notification)
        with self._database.connection() as conn:
            if is_finished:
                outbox.delete(conn, notification.comment_id)
            else:
                outbox.retry_later(conn, notification, self._config.retry_delay)
        return True

    def _send(self, notification: Notification) -> bool:
        """Returns False if the notification needs another attempt."""
        payload = {
            "to": notification.email,
            "article": notification.slug,
            "commentId": notification.comment_id,
            "body": notification.body,
        }
        key = notification.idempotency_key
        trace = Trace.from_headers(notification.trace_headers)
        extra = {"fields": {"idempotency_key": key, **trace.log_fields()}}
        try:
            self._client.post(payload, {"Idempotency-Key": key, **trace.headers()})
        except TransientError as error:
            logger.warning("notification will be retried: %s", error, extra=extra)
            return False
        except CallError as error:
            logger.error("notification rejected: %s", error, extra=extra)
        else:
            logger.info("notification delivered", extra=extra)
        return True
