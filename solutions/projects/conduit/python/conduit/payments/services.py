"""The objects that the requests and background threads of this service share."""

from typing import cast

from flask import current_app

from conduit.config import PaymentsConfig
from conduit.db.database import Database
from conduit.payments.provider import Provider
from conduit.payments.settlement import Settlement


class Services:
    def __init__(self, config: PaymentsConfig, database: Database) -> None:
        self.config = config
        self.database = database
        self.provider = Provider(config.provider_url, config.provider_timeout)
        self.settlement = Settlement(database, config.fee_bps)


def services() -> Services:
    """Returns the services of the application that is handling this request."""
    return cast(Services, current_app.extensions["payments"])
