"""The objects that all requests share."""

from typing import cast

from flask import current_app

from conduit.cache import ArticleCache
from conduit.config import ConduitConfig
from conduit.db.database import Database
from conduit.db.router import Router
from conduit.login_limiter import LoginLimiter
from conduit.moderation import Moderation
from conduit.passwords import Passwords
from conduit.payments_client import PaymentsClient
from conduit.tokens import Tokens


class Services:
    def __init__(self, config: ConduitConfig, database: Database) -> None:
        self.database = database
        self.router = Router(database, config.standby)
        self.tokens = Tokens(config.token_secret, config.token_ttl_seconds)
        self.passwords = Passwords(fast=config.fast_hashing)
        self.login_limiter = LoginLimiter(
            self.database, config.login_limit, config.login_window_seconds
        )
        self.cache = ArticleCache(config.cache)
        self.moderation = Moderation(config.moderation)
        self.payments = PaymentsClient(config.payments)


def services() -> Services:
    """Returns the services of the application that is handling this request."""
    return cast(Services, current_app.extensions["conduit"])
