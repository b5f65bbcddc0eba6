"""Runs Moto on the loopback port in the first argument, with only the services that store data.

Moto checks no credentials, so every user of the machine can call it. `moto_server` would let them
run code, because Lambda and Batch start containers, and CloudFormation's YAML can call Python.
"""

import os
import sys

PORT = sys.argv[1]
SERVICES = {
    "dynamodb",
    "dynamodbstreams",
    "ec2",
    "iam",
    "logs",
    "s3",
    "s3control",
    "sns",
    "sqs",
    "ssm",
    "sts",
}


def forbid_connections(event, _arguments):
    """Keeps a request from reaching another server, as an SNS subscription to a URL would."""
    if event == "socket.connect":
        raise PermissionError("backlings doesn't let Moto connect to other servers")


def main():
    # Moto reads these while it is being imported.
    os.environ["MOTO_PORT"] = PORT
    os.environ["MOTO_DISABLE_GLOBAL_CORS"] = "true"
    # Loading a thousand machine images would delay every run's first request to EC2.
    os.environ["MOTO_EC2_LOAD_DEFAULT_AMIS"] = "false"

    from moto.moto_server.werkzeug_app import DomainDispatcherApplication, create_backend_app
    from werkzeug.exceptions import Forbidden
    from werkzeug.serving import run_simple

    def create_app(service):
        if service in SERVICES:
            return create_backend_app(service)
        return Forbidden(f"backlings doesn't run Moto's {service} service.")

    services = DomainDispatcherApplication(create_app)
    control_api = create_backend_app("moto_api")

    def app(environ, start_response):
        is_reset = environ["PATH_INFO"] == "/moto-api/reset"
        handler = control_api if is_reset else services
        return handler(environ, start_response)

    sys.addaudithook(forbid_connections)
    run_simple("127.0.0.1", int(PORT), app, threaded=True)


main()
