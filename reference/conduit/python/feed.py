"""Handlers for paginated lists of articles."""

from __future__ import annotations

import article_store
import auth
import validation
from app import App
from articles import article_json
from web import Json, Request, Response

PAGE_DEFAULTS = {"limit": "20", "offset": "0"}
PAGE_RULES = {
    "limit": lambda value: validation.integer(value, 1, 100),
    "offset": lambda value: validation.integer(value, 0, 1_000_000_000),
}


def list_articles(app: App, request: Request) -> Response:
    viewer_id = auth.optional_user_id(app, request)
    filters = {
        name: value
        for name, value in request.query.items()
        if name in ("tag", "author", "favorited")
    }
    return page_response(app, request, filters, viewer_id)


def personal_feed(app: App, request: Request) -> Response:
    user = auth.require_user(app, request)
    return page_response(app, request, {"follower_id": user.id}, user.id)


def page_response(
    app: App, request: Request, filters: Json, viewer_id: int | None
) -> Response:
    page = validation.validate({**PAGE_DEFAULTS, **request.query}, PAGE_RULES)
    with app.database.transaction() as db:
        articles, total = article_store.search(
            db, filters, page["limit"], page["offset"]
        )
        # This runs a few queries per article (the N+1 pattern). That is cheap in
        # SQLite, but with a database server, each would be a network round trip.
        entries = [article_json(db, article, viewer_id) for article in articles]
    for entry in entries:
        del entry["body"]
    return Response(200, {"articles": entries, "articlesCount": total})
