"""Structured logging, with one line of JSON for each request."""

import json
import logging
import sys
import time
from datetime import UTC, datetime

from flask import Flask, Response, g, has_request_context, request

from conduit.tracing import Trace

logger = logging.getLogger(__name__)


class JsonFormatter(logging.Formatter):
    """To add fields to a line, log it with extra={"fields": {...}}."""

    def format(self, record: logging.LogRecord) -> str:
        line = {
            "time": datetime.fromtimestamp(record.created, UTC).isoformat(),
            "level": record.levelname,
            "message": record.getMessage(),
            **getattr(record, "fields", {}),
        }
        if has_request_context() and "trace" in g:
            line.update(g.trace.log_fields())
        if record.exc_info:
            line["exception"] = self.formatException(record.exc_info)
        return json.dumps(line)


def init_app(app: Flask) -> None:
    handler = logging.StreamHandler(sys.stdout)
    handler.setFormatter(JsonFormatter())
    logging.basicConfig(handlers=[handler], level=logging.WARNING)
    logging.getLogger("conduit").setLevel(logging.INFO)
    # Pika logs several tracebacks for each connection error that it also raises.
    logging.getLogger("pika").setLevel(logging.CRITICAL)
    app.before_request(start_request)
    # This hook also runs for the responses of error handlers.
    app.after_request(log_request)


def start_request() -> None:
    g.trace = Trace.from_headers(dict(request.headers))
    g.started = time.monotonic()


def log_request(response: Response) -> Response:
    fields = {
        "method": request.method,
        "path": request.path,  # The query string may contain secrets.
        "status": response.status_code,
        "duration_ms": round((time.monotonic() - g.started) * 1000, 3),
    }
    logger.info("request", extra={"fields": fields})
    response.headers["X-Request-Id"] = g.trace.request_id
    return response
