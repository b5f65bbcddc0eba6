"""Comments on articles."""

import re

from flask import Blueprint, g
from flask.typing import ResponseReturnValue

from conduit import auth
from conduit.api.serializers import comment_json
from conduit.db import articles, comments, outbox
from conduit.errors import ApiError
from conduit.request_body import read_object
from conduit.schemas import CommentSchema
from conduit.services import services

blueprint = Blueprint("comments", __name__, url_prefix="/api/articles/<slug>")


@blueprint.post("/comments")
def create_comment(slug: str) -> ResponseReturnValue:
    user = auth.require_user()
    # Each check costs money, so a request that would fail anyway is rejected first.
    with services().database.connection() as conn:
        article_id = articles.get_id(conn, slug)
    body = CommentSchema().load(read_object("comment"))["body"]

    # If this held a connection, a slow vendor would exhaust the pool.
    if not services().moderation.allows(body, g.trace):
        raise ApiError(422, {"body": "was rejected"})

    with (
        services().cache.invalidating() as stale,
        services().router.write(user) as conn,
    ):
        # During the check, another article may have taken the slug.
        if articles.get_id(conn, slug, lock=True) != article_id:
            raise ApiError(404, {"article": "not found"})
        comment = comments.insert(conn, article_id, user.id, body)
        outbox.insert(conn, comment.id, g.trace.headers())
        stale.add(slug)  # The cached article has `commentsCount`.
    return {"comment": comment_json(comment)}, 201


@blueprint.get("/comments")
def list_comments(slug: str) -> ResponseReturnValue:
    viewer = auth.optional_user()
    viewer_id = viewer.id if viewer else None
    found = services().router.read(
        viewer,
        lambda conn: comments.of_article(conn, articles.get_id(conn, slug), viewer_id),
    )
    return {"comments": [comment_json(comment) for comment in found]}


# With <int:comment_id>, Flask would reject a bad ID before the token is checked.
@blueprint.delete("/comments/<comment_id>")
def delete_comment(slug: str, comment_id: str) -> ResponseReturnValue:
    user = auth.require_user()
    with (
        services().cache.invalidating() as stale,
        services().router.write(user) as conn,
    ):
        article_id = articles.get_id(conn, slug, lock=True)
        comment = comments.get(conn, article_id, parse_id(comment_id), user.id)
        if comment.author.user_id != user.id:
            raise ApiError(403, {"comment": "forbidden"})
        comments.delete(conn, comment.id)
        stale.add(slug)
    return "", 204


def parse_id(text: str) -> int:
    # A longer number might not fit in the database's 64 bits.
    if not re.fullmatch(r"[0-9]{1,18}", text):
        raise ApiError(404, {"comment": "not found"})
    return int(text)
