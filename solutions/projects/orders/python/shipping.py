"""Stores a paid order's receipt, and ships the order."""

import json

import orders
from aws import client
from orders import Order

BUCKET = "receipts"


def ship(order: Order) -> None:
    receipt = {
        "id": order.id,
        "items": order.items,
        "total": order.total,
        "charge_id": order.charge_id,
    }
    # The receipt comes first, because nothing is retried once the order is shipped.
    client("s3").put_object(
        Bucket=BUCKET,
        Key=f"{order.id}.json",
        Body=json.dumps(receipt),
        ContentType="application/json",
    )
    orders.advance(order, state="shipped")
