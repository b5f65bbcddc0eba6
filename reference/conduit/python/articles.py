"""Handlers for articles and tags."""

from __future__ import annotations

from sqlite3 import Connection

import article_store
import auth
import idempotency
import validation
from app import App
from article_store import Article
from profiles import profile_json
from web import ApiError, Json, Request, Response

ARTICLE_RULES = {
    "title": validation.title,
    "description": validation.text,
    "body": validation.text,
    "tagList": validation.tag_list,
}


def create_article(app: App, request: Request) -> Response:
    user = auth.require_user(app, request)
    fields = validation.read_object(request, "article")
    fields.setdefault("tagList", [])
    values = validation.validate(fields, ARTICLE_RULES)
    key = idempotency.read_key(request)
    # One transaction covers the lookup and both writes. Concurrent retries can't
    # both miss the key, and a crash can't leave an article without its key.
    with app.database.transaction() as db:
        article = idempotency.find_article(db, user.id, key, values) if key else None
        if article is None:
            article = article_store.create(db, user.id, values)
            if key:
                idempotency.save_key(db, key, values, article)
        return Response(201, {"article": article_json(db, article, user.id)})


def get_article(app: App, request: Request) -> Response:
    viewer_id = auth.optional_user_id(app, request)
    with app.database.transaction() as db:
        article = article_store.find(db, request.params["slug"])
        return Response(200, {"article": article_json(db, article, viewer_id)})


def update_article(app: App, request: Request) -> Response:
    user = auth.require_user(app, request)
    with app.database.transaction() as db:
        article = find_own_article(db, request.params["slug"], user.id)
        fields = validation.read_object(request, "article")
        changes = validation.validate_present(fields, ARTICLE_RULES)
        article = article_store.update(db, article, changes)
        return Response(200, {"article": article_json(db, article, user.id)})


def delete_article(app: App, request: Request) -> Response:
    user = auth.require_user(app, request)
    with app.database.transaction() as db:
        article = find_own_article(db, request.params["slug"], user.id)
        article_store.delete(db, article.id)
        return Response(204)


def favorite(app: App, request: Request) -> Response:
    user = auth.require_user(app, request)
    with app.database.transaction() as db:
        article = article_store.find(db, request.params["slug"])
        article_store.add_favorite(db, article.id, user.id)
        return Response(200, {"article": article_json(db, article, user.id)})


def unfavorite(app: App, request: Request) -> Response:
    user = auth.require_user(app, request)
    with app.database.transaction() as db:
        article = article_store.find(db, request.params["slug"])
        article_store.remove_favorite(db, article.id, user.id)
        return Response(200, {"article": article_json(db, article, user.id)})


def list_tags(app: App, request: Request) -> Response:
    with app.database.transaction() as db:
        return Response(200, {"tags": article_store.all_tags(db)})


def find_own_article(db: Connection, slug: str, user_id: int) -> Article:
    article = article_store.find(db, slug)
    # Compare IDs, because a username can change hands.
    if article.author_id != user_id:
        raise ApiError(403, {"article": "forbidden"})
    return article


def article_json(db: Connection, article: Article, viewer_id: int | None) -> Json:
    return {
        "slug": article.slug,
        "title": article.title,
        "description": article.description,
        "body": article.body,
        "tagList": article_store.tags_of(db, article.id),
        "createdAt": article.created_at,
        "updatedAt": article.updated_at,
        "favorited": article_store.is_favorite(db, article.id, viewer_id),
        "favoritesCount": article_store.count_favorites(db, article.id),
        "author": profile_json(db, article.author_id, viewer_id),
    }
