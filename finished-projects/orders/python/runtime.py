"""A client of Lambda's Runtime API. You don't need to edit this file."""

import json
import os
import sys
import traceback
from collections.abc import Callable, Mapping
from http.client import HTTPConnection
from typing import Any

Json = dict[str, Any]

INVOCATION = "/2018-06-01/runtime/invocation"


def run(handlers: Mapping[str, Callable[[Json], object]]) -> None:
    """Passes each event to its function's handler. An exception fails that event."""
    address = os.environ.get("AWS_LAMBDA_RUNTIME_API")
    if not address:
        sys.exit(
            "AWS_LAMBDA_RUNTIME_API is not set. Start this with `backlings serve`."
        )
    api = HTTPConnection(address)
    while True:
        api.request("GET", f"{INVOCATION}/next")
        response = api.getresponse()
        event = json.load(response)
        request_id = response.headers["Lambda-Runtime-Aws-Request-Id"]
        name = response.headers["Lambda-Runtime-Invoked-Function-Arn"].split(":")[6]
        try:
            if name not in handlers:
                raise NotImplementedError(f"main.py has no handler for {name}")
            outcome, body = "response", json.dumps(handlers[name](event))
        except Exception as error:  # noqa: BLE001
            traceback.print_exc()
            report = {"errorType": type(error).__name__, "errorMessage": str(error)}
            outcome, body = "error", json.dumps(report)
        api.request("POST", f"{INVOCATION}/{request_id}/{outcome}", body.encode())
        api.getresponse().read()
