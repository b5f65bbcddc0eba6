"""The application factory."""

from flask import Flask

from conduit import errors, lifecycle, logs, metrics, request_body
from conduit.api import articles, comments, feed, health, profiles, users
from conduit.config import load_config
from conduit.outbox_worker import OutboxWorker
from conduit.services import Services


def create_app() -> Flask:
    """Builds the application. gunicorn calls this function at startup."""
    app = Flask(__name__, static_folder=None)
    config = load_config()
    services = app.extensions["conduit"] = Services(config)

    errors.init_app(app)
    logs.init_app(app)
    metrics.init_app(app, services.database)
    app.before_request(request_body.receive)

    app.register_blueprint(health.blueprint)
    if config.worker:
        worker = OutboxWorker(services.database, config.worker)
        lifecycle.start_thread(worker.run)
        return app

    app.register_blueprint(users.blueprint)
    app.register_blueprint(articles.blueprint)
    app.register_blueprint(comments.blueprint)
    app.register_blueprint(profiles.blueprint)
    app.register_blueprint(feed.blueprint)
    return app
