"""Maps each method and path to the function that handles it."""

import re
from urllib.parse import unquote

import articles
import comments
import feed
import profiles
import users
from app import App
from web import ApiError, Request, Response


def health(app: App, request: Request) -> Response:
    return Response(200, {"status": "ok"})


# A {name} matches one segment of the path. The first route that matches wins.
ROUTES = [
    ("GET", "/health", health),
    ("POST", "/api/users", users.register),
    ("POST", "/api/users/login", users.login),
    ("GET", "/api/user", users.current_user),
    ("PUT", "/api/user", users.update_user),
    ("GET", "/api/profiles/{username}", profiles.get_profile),
    ("POST", "/api/profiles/{username}/follow", profiles.follow),
    ("DELETE", "/api/profiles/{username}/follow", profiles.unfollow),
    ("GET", "/api/articles", feed.list_articles),
    ("GET", "/api/articles/feed", feed.personal_feed),
    ("POST", "/api/articles", articles.create_article),
    ("GET", "/api/articles/{slug}", articles.get_article),
    ("PUT", "/api/articles/{slug}", articles.update_article),
    ("DELETE", "/api/articles/{slug}", articles.delete_article),
    ("POST", "/api/articles/{slug}/favorite", articles.favorite),
    ("DELETE", "/api/articles/{slug}/favorite", articles.unfavorite),
    ("POST", "/api/articles/{slug}/comments", comments.create_comment),
    ("GET", "/api/articles/{slug}/comments", comments.list_comments),
    ("DELETE", "/api/articles/{slug}/comments/{id}", comments.delete_comment),
    ("GET", "/api/tags", articles.list_tags),
]


def dispatch(app: App, request: Request) -> Response:
    for method, path, handler in ROUTES:
        pattern = path.replace("{", "(?P<").replace("}", ">[^/]+)")
        match = re.fullmatch(pattern, request.path)
        if method == request.method and match:
            for name, value in match.groupdict().items():
                request.params[name] = unquote(value)
            return handler(app, request)
    raise ApiError(404, {"path": "not found"})
