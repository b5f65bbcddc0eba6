"""boto3's clients, and conversions to and from DynamoDB's typed attributes."""

from functools import cache
from typing import Any

import boto3
from boto3.dynamodb.types import TypeDeserializer, TypeSerializer

from runtime import Json


@cache
def client(service: str) -> Any:
    """Creates a client on first use, with the settings in the environment."""
    return boto3.client(service)


def to_item(values: Json) -> Json:
    """Turns {"n": 1} into {"n": {"N": "1"}}."""
    return {name: TypeSerializer().serialize(value) for name, value in values.items()}


def from_item(item: Json) -> Json:
    """Reverses `to_item`, except that every number becomes a Decimal."""
    return {name: TypeDeserializer().deserialize(value) for name, value in item.items()}
