"""A client of Lambda's Runtime API. You don't need to edit this file."""

import inspect
import json
import os
import sys
import time
import traceback
from collections.abc import Callable, Mapping
from email.message import Message
from http.client import HTTPConnection
from typing import Any

Json = dict[str, Any]

INVOCATION = "/2018-06-01/runtime/invocation"


class Context:
    """A handler's second argument, with the names that it has on AWS."""

    function_version = "$LATEST"
    memory_limit_in_mb = "128"

    def __init__(self, headers: Message) -> None:
        self.aws_request_id = str(headers["Lambda-Runtime-Aws-Request-Id"])
        self.invoked_function_arn = str(headers["Lambda-Runtime-Invoked-Function-Arn"])
        self.function_name = self.invoked_function_arn.split(":")[6]
        self._deadline_ms = int(headers["Lambda-Runtime-Deadline-Ms"])

    def get_remaining_time_in_millis(self) -> int:
        return max(0, self._deadline_ms - int(time.time() * 1000))


def invoke(handler: Callable[..., object], event: Json, context: Context) -> object:
    """Passes the context too if the handler requires it or has a parameter for it."""
    signature = inspect.signature(handler)
    try:
        signature.bind(event)
        takes_context = list(signature.parameters)[1:2] == ["context"]
    except TypeError:
        takes_context = True
    return handler(event, context) if takes_context else handler(event)


def run(handlers: Mapping[str, Callable[..., object]]) -> None:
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
        context = Context(response.headers)
        request_id, name = context.aws_request_id, context.function_name
        try:
            if name not in handlers:
                raise NotImplementedError(f"main.py has no handler for {name}")
            result = invoke(handlers[name], event, context)
            outcome, body = "response", json.dumps(result)
        except Exception as error:  # noqa: BLE001
            traceback.print_exc()
            report = {"errorType": type(error).__name__, "errorMessage": str(error)}
            outcome, body = "error", json.dumps(report)
        api.request("POST", f"{INVOCATION}/{request_id}/{outcome}", body.encode())
        api.getresponse().read()
