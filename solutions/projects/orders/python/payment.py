"""Charges an order's card, and compensates for the reservation if it is declined."""

import json
import os
from http import HTTPStatus
from urllib.error import HTTPError
from urllib.request import Request, urlopen

import orders
import stock
from orders import Order

TIMEOUT_SECONDS = 30


def charge(order: Order) -> None:
    charge_id = call_bank(order)
    if charge_id is None:
        stock.release(order, "declined")
    else:
        orders.advance(order, state="paid", charge_id=charge_id)


def call_bank(order: Order) -> str | None:
    """Returns the charge's ID, or None for a decline. An unknown outcome raises."""
    body = {"order": order.id, "card": order.card, "amount": order.total}
    headers = {"Content-Type": "application/json", "Idempotency-Key": order.id}
    url = os.environ["BANK_URL"] + "/charges"
    request = Request(url, json.dumps(body).encode(), headers)
    try:
        with urlopen(request, timeout=TIMEOUT_SECONDS) as response:
            return str(json.load(response)["id"])
    except HTTPError as error:
        error.close()
        if error.code == HTTPStatus.PAYMENT_REQUIRED:
            return None
        raise
