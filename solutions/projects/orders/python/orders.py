"""The orders table."""

from contextlib import suppress
from dataclasses import asdict, dataclass

from aws import client, from_item, to_item
from runtime import Json

TABLE = "orders"


@dataclass(frozen=True)
class Order:
    id: str
    state: str
    card: str
    items: dict[str, int]
    total: int | None = None
    charge_id: str | None = None


def create(order: Order) -> Order:
    """Stores the order unless its ID is taken, and returns the one in the table."""
    db = client("dynamodb")
    values = {name: it for name, it in asdict(order).items() if it is not None}
    try:
        db.put_item(
            TableName=TABLE,
            Item=to_item(values),
            ConditionExpression="attribute_not_exists(id)",
            ReturnValuesOnConditionCheckFailure="ALL_OLD",
        )
    except db.exceptions.ConditionalCheckFailedException as error:
        return parse(error.response["Item"])
    return order


def load(order_id: str) -> Order | None:
    key = to_item({"id": order_id})
    found = client("dynamodb").get_item(TableName=TABLE, Key=key, ConsistentRead=True)
    return parse(found["Item"]) if "Item" in found else None


def parse(item: Json) -> Order:
    values = from_item(item)
    return Order(
        id=values["id"],
        state=values["state"],
        card=values["card"],
        items={sku: int(quantity) for sku, quantity in values["items"].items()},
        total=int(values["total"]) if "total" in values else None,
        charge_id=values.get("charge_id"),
    )


def transition(order: Order, **changes: object) -> Json:
    """Returns an update that only applies if the state is still the one we read."""
    values = {f":{name}": value for name, value in changes.items()}
    return {
        "TableName": TABLE,
        "Key": to_item({"id": order.id}),
        "UpdateExpression": "SET " + ", ".join(f"#{it} = :{it}" for it in changes),
        "ConditionExpression": "#state = :from",
        "ExpressionAttributeNames": {f"#{name}": name for name in changes},
        "ExpressionAttributeValues": to_item({":from": order.state, **values}),
    }


def advance(order: Order, **changes: object) -> None:
    """Applies a transition, unless another invocation has moved the order on."""
    db = client("dynamodb")
    with suppress(db.exceptions.ConditionalCheckFailedException):
        db.update_item(**transition(order, **changes))
