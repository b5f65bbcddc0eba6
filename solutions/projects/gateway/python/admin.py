"""The admin API."""

import json
import re
from typing import Any, ClassVar

from canary import Canary
from messages import Rejection
from pool import Pool
from server import Handler

PATH = re.compile(r"/services/([^/]+)(/canary|/instances/([0-9.]+:[0-9]+))?")


class Admin(Handler):
    pools: ClassVar[dict[str, Pool]]

    def respond(self) -> None:
        try:
            self.route()
        except Rejection as rejection:
            self.send_empty(rejection.status)

    def route(self) -> None:
        match = PATH.fullmatch(self.path)
        if not match or match[1] not in self.pools:
            raise Rejection(404)
        pool, rest, address = self.pools[match[1]], match[2], match[3]
        if self.command == "GET" and not rest:
            self.send_json(pool.status())
            return
        if self.command == "PUT" and address:
            pool.register(address, self.read_json(canary=bool)["canary"])
        elif self.command == "DELETE" and address:
            pool.deregister(address)
        elif self.command == "PUT" and rest == "/canary":
            body = self.read_json(percent=int, max_failures=int)
            if not 0 <= body["percent"] <= 100 or body["max_failures"] < 1:
                raise Rejection(400)
            pool.set_canary(Canary(body["percent"], body["max_failures"]))
        else:
            raise Rejection(404)
        self.send_empty(204)

    def read_json(self, **fields: type) -> dict[str, Any]:
        """Reads an object that must have fields of exactly these types."""
        try:
            body = json.loads(b"".join(self.body))
        except ValueError:
            raise Rejection(400) from None
        if isinstance(body, dict) and all(
            type(body.get(it)) is fields[it] for it in fields
        ):
            return body
        raise Rejection(400)

    def send_json(self, value: object) -> None:
        body = json.dumps(value).encode() + b"\n"
        length = ("Content-Length", str(len(body)))
        self.send_head(200, [("Content-Type", "application/json"), length])
        self.wfile.write(body)
