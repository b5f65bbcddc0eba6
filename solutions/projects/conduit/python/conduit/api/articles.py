"""Single articles, and the list of tags."""

from typing import Any

from flask import Blueprint, request
from flask.typing import ResponseReturnValue

from conduit import auth
from conduit.api.serializers import article_json
from conduit.db import articles, favorites, idempotency_keys, tags
from conduit.db.database import Connection
from conduit.errors import ApiError
from conduit.models import Article, Draft
from conduit.request_body import read_object
from conduit.schemas import ArticleSchema, ArticleWithSummarySchema
from conduit.services import services

blueprint = Blueprint("articles", __name__, url_prefix="/api")


@blueprint.post("/articles")
def create_article() -> ResponseReturnValue:
    user = auth.require_user()
    draft = Draft(**read_article(partial=False))
    key = request.headers.get("Idempotency-Key", "")
    if len(key) > 255:
        raise ApiError(422, {"idempotency_key": "is too long"})
    # One transaction covers the lookup and both writes. Concurrent retries can't
    # both miss the key, and a crash can't leave an article without its key.
    with services().router.write(user) as conn:
        if key and (slug := idempotency_keys.find_slug(conn, user.id, key, draft)):
            return {"article": article_json(articles.get(conn, slug, user.id))}, 201
        article = articles.insert(conn, user.id, draft)
        if key:
            idempotency_keys.insert(conn, key, draft, article)
    return {"article": article_json(article)}, 201


@blueprint.get("/articles/<slug>")
def get_article(slug: str) -> ResponseReturnValue:
    viewer = auth.optional_user()
    viewer_id = viewer.id if viewer else None

    def load() -> dict[str, Any]:
        # The standby could refill the cache with what a write has just invalidated.
        with services().database.connection() as conn:
            return article_json(articles.get(conn, slug, viewer_id))

    # `favorited` and `following` depend on the user, so those reads aren't cached.
    return {"article": load() if viewer_id else services().cache.get(slug, load)}


@blueprint.put("/articles/<slug>")
def update_article(slug: str) -> ResponseReturnValue:
    user = auth.require_user()
    with (
        services().cache.invalidating() as stale,
        services().router.write(user) as conn,
    ):
        # Someone who may not edit the article gets 403, whatever they sent.
        article = lock_own_article(conn, slug, user.id)
        changes = read_article(partial=True)
        article = articles.update(conn, article, changes)
        stale.add(slug)
    return {"article": article_json(article)}


@blueprint.delete("/articles/<slug>")
def delete_article(slug: str) -> ResponseReturnValue:
    user = auth.require_user()
    with (
        services().cache.invalidating() as stale,
        services().router.write(user) as conn,
    ):
        article = lock_own_article(conn, slug, user.id)
        articles.delete(conn, article.id)
        stale.add(slug)
    return "", 204


@blueprint.post("/articles/<slug>/favorite")
def favorite(slug: str) -> ResponseReturnValue:
    user = auth.require_user()
    with (
        services().cache.invalidating() as stale,
        services().router.write(user) as conn,
    ):
        favorites.insert(conn, articles.get_id(conn, slug, lock=True), user.id)
        article = articles.get(conn, slug, user.id)
        stale.add(slug)
    return {"article": article_json(article)}


@blueprint.delete("/articles/<slug>/favorite")
def unfavorite(slug: str) -> ResponseReturnValue:
    user = auth.require_user()
    with (
        services().cache.invalidating() as stale,
        services().router.write(user) as conn,
    ):
        favorites.delete(conn, articles.get_id(conn, slug, lock=True), user.id)
        article = articles.get(conn, slug, user.id)
        stale.add(slug)
    return {"article": article_json(article)}


@blueprint.get("/tags")
def list_tags() -> ResponseReturnValue:
    return {"tags": services().router.read(auth.optional_user(), tags.in_use)}


def read_article(*, partial: bool) -> dict[str, Any]:
    fields = read_object("article")
    schema = ArticleWithSummarySchema() if "summary" in fields else ArticleSchema()
    return dict(schema.load(fields, partial=partial))


def lock_own_article(conn: Connection, slug: str, user_id: str) -> Article:
    articles.get_id(conn, slug, lock=True)
    article = articles.get(conn, slug, user_id)
    # Compare IDs, because a username can change hands.
    if article.author.user_id != user_id:
        raise ApiError(403, {"article": "forbidden"})
    return article
