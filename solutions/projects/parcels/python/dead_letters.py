"""Sets aside the records that can never be processed."""

import os
from concurrent.futures import Future
from typing import cast

from confluent_kafka import KafkaError, KafkaException, Message

from publisher import create_producer


class PoisonMessage(Exception):
    """Processing this record again would fail in the same way."""


class DeadLetters:
    def __init__(self) -> None:
        self.topic = os.environ["KAFKA_DEAD_LETTER_TOPIC"]
        self.producer = create_producer()

    def send(self, record: Message, reason: str) -> None:
        headers = cast(list[tuple[str, bytes]], record.headers() or [])
        report: Future[KafkaError | None] = Future()

        # Keep the original bytes, so that the record can be replayed after a fix.
        self.producer.produce(
            self.topic,
            key=record.key(),
            value=record.value(),
            headers=[*headers, ("error", reason)],
            on_delivery=lambda error, _: report.set_result(error),
        )

        # `flush` waits for the delivery report, but doesn't say whether it's a failure.
        self.producer.flush()
        error = report.result()
        if error is not None:
            raise KafkaException(error)
