"""The functions behind API Gateway."""

import json
import re

import orders
from orders import Order
from runtime import Json

NAME = re.compile(r"[A-Za-z0-9_-]{1,64}")
MAX_SKUS = 10
MAX_QUANTITY = 100


def place_order(event: Json) -> Json:
    try:
        order = parse_order(event)
    except ValueError as error:
        return respond(400, {"error": str(error)})
    stored = orders.create(order)
    if (stored.card, stored.items) != (order.card, order.items):
        return respond(422, {"error": "this key was used for a different order"})
    return respond(202, {"id": stored.id, "state": stored.state})


def get_order(event: Json) -> Json:
    order = orders.load(event["pathParameters"]["id"])
    if order is None:
        return respond(404, {"error": "no such order"})
    return respond(200, {"id": order.id, "state": order.state, "items": order.items})


def parse_order(event: Json) -> Order:
    key = event["headers"].get("idempotency-key", "")
    if not NAME.fullmatch(key):
        raise ValueError("Idempotency-Key is missing or invalid")
    match json.loads(event.get("body", "")):
        case {"card": str(card), "items": dict(items)} if card and are_valid(items):
            return Order(key, "placed", card, items)
    raise ValueError("the card or the items are missing or invalid")


def are_valid(items: Json) -> bool:
    # isinstance would accept True as an int.
    return 1 <= len(items) <= MAX_SKUS and all(
        NAME.fullmatch(sku) and type(quantity) is int and 1 <= quantity <= MAX_QUANTITY
        for sku, quantity in items.items()
    )


def respond(status: int, body: Json) -> Json:
    headers = {"Content-Type": "application/json"}
    return {"statusCode": status, "headers": headers, "body": json.dumps(body)}
