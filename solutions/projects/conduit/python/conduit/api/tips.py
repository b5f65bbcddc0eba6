"""Tips, which the payments service charges in the background."""

from flask import Blueprint, request
from flask.typing import ResponseReturnValue

from conduit import auth
from conduit.api.serializers import tip_json
from conduit.db import articles, tips
from conduit.db.database import Connection
from conduit.errors import ApiError
from conduit.events import outbox
from conduit.events.contract import Event
from conduit.models import Tip, TipRequest
from conduit.request_body import read_object
from conduit.schemas import PaymentSchema
from conduit.services import services

blueprint = Blueprint("tips", __name__, url_prefix="/api")


@blueprint.post("/articles/<slug>/tips")
def create_tip(slug: str) -> ResponseReturnValue:
    user = auth.require_user()
    schema = PaymentSchema(only=("amount", "payment_method"))
    new = TipRequest(slug, **schema.load(read_object("tip")))
    key = request.headers.get("Idempotency-Key", "")
    if not 1 <= len(key) <= 255:
        raise ApiError(422, {"idempotency_key": "must have 1 to 255 characters"})
    with services().router.write(user) as conn:
        # Concurrent retries take turns on the user's row. The key is looked up before
        # the article, which may be gone by the time of a retry.
        tip = tips.find_by_key(conn, user.id, key) or start_tip(conn, user.id, key, new)
    if tip.request != new:
        raise ApiError(422, {"idempotency_key": "was used for another tip"})
    return {"tip": tip_json(tip)}, 202


@blueprint.get("/tips/<tip_id>")
def get_tip(tip_id: str) -> ResponseReturnValue:
    user = auth.require_user()
    with services().database.connection() as conn:
        return {"tip": tip_json(tips.get(conn, user.id, tip_id))}


def start_tip(conn: Connection, sender_id: str, key: str, new: TipRequest) -> Tip:
    article_id = articles.get_id(conn, new.slug, lock=True)
    author_id = articles.get(conn, new.slug, sender_id).author.user_id
    if author_id == sender_id:
        raise ApiError(403, {"article": "is your own"})
    tip = tips.insert(conn, sender_id, key, article_id, new)
    payment = {
        "id": tip.id,
        "payer": sender_id,
        "payee": author_id,
        "amount": new.amount,
        "paymentMethod": new.payment_method,
    }
    outbox.insert(conn, Event.TIP_REQUESTED, payment)
    return tip
