"""The client of the notification service."""

import os

import grpc
from opentelemetry import propagate

import parcels_pb2 as pb
from dead_letters import PoisonMessage
from parcels_pb2_grpc import NotifierStub

TIMEOUT_SECONDS = 30


class NotifierClient:
    def __init__(self) -> None:
        self.stub = NotifierStub(grpc.insecure_channel(os.environ["NOTIFIER_ADDR"]))

    def notify(self, event: pb.ScanEvent) -> None:
        # The offset can't be the key, because an event may be in the topic twice.
        request = pb.NotifyRequest(
            idempotency_key=event.event_id, parcel_id=event.parcel_id, scan=event.scan
        )

        metadata: dict[str, str] = {}
        propagate.inject(metadata)

        try:
            self.stub.Notify(
                request, timeout=TIMEOUT_SECONDS, metadata=[*metadata.items()]
            )
        except grpc.RpcError as error:
            if error.code() == grpc.StatusCode.INVALID_ARGUMENT:
                raise PoisonMessage(f"rejected: {error.details()}") from error
            raise
