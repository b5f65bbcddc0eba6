"""Publishes scans to Kafka."""

import asyncio
import os
import uuid
from concurrent.futures import Future

from confluent_kafka import KafkaError, KafkaException, Producer
from opentelemetry import propagate, trace

import parcels_pb2 as pb

POLL_SECONDS = 0.1

# `produce` raises BufferError if the producer's queue is full.
PUBLISH_ERRORS = (KafkaException, BufferError)

tracer = trace.get_tracer(__name__)


def create_producer() -> Producer:
    """The producer connects in the background, and reconnects by itself."""
    return Producer(
        {
            "bootstrap.servers": os.environ["KAFKA_BROKERS"],
            # The default is CRC32, which maps a key to another partition than Java does.
            "partitioner": "murmur2_random",
            "acks": "all",
            # Sequence numbers let the broker recognize a retry. They are off by default.
            "enable.idempotence": True,
            # Unlike a timeout around the wait, this removes the record from the queue.
            "delivery.timeout.ms": int(os.environ.get("KAFKA_TIMEOUT_MS", "5000")),
            # By default, noticing that the broker is back can take 10 seconds.
            "reconnect.backoff.max.ms": 500,
            # The default is below the broker's limit, so a dead letter could exceed it.
            "message.max.bytes": 10_000_000,
        }
    )


class Publisher:
    def __init__(self) -> None:
        self.topic = os.environ["KAFKA_TOPIC"]
        self.producer = create_producer()
        self.poller = asyncio.create_task(self.poll_forever())

    async def poll_forever(self) -> None:
        """Delivery callbacks only run inside `poll`, which would block the event loop."""
        while True:
            await asyncio.to_thread(self.producer.poll, POLL_SECONDS)

    async def publish(self, parcel_id: str, scan: pb.Scan) -> None:
        event = pb.ScanEvent(event_id=str(uuid.uuid4()), parcel_id=parcel_id, scan=scan)

        # An exception that leaves the block marks the span as an error.
        span_name = f"send {self.topic}"
        with tracer.start_as_current_span(span_name, kind=trace.SpanKind.PRODUCER):
            headers: dict[str, str] = {}
            propagate.inject(headers)
            await self.send(event, headers)

    async def send(self, event: pb.ScanEvent, headers: dict[str, str]) -> None:
        # Unlike asyncio's futures, this one can be completed by the polling thread.
        report: Future[KafkaError | None] = Future()

        # Records with the same key share a partition, which keeps them in order.
        self.producer.produce(
            self.topic,
            key=event.parcel_id,
            value=event.SerializeToString(),
            headers=list(headers.items()),
            on_delivery=lambda error, _: report.set_result(error),
        )

        # So far, the record is only in a queue.
        error = await asyncio.wrap_future(report)
        if error is not None:
            raise KafkaException(error)
