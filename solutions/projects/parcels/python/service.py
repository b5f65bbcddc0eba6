"""The methods of the Tracking service."""

import asyncio
import logging
from collections.abc import AsyncIterator
from typing import Any

import grpc
from grpc import StatusCode
from opentelemetry import trace

import parcels_pb2 as pb
from interceptors import request_id_metadata
from parcels_pb2_grpc import TrackingServicer
from publisher import PUBLISH_ERRORS, Publisher
from routing import RoutingClient, status_for_caller
from store import TrackedParcel

Context = grpc.aio.ServicerContext[Any, Any]

logger = logging.getLogger(__name__)


class Tracking(TrackingServicer):
    """All calls run on one event loop, so they only interleave at an `await`."""

    def __init__(self, routing: RoutingClient, publisher: Publisher | None) -> None:
        self.routing = routing
        self.publisher = publisher
        self.parcels: dict[str, TrackedParcel] = {}
        self.is_stopping = False

    async def CreateParcel(
        self, request: pb.CreateParcelRequest, context: Context
    ) -> pb.Parcel:
        add_parcel_id_to_span(request.parcel_id)

        if not request.parcel_id or not request.destination:
            await context.abort(
                StatusCode.INVALID_ARGUMENT, "parcel_id and destination are required"
            )
        if request.parcel_id in self.parcels:
            await context.abort(StatusCode.ALREADY_EXISTS, "this ID is taken")

        parcel = TrackedParcel(request.parcel_id, request.destination)
        self.parcels[request.parcel_id] = parcel
        return parcel.to_message()

    async def GetParcel(
        self, request: pb.GetParcelRequest, context: Context
    ) -> pb.Parcel:
        parcel = await self.find(request.parcel_id, context)
        return parcel.to_message()

    async def RecordScan(
        self, request: pb.RecordScanRequest, context: Context
    ) -> pb.Scan:
        parcel = await self.find(request.parcel_id, context)

        # Any other number is valid, because a newer schema may have more statuses.
        if request.status == pb.SCAN_STATUS_UNSPECIFIED or not request.location:
            await context.abort(
                StatusCode.INVALID_ARGUMENT, "status and location are required"
            )

        # Other calls run during the wait for Kafka, and must not take the same number.
        # A caller that gives up leaves the line, because gRPC cancels this task.
        await parcel.scan_lock.acquire()
        if parcel.is_delivered():
            parcel.scan_lock.release()
            await context.abort(StatusCode.FAILED_PRECONDITION, "already delivered")

        # From here on, the record may be stored even if the caller gives up.
        # A shielded task keeps running, so the parcel agrees with the topic.
        scan = parcel.next_scan(request)
        parcel.write = asyncio.create_task(self.append_scan(parcel, scan))
        parcel.write.add_done_callback(lambda _: parcel.scan_lock.release())

        is_stored = await asyncio.shield(parcel.write)
        if not is_stored:
            await context.abort(StatusCode.UNAVAILABLE, "the scan could not be stored")
        return scan

    async def append_scan(self, parcel: TrackedParcel, scan: pb.Scan) -> bool:
        try:
            if self.publisher:
                await self.publisher.publish(parcel.parcel_id, scan)
        except PUBLISH_ERRORS as error:
            logger.warning("publishing a scan failed: %s", error)
            return False

        # Append last, so that nobody sees a scan that Kafka doesn't have.
        parcel.append(scan)
        return True

    async def WatchParcel(
        self, request: pb.WatchParcelRequest, context: Context
    ) -> AsyncIterator[pb.Scan]:
        parcel = await self.find(request.parcel_id, context)
        if request.after_sequence > len(parcel.scans):
            await context.abort(StatusCode.OUT_OF_RANGE, "there is no such scan yet")

        changed = asyncio.Event()
        parcel.watchers.add(changed)
        # The callback runs however the call ends, including by cancellation.
        context.add_done_callback(lambda _: parcel.watchers.remove(changed))  # type: ignore[arg-type]

        # A stream only has a position in the list, so a slow client needs no queue.
        position = request.after_sequence
        while not self.is_stopping:
            if position < len(parcel.scans):
                yield parcel.scans[position]
                position += 1
            elif parcel.is_delivered():
                return
            else:
                await changed.wait()
                changed.clear()

        await context.abort(StatusCode.UNAVAILABLE, "the server is shutting down")

    async def EstimateDelivery(
        self, request: pb.EstimateDeliveryRequest, context: Context
    ) -> pb.Estimate:
        parcel = await self.find(request.parcel_id, context)
        origin = parcel.scans[-1].location if parcel.scans else ""
        trip = pb.PlanRouteRequest(origin=origin, destination=parcel.destination)

        try:
            # If the caller gives up, gRPC cancels this task and the call that it awaits.
            route = await self.routing.plan(
                trip, context.time_remaining(), request_id_metadata(context)
            )
        except grpc.aio.AioRpcError as error:
            code, message = status_for_caller(error)
            await context.abort(code, message)

        return pb.Estimate(hours=route.hours)

    async def find(self, parcel_id: str, context: Context) -> TrackedParcel:
        add_parcel_id_to_span(parcel_id)

        if parcel_id not in self.parcels:
            # This raises an exception, which ends the call.
            await context.abort(StatusCode.NOT_FOUND, "there is no such parcel")
        return self.parcels[parcel_id]

    def end_streams(self) -> None:
        self.is_stopping = True
        for parcel in self.parcels.values():
            parcel.wake_watchers()


def add_parcel_id_to_span(parcel_id: str) -> None:
    trace.get_current_span().set_attribute("parcel.id", parcel_id)
