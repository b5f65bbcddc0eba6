"""Handlers for user accounts."""

import auth
import passwords
import validation
from app import App
from user_store import User
from web import ApiError, Json, Request, Response

REGISTRATION_RULES = {
    "username": validation.username,
    "email": validation.new_email,
    "password": validation.new_password,
}
LOGIN_RULES = {"email": validation.email, "password": validation.text}
UPDATE_RULES = {
    **REGISTRATION_RULES,
    "bio": validation.optional_text,
    "image": validation.optional_text,
}


def register(app: App, request: Request) -> Response:
    fields = validation.read_object(request, "user")
    values = validation.validate(fields, REGISTRATION_RULES)
    password_hash = passwords.create_hash(values["password"], app.config.fast_hashing)
    user = app.users.create(values["username"], values["email"], password_hash)
    return Response(201, user_json(user, auth.issue_token(app, user)))


def login(app: App, request: Request) -> Response:
    fields = validation.read_object(request, "user")
    values = validation.validate(fields, LOGIN_RULES)
    app.throttle.check(values["email"])
    user = app.users.find_by_email(values["email"])
    if user is None:
        # Take as long as a real check, so timing doesn't reveal who has an account.
        passwords.create_hash(values["password"], app.config.fast_hashing)
    if user is None or not passwords.verify(values["password"], user.password_hash):
        app.throttle.record(values["email"], succeeded=False)
        raise ApiError(401, {"credentials": "are invalid"})
    app.throttle.record(values["email"], succeeded=True)
    return Response(200, user_json(user, auth.issue_token(app, user)))


def current_user(app: App, request: Request) -> Response:
    user = auth.require_user(app, request)
    return Response(200, user_json(user, auth.read_token(request)))


def update_user(app: App, request: Request) -> Response:
    user = auth.require_user(app, request)
    fields = validation.read_object(request, "user")
    changes = validation.validate_present(fields, UPDATE_RULES)
    if "password" in changes:
        changes["password_hash"] = passwords.create_hash(
            changes.pop("password"), app.config.fast_hashing
        )
    user = app.users.update(user.id, changes)
    return Response(200, user_json(user, auth.read_token(request)))


def user_json(user: User, token: str) -> Json:
    # The fields are listed one by one, so the password can't leak by accident.
    return {
        "user": {
            "username": user.username,
            "email": user.email,
            "bio": user.bio,
            "image": user.image,
            "token": token,
        }
    }
