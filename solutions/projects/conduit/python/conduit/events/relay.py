"""Moves events from the outbox to the broker."""

import threading

from pika.adapters.thread_safe_connection import Channel

from conduit.config import BrokerConfig
from conduit.db.database import Database
from conduit.events import outbox
from conduit.events.broker import Publisher, stay_connected


class Relay:
    def __init__(self, config: BrokerConfig, database: Database) -> None:
        self._config = config
        self._database = database

    def run(self, stopping: threading.Event) -> None:
        stay_connected(self._config, stopping, self._relay)

    def _relay(self, channel: Channel, stopping: threading.Event) -> None:
        publisher = Publisher(channel, self._config.prefix)
        while channel.is_open and not stopping.is_set():
            if not self._publish_next(publisher):
                stopping.wait(self._config.outbox.poll_interval)

    def _publish_next(self, publisher: Publisher) -> bool:
        """Returns whether an event was due."""
        with self._database.connection() as conn:
            message = outbox.claim(conn, self._config.outbox.lease)
        if message is None:
            return False
        try:
            publisher.publish(message.routing_key, message.body)
        except Exception:
            with self._database.connection() as conn:
                outbox.retry_later(conn, message, self._config.outbox.retry_delay)
            raise
        # A crash at this point publishes the event twice, which consumers tolerate.
        with self._database.connection() as conn:
            outbox.delete(conn, message)
        return True
