"""The stock table. It only changes in a transaction with an order's state."""

import orders
from aws import client, from_item, to_item
from orders import Order
from runtime import Json

TABLE = "stock"


def reserve(order: Order) -> None:
    total = total_price(order)
    if total is not None:
        updates = [take(sku, quantity) for sku, quantity in order.items.items()]
        if transact(orders.transition(order, state="reserved", total=total), *updates):
            return
    # If it was the order's own condition that failed, this changes nothing either.
    orders.advance(order, state="cancelled", reason="out_of_stock")


def release(order: Order, reason: str) -> None:
    updates = [put_back(sku, quantity) for sku, quantity in order.items.items()]
    transact(orders.transition(order, state="cancelled", reason=reason), *updates)


def total_price(order: Order) -> int | None:
    """Returns None if a SKU is unknown."""
    total = 0
    for sku, quantity in order.items.items():
        key = to_item({"sku": sku})
        found = client("dynamodb").get_item(
            TableName=TABLE, Key=key, ConsistentRead=True
        )
        if "Item" not in found:
            return None
        total += quantity * int(from_item(found["Item"])["price"])
    return total


def take(sku: str, quantity: int) -> Json:
    return {
        "TableName": TABLE,
        "Key": to_item({"sku": sku}),
        "UpdateExpression": "SET available = available - :n",
        "ConditionExpression": "available >= :n",
        "ExpressionAttributeValues": to_item({":n": quantity}),
    }


def put_back(sku: str, quantity: int) -> Json:
    return {
        "TableName": TABLE,
        "Key": to_item({"sku": sku}),
        "UpdateExpression": "ADD available :n",
        "ExpressionAttributeValues": to_item({":n": quantity}),
    }


def transact(*updates: Json) -> bool:
    """Returns False if a condition failed. Any other cancellation must be retried."""
    db = client("dynamodb")
    try:
        db.transact_write_items(TransactItems=[{"Update": it} for it in updates])
    except db.exceptions.TransactionCanceledException as error:
        reasons = [reason["Code"] for reason in error.response["CancellationReasons"]]
        if "ConditionalCheckFailed" not in reasons:
            raise
        return False
    return True
