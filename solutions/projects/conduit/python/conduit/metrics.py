"""Prometheus metrics. They are in memory, which relies on gunicorn's `workers = 1`."""

import logging
import time
from collections.abc import Iterator
from http import HTTPMethod

import psycopg
from flask import Flask, Response, g, request
from prometheus_client import CollectorRegistry, Counter, Histogram, generate_latest
from prometheus_client.core import GaugeMetricFamily
from prometheus_client.registry import Collector

from conduit.db import outbox
from conduit.db.database import Database

logger = logging.getLogger(__name__)

CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8"
LABELS = ["method", "route", "status"]
# These requests would dilute the error ratio.
UNRECORDED_PATHS = {"/health", "/metrics", "/ready"}


class OutboxCollector(Collector):
    """Reads the size of the backlog during each scrape."""

    def __init__(self, database: Database) -> None:
        self._database = database

    def collect(self) -> Iterator[GaugeMetricFamily]:
        try:
            with self._database.connection() as conn:
                pending = outbox.count(conn)
        except psycopg.Error as error:
            # Report no sample, because 0 would mean that all is well.
            logger.warning("can't count the notifications: %s", error)
            return
        yield GaugeMetricFamily(
            "outbox_pending_notifications", "Notifications to be delivered.", pending
        )


def init_app(app: Flask, *collectors: Collector) -> None:
    registry = CollectorRegistry()
    for collector in collectors:
        registry.register(collector)
    requests = Counter(
        "http_requests_total", "Requests handled.", LABELS, registry=registry
    )
    durations = Histogram(
        "http_request_duration_seconds", "Request latency.", LABELS, registry=registry
    )

    @app.after_request
    def record(response: Response) -> Response:
        if request.path not in UNRECORDED_PATHS:
            # Each label value creates a series, so clients must not choose them.
            method = request.method if request.method in list(HTTPMethod) else "other"
            route = request.url_rule.rule if request.url_rule else "unmatched"
            labels = (method, route, response.status_code)
            requests.labels(*labels).inc()
            durations.labels(*labels).observe(time.monotonic() - g.started)
        return response

    @app.get("/metrics")
    def scrape() -> Response:
        return Response(generate_latest(registry), content_type=CONTENT_TYPE)
