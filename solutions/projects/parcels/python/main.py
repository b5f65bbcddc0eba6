"""Starts the parcel tracking service."""

import asyncio
import logging
import os
import signal

import grpc
from grpc_health.v1 import health, health_pb2, health_pb2_grpc
from grpc_reflection.v1alpha import reflection

import tls
import tracing
from consumer import ScanConsumer
from interceptors import BeforeCall, echo_request_id
from parcels_pb2_grpc import add_TrackingServicer_to_server
from permissions import authorize
from publisher import Publisher
from routing import RoutingClient
from service import Tracking

SERVICE_NAME = "parcels.v1.Tracking"
SHUTDOWN_GRACE_SECONDS = int(os.environ.get("SHUTDOWN_TIMEOUT_MS", "20000")) / 1000


async def add_health_service(server: grpc.aio.Server) -> None:
    servicer = health.aio.HealthServicer()
    for name in ("", SERVICE_NAME):
        await servicer.set(name, health_pb2.HealthCheckResponse.SERVING)

    health_pb2_grpc.add_HealthServicer_to_server(servicer, server)


async def serve() -> None:
    stopping = asyncio.Event()
    asyncio.get_running_loop().add_signal_handler(signal.SIGTERM, stopping.set)

    # The first interceptor is the outermost.
    interceptors = [BeforeCall(SERVICE_NAME, echo_request_id)]
    if tls.is_enabled():
        interceptors.append(BeforeCall(SERVICE_NAME, authorize))

    server = grpc.aio.server(interceptors=[tracing.interceptor(), *interceptors])
    publisher = Publisher() if "KAFKA_BROKERS" in os.environ else None
    tracking = Tracking(RoutingClient(), publisher)
    add_TrackingServicer_to_server(tracking, server)
    await add_health_service(server)

    # Reflection lets tools such as grpcurl ask the server for its schema.
    reflection.enable_server_reflection([SERVICE_NAME, health.SERVICE_NAME], server)

    host = os.environ.get("HOST", "127.0.0.1")
    port = os.environ.get("PORT", "8080")
    address = f"{host}:{port}"
    if tls.is_enabled():
        server.add_secure_port(address, tls.server_credentials())
    else:
        server.add_insecure_port(address)

    await server.start()
    print(f"listening on {address}")
    await stopping.wait()

    # The server waits for every open call, and a stream could stay open for days.
    tracking.end_streams()
    await server.stop(SHUTDOWN_GRACE_SECONDS)


def main() -> None:
    # Without this, gRPC doesn't log the exceptions that a method raises.
    logging.basicConfig()
    flush_spans = tracing.start()

    if os.environ.get("ROLE") == "consumer":
        ScanConsumer().run()
    else:
        asyncio.run(serve())

    # Flush last, because the calls that were in flight have only now ended their spans.
    flush_spans()


if __name__ == "__main__":
    main()
