"""Sets up the payments role."""

from flask import Flask

from conduit import lifecycle, metrics
from conduit.config import PaymentsConfig
from conduit.db.database import Database
from conduit.payments import api, webhooks
from conduit.payments.poller import Poller
from conduit.payments.services import Services


def init_payments(app: Flask, config: PaymentsConfig, database: Database) -> None:
    services = app.extensions["payments"] = Services(config, database)
    metrics.init_app(app)
    app.register_blueprint(api.blueprint)
    app.register_blueprint(webhooks.blueprint)
    lifecycle.start_thread(Poller(services).run)
