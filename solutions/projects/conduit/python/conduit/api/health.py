"""Health checks."""

from flask import Blueprint
from flask.typing import ResponseReturnValue

from conduit import lifecycle
from conduit.errors import ApiError

blueprint = Blueprint("health", __name__)


@blueprint.get("/health")
def health() -> ResponseReturnValue:
    return {"status": "ok"}


@blueprint.get("/ready")
def ready() -> ResponseReturnValue:
    # If this checked the database, an outage would remove every replica at once.
    if lifecycle.stopping.is_set():
        raise ApiError(503, {"ready": "is shutting down"})
    return {"status": "ready"}
