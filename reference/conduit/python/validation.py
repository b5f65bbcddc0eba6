"""Parses and validates what clients send."""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Mapping

from web import ApiError, Json, Request


class Invalid(Exception):
    """Raised by a rule to say what is wrong with a field's value."""


def read_object(request: Request, name: str) -> Json:
    """Returns the inner object of a request body such as {"user": {...}}."""
    try:
        document = json.loads(request.body)
        # Python's parser accepts NaN and unpaired surrogates such as "\ud800",
        # which can't be stored. Encoding the document again detects both.
        json.dumps(document, allow_nan=False, ensure_ascii=False).encode()
    except (ValueError, RecursionError):
        raise ApiError(422, {"body": "is not valid JSON"}) from None
    fields = document.get(name) if isinstance(document, dict) else None
    if not isinstance(fields, dict):
        raise ApiError(422, {"body": f"must contain the object '{name}'"})
    return fields


def validate(fields: Json, rules: Mapping[str, Callable[[object], object]]) -> Json:
    """Returns the fields that have a rule, or reports all invalid ones at once."""
    values = {}
    errors = {}
    for name, rule in rules.items():
        try:
            values[name] = rule(fields.get(name))
        except Invalid as error:
            errors[name] = str(error)
    if errors:
        raise ApiError(422, errors)
    return values


def validate_present(
    fields: Json, rules: Mapping[str, Callable[[object], object]]
) -> Json:
    """Validates a partial update, in which any field may be left out."""
    return validate(fields, {name: rules[name] for name in rules if name in fields})


def text(value: object) -> str:
    if not isinstance(value, str):
        raise Invalid("must be a string")
    if not value.strip():
        raise Invalid("can't be blank")
    return value


def short_text(value: object, maximum: int) -> str:
    string = text(value)
    if len(string) > maximum:
        raise Invalid(f"must have at most {maximum} characters")
    return string


def optional_text(value: object) -> str | None:
    if value is not None and not isinstance(value, str):
        raise Invalid("must be a string or null")
    return value or None


def username(value: object) -> str:
    name = text(value)
    if not re.fullmatch(r"[A-Za-z0-9_.-]{1,64}", name):
        raise Invalid("must be 1 to 64 letters, digits, '_', '-' or '.'")
    return name


def email(value: object) -> str:
    address = text(value)
    if not re.fullmatch(r"[^@\s]+@[^@\s]+", address):
        raise Invalid("is invalid")
    return address


def new_email(value: object) -> str:
    return email(short_text(value, 254))


def new_password(value: object) -> str:
    password = short_text(value, 128)
    if len(password) < 8:
        raise Invalid("is too short")
    return password


def title(value: object) -> str:
    return short_text(value, 200)


def tag_list(value: object) -> list[str]:
    if not isinstance(value, list):
        raise Invalid("must be an array")
    if len(value) > 10:
        raise Invalid("must have at most 10 tags")
    return [short_text(tag, 40) for tag in value]


def integer(value: object, minimum: int, maximum: int) -> int:
    """Parses a number from a query string."""
    digits = text(value)
    if (
        not re.fullmatch(r"[0-9]{1,18}", digits)
        or not minimum <= int(digits) <= maximum
    ):
        raise Invalid(f"must be an integer from {minimum} to {maximum}")
    return int(digits)


def parse_id(value: str) -> int | None:
    """Parses an ID, which is a positive number that fits in 64 bits."""
    return int(value) if re.fullmatch(r"[1-9][0-9]{0,17}", value) else None
