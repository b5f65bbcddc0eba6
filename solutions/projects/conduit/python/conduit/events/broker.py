"""Connections to RabbitMQ, and publisher confirms."""

import logging
import threading
import time
from collections.abc import Callable
from queue import Empty, SimpleQueue

import pika
from pika.adapters.thread_safe_connection import Channel
from pika.spec import Basic

from conduit.config import BrokerConfig
from conduit.events.contract import BINDINGS, DEAD_LETTERS, EXCHANGE

logger = logging.getLogger(__name__)

TIMEOUT = 5
# How often a waiting thread checks whether its channel has closed.
CHECK_INTERVAL = 0.1
PROPERTIES = pika.BasicProperties(
    content_type="application/json", delivery_mode=pika.DeliveryMode.Persistent
)


class BrokerError(Exception):
    """A channel can't be used anymore."""


def stay_connected(
    config: BrokerConfig,
    stopping: threading.Event,
    work: Callable[[Channel, threading.Event], None],
) -> None:
    """Pika doesn't reconnect, so this restarts `work` on a new connection."""
    while not stopping.is_set():
        try:
            parameters = pika.URLParameters(config.url)
            with pika.Connection(parameters, timeout=TIMEOUT) as connection:
                channel = connection.channel()
                declare(channel, config.prefix)
                work(channel, stopping)
        except Exception:
            logger.exception("reconnecting to the broker")
        stopping.wait(config.retry_delay)


def declare(channel: Channel, prefix: str) -> None:
    """Declares both services' queues, because either may be deployed first."""
    channel.exchange_declare(prefix + EXCHANGE, "topic", durable=True)
    channel.queue_declare(prefix + DEAD_LETTERS, durable=True)
    arguments = {
        "x-dead-letter-exchange": "",  # The default exchange routes by queue name.
        "x-dead-letter-routing-key": prefix + DEAD_LETTERS,
    }
    for queue, events in BINDINGS.items():
        channel.queue_declare(prefix + queue, durable=True, arguments=arguments)
        for event in events:
            channel.queue_bind(prefix + queue, prefix + EXCHANGE, event)


class Publisher:
    """Publishes one message at a time, so the broker's next reply is about that one.

    Discard the channel after an error, or a late confirm could be mistaken for the
    next message's.
    """

    def __init__(self, channel: Channel, prefix: str) -> None:
        self._channel = channel
        self._exchange = prefix + EXCHANGE
        self._replies = SimpleQueue[Basic.Ack | Basic.Nack | Basic.Return]()
        # The broker confirms even an unroutable message, but returns it first.
        channel.add_on_return_callback(lambda _, reply, *__: self._replies.put(reply))
        channel.confirm_delivery(lambda frame: self._replies.put(frame.method))

    def publish(self, routing_key: str, body: str) -> None:
        """Returns once the broker has taken responsibility for the message."""
        self._channel.basic_publish(
            self._exchange, routing_key, body, PROPERTIES, mandatory=True
        )
        self._wait_for_confirm()

    def _wait_for_confirm(self) -> None:
        deadline = time.monotonic() + TIMEOUT
        while self._channel.is_open and time.monotonic() < deadline:
            try:
                reply = self._replies.get(timeout=CHECK_INTERVAL)
            except Empty:
                continue
            if isinstance(reply, Basic.Ack):
                return
            raise BrokerError(f"the broker replied with {reply.NAME}")
        raise BrokerError("the broker didn't confirm the message")
