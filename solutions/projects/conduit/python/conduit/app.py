"""The application factory."""

from flask import Flask

from conduit import errors, lifecycle, logs, metrics, request_body, tip_results
from conduit.api import articles, comments, feed, health, profiles, tips, users
from conduit.config import (
    BrokerConfig,
    ConduitConfig,
    PaymentsConfig,
    Role,
    load_config,
)
from conduit.db.database import Database
from conduit.events.consumer import Consumer
from conduit.events.relay import Relay
from conduit.outbox_worker import OutboxWorker
from conduit.payments import handlers
from conduit.payments.app import init_payments
from conduit.services import Services


def create_app() -> Flask:
    """Builds the application. gunicorn calls this function at startup."""
    app = Flask(__name__, static_folder=None)
    config = load_config()
    database = Database(
        config.database_url, config.database_pool_size, config.database_timeout
    )

    errors.init_app(app)
    logs.init_app(app)
    app.before_request(lambda: request_body.receive(config.max_body_bytes))
    app.register_blueprint(health.blueprint)

    if isinstance(config.service, PaymentsConfig):
        init_payments(app, config.service, database)
    else:
        init_conduit(app, config.service, database)
    if config.broker and config.role is not Role.API:
        start_messaging(config.role, config.broker, database)
    return app


def init_conduit(app: Flask, config: ConduitConfig, database: Database) -> None:
    metrics.init_app(app, metrics.OutboxCollector(database))
    if config.worker:
        lifecycle.start_thread(OutboxWorker(database, config.worker).run)
        return

    app.extensions["conduit"] = Services(config, database)
    app.register_blueprint(users.blueprint)
    app.register_blueprint(articles.blueprint)
    app.register_blueprint(comments.blueprint)
    app.register_blueprint(profiles.blueprint)
    app.register_blueprint(feed.blueprint)
    app.register_blueprint(tips.blueprint)


def start_messaging(role: Role, config: BrokerConfig, database: Database) -> None:
    if role is Role.PAYMENTS:
        consumer = Consumer(config, database, "payments", handlers.handle)
    else:
        consumer = Consumer(config, database, "tips", tip_results.handle)
    lifecycle.start_thread(consumer.run)
    lifecycle.start_thread(Relay(config, database).run)
