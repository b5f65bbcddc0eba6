"""Turns exceptions into responses of the form {"errors": {KEY: [MESSAGE]}}."""

import logging

import psycopg
from flask import Flask
from flask.typing import ResponseReturnValue
from marshmallow import ValidationError
from werkzeug.exceptions import HTTPException

logger = logging.getLogger(__name__)

HTTP_ERROR_KEYS = {404: "path", 405: "method", 500: "server"}


class ApiError(Exception):
    """Ends a request with an error response. `errors` maps keys to messages."""

    def __init__(
        self, status: int, errors: dict[str, str], retry_after: int | None = None
    ) -> None:
        super().__init__(status, errors)
        self.status = status
        self.errors = errors
        self.headers = {"Retry-After": str(retry_after)} if retry_after else {}


def init_app(app: Flask) -> None:
    app.register_error_handler(HTTPException, handle_http_error)
    app.register_error_handler(ApiError, handle_api_error)
    app.register_error_handler(ValidationError, handle_validation_error)
    app.register_error_handler(psycopg.OperationalError, handle_database_outage)


def handle_http_error(error: HTTPException) -> ResponseReturnValue:
    """Replaces Flask's HTML pages, including the 500 for an unhandled exception."""
    status = error.code or 500
    key = HTTP_ERROR_KEYS.get(status, "request")
    headers = {**dict(error.get_headers()), "Content-Type": "application/json"}
    return {"errors": {key: [error.name.lower()]}}, status, headers


def handle_api_error(error: ApiError) -> ResponseReturnValue:
    errors = {key: [message] for key, message in error.errors.items()}
    return {"errors": errors}, error.status, error.headers


def handle_validation_error(error: ValidationError) -> ResponseReturnValue:
    errors = {}
    for key, messages in error.messages_dict.items():
        # For a list, marshmallow groups the messages by the index of the item.
        groups = messages.values() if isinstance(messages, dict) else [messages]
        errors[key] = sorted({message for group in groups for message in group})
    return {"errors": errors}, 422


def handle_database_outage(error: psycopg.OperationalError) -> ResponseReturnValue:
    """Covers a lost connection, and a timeout while waiting for the pool.

    The request isn't retried, because a commit may succeed without a response.
    """
    logger.warning("can't use the database: %s", error)
    return handle_api_error(
        ApiError(503, {"database": "is unavailable"}, retry_after=1)
    )
