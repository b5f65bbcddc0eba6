"""The client of the routing service."""

import logging
import os

import grpc
from grpc import StatusCode
from opentelemetry import propagate, trace

import parcels_pb2 as pb
import tls
from interceptors import Metadata
from parcels_pb2_grpc import RoutingStub

SERVER_NAME = "routing.parcels.test"
SPAN_NAME = "parcels.v1.Routing/PlanRoute"

logger = logging.getLogger(__name__)
tracer = trace.get_tracer(__name__)


class RoutingClient:
    def __init__(self) -> None:
        address = os.environ.get("ROUTING_ADDR", "127.0.0.1:8081")
        # A channel connects on its first call, and reconnects by itself.
        self.stub = RoutingStub(tls.open_channel(address, SERVER_NAME))
        self.max_seconds = int(os.environ.get("ROUTING_TIMEOUT_MS", "5000")) / 1000

    async def plan(
        self, trip: pb.PlanRouteRequest, seconds_left: float | None, metadata: Metadata
    ) -> pb.Route:
        timeout = self.max_seconds
        if seconds_left is not None:
            timeout = min(timeout, seconds_left)

        # The span ends however the block does, and an exception marks it as an error.
        with tracer.start_as_current_span(SPAN_NAME, kind=trace.SpanKind.CLIENT):
            # Inject inside the block, so that the client span becomes the parent.
            trace_headers: dict[str, str] = {}
            propagate.inject(trace_headers)

            route: pb.Route = await self.stub.PlanRoute(
                trip, timeout=timeout, metadata=[*metadata, *trace_headers.items()]
            )
        return route


def status_for_caller(error: grpc.aio.AioRpcError) -> tuple[StatusCode, str]:
    """The routing service's status describes our request, and not our caller's."""
    if error.code() == StatusCode.NOT_FOUND:
        return StatusCode.FAILED_PRECONDITION, "there is no route to the destination"
    if error.code() == StatusCode.DEADLINE_EXCEEDED:
        return StatusCode.DEADLINE_EXCEEDED, "the routing service took too long"

    logger.warning("PlanRoute returned %s: %s", error.code().name, error.details())
    return StatusCode.UNAVAILABLE, "the routing service is unavailable"
