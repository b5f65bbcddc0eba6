"""What clients may send. A schema's `load` reports all invalid fields at once."""

from marshmallow import EXCLUDE, Schema, ValidationError, fields
from marshmallow.validate import Length, Range, Regexp


def not_blank(value: str) -> None:
    if not value.strip():
        raise ValidationError("Must not be blank.")


def no_nul(value: str) -> None:
    """PostgreSQL can't store the NUL character in text."""
    if "\0" in value:
        raise ValidationError("Must not contain NUL.")


# These patterns end in \Z, because $ would allow a line break at the end.
USERNAME = Regexp(r"[A-Za-z0-9_.-]{1,64}\Z", error="Not a valid username.")
EMAIL = Regexp(r"[^@\s]+@[^@\s]+\Z", error="Not a valid email address.")
LANGUAGE = Regexp(r"[a-z]{2}\Z", error="Must be two lowercase letters.")
IDENTIFIER = Regexp(r"[A-Za-z0-9_-]{1,64}\Z", error="Not a valid ID.")
AMOUNT = Range(1, 99_999_999)


class BaseSchema(Schema):
    class Meta:
        unknown = EXCLUDE


class RegistrationSchema(BaseSchema):
    username = fields.String(required=True, validate=USERNAME)
    email = fields.String(required=True, validate=[EMAIL, no_nul, Length(max=254)])
    password = fields.String(
        required=True, validate=[not_blank, no_nul, Length(min=8, max=128)]
    )


class UserUpdateSchema(RegistrationSchema):
    bio = fields.String(allow_none=True, validate=no_nul)
    image = fields.String(allow_none=True, validate=no_nul)


class LoginSchema(BaseSchema):
    email = fields.String(required=True, validate=[EMAIL, no_nul, Length(max=254)])
    password = fields.String(required=True, validate=[not_blank, no_nul])


class ArticleSchema(BaseSchema):
    title = fields.String(required=True, validate=[not_blank, no_nul, Length(max=200)])
    description = fields.String(required=True, validate=[not_blank, no_nul])
    body = fields.String(required=True, validate=[not_blank, no_nul])
    language = fields.String(load_default="en", validate=LANGUAGE)
    tags = fields.List(
        fields.String(validate=[not_blank, no_nul, Length(max=40)]),
        data_key="tagList",
        load_default=list,
        validate=Length(max=10),
    )


class ArticleWithSummarySchema(ArticleSchema):
    """For newer clients, which send the description as `summary`."""

    description = fields.String(
        data_key="summary", required=True, validate=[not_blank, no_nul]
    )


class CommentSchema(BaseSchema):
    body = fields.String(required=True, validate=[not_blank, no_nul])


class PageSchema(BaseSchema):
    limit = fields.Integer(load_default=20, validate=Range(1, 100))
    offset = fields.Integer(load_default=0, validate=Range(0, 1_000_000_000))


class PaymentSchema(BaseSchema):
    id = fields.String(required=True, validate=IDENTIFIER)
    payer = fields.String(required=True, validate=IDENTIFIER)
    payee = fields.String(required=True, validate=IDENTIFIER)
    # Without `strict`, marshmallow would accept "500", and turn 4.99 into 4.
    amount = fields.Integer(required=True, strict=True, validate=AMOUNT)
    payment_method = fields.String(
        data_key="paymentMethod", required=True, validate=IDENTIFIER
    )


class PayoutSchema(BaseSchema):
    id = fields.String(required=True, validate=IDENTIFIER)
    account = fields.String(required=True, validate=IDENTIFIER)
    amount = fields.Integer(required=True, strict=True, validate=AMOUNT)
