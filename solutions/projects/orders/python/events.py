"""The messages about changes of state."""

import json
import traceback
from collections.abc import Callable

import orders
from aws import client
from infrastructure import TOPIC
from orders import Order
from runtime import Json


def announce(event: Json) -> None:
    """If a call fails, Lambda retries the whole batch, which only causes duplicates."""
    for record in event["Records"]:
        old = record["dynamodb"].get("OldImage", {})
        new = record["dynamodb"].get("NewImage")
        if new is None or new["state"] == old.get("state"):
            continue
        state = new["state"]["S"]
        client("sns").publish(
            TopicArn=topic_arn(record["eventSourceARN"]),
            Message=json.dumps({"id": new["id"]["S"], "state": state}),
            MessageAttributes={"state": {"DataType": "String", "StringValue": state}},
        )


def topic_arn(stream_arn: str) -> str:
    """The topic is in the same region and account as the table."""
    _, partition, _, region, account, _ = stream_arn.split(":", 5)
    return f"arn:{partition}:sns:{region}:{account}:{TOPIC}"


def consumer(state: str, step: Callable[[Order], None]) -> Callable[[Json], object]:
    """Returns a handler that runs `step` on each order that is still in `state`."""

    def handle_message(body: str) -> None:
        order = orders.load(json.loads(body)["id"])
        if order is None:
            raise LookupError(f"no such order: {body}")
        if order.state == state:
            step(order)

    def handle_batch(event: Json) -> Json:
        failures = []
        for record in event["Records"]:
            try:
                handle_message(record["body"])
            except Exception:  # noqa: BLE001
                traceback.print_exc()
                failures.append({"itemIdentifier": record["messageId"]})
        return {"batchItemFailures": failures}

    return handle_batch
