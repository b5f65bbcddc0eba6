"""User accounts."""

import uuid

from flask import Blueprint, g
from flask.typing import ResponseReturnValue

from conduit import auth
from conduit.api.serializers import user_json
from conduit.db import articles, users
from conduit.errors import ApiError
from conduit.models import User
from conduit.request_body import read_object
from conduit.schemas import LoginSchema, RegistrationSchema, UserUpdateSchema
from conduit.services import services

blueprint = Blueprint("users", __name__, url_prefix="/api")


@blueprint.post("/users")
def register() -> ResponseReturnValue:
    values = RegistrationSchema().load(read_object("user"))
    # Hashing is slow, so it happens before the transaction.
    values["password_hash"] = services().passwords.hash(values.pop("password"))
    user = User(id=str(uuid.uuid4()), **values)
    with services().database.transaction() as conn:
        users.insert(conn, user)
    return {"user": user_json(user, services().tokens.issue(user.id))}, 201


@blueprint.post("/users/login")
def login() -> ResponseReturnValue:
    values = LoginSchema().load(read_object("user"))
    services().login_limiter.check(values["email"])
    user = check_credentials(values["email"], values["password"])
    services().login_limiter.record(values["email"], succeeded=user is not None)
    if user is None:
        raise ApiError(401, {"credentials": "are invalid"})
    return {"user": user_json(user, services().tokens.issue(user.id))}


@blueprint.get("/user")
def get_user() -> ResponseReturnValue:
    return {"user": user_json(auth.require_user(), auth.read_token())}


@blueprint.put("/user")
def update_user() -> ResponseReturnValue:
    user = auth.require_user()
    values = UserUpdateSchema().load(read_object("user"), partial=True)
    # An empty bio or image is stored as null. No other field can be empty.
    changes = {name: value or None for name, value in values.items()}
    if password := changes.pop("password", None):
        changes["password_hash"] = services().passwords.hash(password)
    with (
        services().cache.invalidating() as stale,
        services().router.write(user) as conn,
    ):
        user = users.update(conn, user.id, changes)
        # Each cached article contains its author's profile. The user's row is now
        # locked, so they can't publish or rename an article until the commit.
        stale.update(articles.slugs_by_author(conn, user.id))
    return {"user": user_json(user, auth.read_token())}


@blueprint.delete("/user")
def delete_user() -> ResponseReturnValue:
    user = auth.require_user()
    with (
        services().cache.invalidating() as stale,
        services().router.write(user) as conn,
    ):
        stale.update(users.delete(conn, user.id))
    return "", 204


@blueprint.get("/user/balance")
def get_balance() -> ResponseReturnValue:
    user = auth.require_user()
    return {"balance": services().payments.balance(user.id, g.trace)}


def check_credentials(email: str, password: str) -> User | None:
    with services().database.connection() as conn:
        user = users.find_by_email(conn, email)
    if user is None:
        # Take as long as a real check, so timing doesn't reveal who has an account.
        services().passwords.hash(password)
        return None
    is_correct = services().passwords.verify(password, user.password_hash)
    return user if is_correct else None
