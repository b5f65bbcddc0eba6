"""The JSON in responses. Fields are listed one by one, so none leaks by accident."""

from datetime import UTC, datetime
from typing import Any

from conduit.models import Article, Comment, Profile, Tip, User


def user_json(user: User, token: str) -> dict[str, Any]:
    return {
        "username": user.username,
        "email": user.email,
        "bio": user.bio,
        "image": user.image,
        "token": token,
    }


def profile_json(profile: Profile) -> dict[str, Any]:
    return {
        "username": profile.username,
        "bio": profile.bio,
        "image": profile.image,
        "following": profile.following,
    }


def article_json(article: Article) -> dict[str, Any]:
    return {**article_preview_json(article), "body": article.body}


def article_preview_json(article: Article) -> dict[str, Any]:
    return {
        "slug": article.slug,
        "title": article.title,
        "description": article.description,
        "summary": article.description,
        "language": article.language,
        "tagList": article.tags,
        "createdAt": timestamp(article.created_at),
        "updatedAt": timestamp(article.updated_at),
        "favorited": article.favorited,
        "favoritesCount": article.favorites_count,
        "commentsCount": article.comments_count,
        "author": profile_json(article.author),
    }


def comment_json(comment: Comment) -> dict[str, Any]:
    return {
        "id": comment.id,
        "body": comment.body,
        "createdAt": timestamp(comment.created_at),
        "updatedAt": timestamp(comment.created_at),  # Comments can't be edited.
        "author": profile_json(comment.author),
    }


def tip_json(tip: Tip) -> dict[str, Any]:
    return {
        "id": tip.id,
        "amount": tip.request.amount,
        "status": tip.status,
        "article": tip.current_slug,
    }


def timestamp(time: datetime) -> str:
    """Uses RFC 3339. Flask would format a datetime like an HTTP Date header."""
    return time.astimezone(UTC).isoformat(timespec="microseconds")
