"""Reads scans from Kafka, and has their recipients notified."""

import logging
import os
import signal
import time

import grpc
from confluent_kafka import Consumer, KafkaException, Message
from google.protobuf.message import DecodeError
from opentelemetry import propagate, trace
from opentelemetry.context import Context

import parcels_pb2 as pb
from dead_letters import DeadLetters, PoisonMessage
from notifier import NotifierClient

POLL_SECONDS = 0.1
RETRY_SECONDS = 0.1

logger = logging.getLogger(__name__)
tracer = trace.get_tracer(__name__)


class ScanConsumer:
    """Processes one record at a time, so it uses blocking calls instead of asyncio."""

    def __init__(self) -> None:
        self.is_stopping = False
        self.notifier = NotifierClient()
        self.dead_letters = DeadLetters()
        self.consumer = Consumer(
            {
                "bootstrap.servers": os.environ["KAFKA_BROKERS"],
                "group.id": os.environ["KAFKA_GROUP"],
                "session.timeout.ms": 3000,
                "heartbeat.interval.ms": 500,
                # By default, a new group skips the records that already exist.
                "auto.offset.reset": "earliest",
                # By default, a background thread commits whatever `poll` has returned.
                "enable.auto.commit": False,
            }
        )

    def run(self) -> None:
        signal.signal(signal.SIGTERM, lambda *_: self.stop())
        self.consumer.subscribe([os.environ["KAFKA_TOPIC"]])

        while not self.is_stopping:
            record = self.consumer.poll(POLL_SECONDS)
            if record is None:
                continue
            if record.error():
                logger.warning("polling failed: %s", record.error())
                continue

            drop_unreadable_headers(record)
            with tracer.start_as_current_span(
                f"process {record.topic()}",
                context=trace_context(record),
                kind=trace.SpanKind.CONSUMER,
            ):
                self.process_and_commit(record)

        # This leaves the group, so the others needn't wait for the session timeout.
        self.consumer.close()

    def stop(self) -> None:
        self.is_stopping = True

    def process_and_commit(self, record: Message) -> None:
        # Retry in place. A commit for a later record would cover this one too.
        while not self.is_stopping:
            try:
                self.process(record)
            except (grpc.RpcError, KafkaException) as error:
                logger.warning("retrying offset %s: %s", record.offset(), error)
                time.sleep(RETRY_SECONDS)
            else:
                # A crash right here repeats the call, but never loses it.
                self.commit(record)
                return

    def commit(self, record: Message) -> None:
        try:
            self.consumer.commit(message=record, asynchronous=False)
        except KafkaException as error:
            # The partition may have a new owner, which processes the record again.
            logger.warning("committing failed: %s", error)

    def process(self, record: Message) -> None:
        try:
            self.notifier.notify(decode(record))
        except PoisonMessage as error:
            self.dead_letters.send(record, str(error))


def decode(record: Message) -> pb.ScanEvent:
    try:
        event = pb.ScanEvent.FromString(record.value() or b"")
    except DecodeError as error:
        raise PoisonMessage("not a ScanEvent") from error

    # Protobuf has no required fields, so even an empty value can be decoded.
    if not event.event_id or not event.parcel_id or not event.HasField("scan"):
        raise PoisonMessage("event_id, parcel_id and scan are required")
    return event


def drop_unreadable_headers(record: Message) -> None:
    """A name that isn't UTF-8 would otherwise crash every consumer that gets the record."""
    try:
        record.headers()
    except (SystemError, UnicodeDecodeError):
        logger.warning("dropping the headers of offset %s", record.offset())
        record.set_headers([])


def trace_context(record: Message) -> Context:
    # A header's value can be null, and needn't be text.
    headers = {
        name: value.decode(errors="replace")
        for name, value in dict(record.headers() or []).items()
        if isinstance(value, bytes)
    }
    return propagate.extract(headers)
