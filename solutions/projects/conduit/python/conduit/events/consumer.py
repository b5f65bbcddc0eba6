"""Handles each message of a queue in a transaction, and then acknowledges it."""

import logging
import threading
from collections.abc import Callable
from queue import Empty, SimpleQueue
from typing import Any, NamedTuple

from pika.adapters.thread_safe_connection import Channel

from conduit.config import BrokerConfig
from conduit.db.database import Connection, Database
from conduit.events.broker import CHECK_INTERVAL, stay_connected
from conduit.events.contract import Event, PoisonError, QueueName, decode

logger = logging.getLogger(__name__)

PREFETCH_COUNT = 10

# A handler must be idempotent, because any event may be delivered again.
Handler = Callable[[Connection, Event, dict[str, Any]], None]


class Delivery(NamedTuple):
    tag: int
    routing_key: str
    body: bytes


class Consumer:
    def __init__(
        self,
        config: BrokerConfig,
        database: Database,
        queue: QueueName,
        handle: Handler,
    ) -> None:
        self._config = config
        self._database = database
        self._queue = config.prefix + queue
        self._handle = handle

    def run(self, stopping: threading.Event) -> None:
        stay_connected(self._config, stopping, self._consume)

    def _consume(self, channel: Channel, stopping: threading.Event) -> None:
        # Pika swallows a callback's exceptions, so callbacks only pass things to this
        # thread. Closing the connection requeues the deliveries that are left over.
        deliveries = SimpleQueue[Delivery]()
        canceled = threading.Event()  # For example, because the queue was deleted.
        channel.add_on_cancel_callback(lambda _: canceled.set())
        channel.basic_qos(prefetch_count=PREFETCH_COUNT)
        channel.basic_consume(
            self._queue,
            lambda _channel, method, _properties, body: deliveries.put(
                Delivery(method.delivery_tag, method.routing_key, body)
            ),
        )
        while channel.is_open and not canceled.is_set() and not stopping.is_set():
            try:
                delivery = deliveries.get(timeout=CHECK_INTERVAL)
            except Empty:
                continue
            self._process(channel, delivery, stopping)

    def _process(
        self, channel: Channel, delivery: Delivery, stopping: threading.Event
    ) -> None:
        try:
            event, values = decode(delivery.routing_key, delivery.body)
            with self._database.transaction() as conn:
                self._handle(conn, event, values)
        except PoisonError as error:
            logger.error("dead-lettering %s: %s", delivery.routing_key, error)
            channel.basic_reject(delivery.tag, requeue=False)
        except Exception:
            logger.exception("%s will be retried", delivery.routing_key)
            # The broker redelivers a requeued message immediately.
            stopping.wait(self._config.retry_delay)
            channel.basic_nack(delivery.tag, requeue=True)
        else:
            channel.basic_ack(delivery.tag)
