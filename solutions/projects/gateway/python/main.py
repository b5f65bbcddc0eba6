"""An API gateway."""

import json
import os
import threading
from pathlib import Path

from admin import Admin
from proxy import Proxy
from server import Server
from service import Service


def main() -> None:
    path = Path(os.environ.get("GATEWAY_CONFIG", "gateway.json"))
    config = json.loads(path.read_bytes())
    services = {name: Service(it) for name, it in config["services"].items()}
    Proxy.routes = {it["prefix"]: services[it["service"]] for it in config["routes"]}
    Proxy.api_keys = config.get("api_keys", {})
    if "admin_port" in config:
        Admin.pools = {name: it.pool for name, it in services.items() if it.pool.ttl}
        admin = Server(("127.0.0.1", config["admin_port"]), Admin)
        threading.Thread(target=admin.serve_forever, daemon=True).start()
    host = os.environ.get("HOST", "127.0.0.1")
    port = int(os.environ.get("PORT", "8080"))
    with Server((host, port), Proxy) as server:
        print(f"listening on {host}:{port}")
        server.serve_forever()


if __name__ == "__main__":
    main()
