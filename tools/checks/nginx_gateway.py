"""Runs nginx as an answer to the gateway project, with the settings that it has an equivalent for.

Usage: nginx_gateway.py PATH_OF_NGINX
"""

import json
import os
import re
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

PROXY = """
    proxy_http_version 1.1;
    proxy_buffering off;
    proxy_redirect off;
    client_max_body_size 0;
    limit_req_status 429;
    access_log off;
"""


def location(name: str, service: dict[str, Any]) -> Iterator[str]:
    yield f"proxy_pass http://{name};"
    yield "proxy_set_header X-Forwarded-For $remote_addr;"
    timeout = service["timeout_ms"]
    if retry := service.get("retry"):
        yield "proxy_next_upstream error timeout invalid_header http_502 http_503 http_504;"
        yield f"proxy_next_upstream_tries {retry['attempts']};"
        yield f"proxy_next_upstream_timeout {timeout}ms;"
        timeout = min(timeout, retry["try_timeout_ms"])
    else:
        yield "proxy_next_upstream off; proxy_request_buffering off;"
    yield f"proxy_read_timeout {timeout}ms;"
    if slots := service.get("max_in_flight"):
        yield f"limit_conn {name}_slots {slots};"
    if service.get("auth"):
        yield "if ($user = '') { add_header WWW-Authenticate Bearer always; return 401; }"
        yield "proxy_set_header X-User-Id $user; proxy_set_header Authorization '';"
    else:
        yield "proxy_set_header X-User-Id '';"
    if limit := service.get("rate_limit"):
        # nginx's burst doesn't include the first request.
        burst = f"burst={limit['burst'] - 1} nodelay" if limit["burst"] > 1 else ""
        yield f"limit_req zone={name}_rate {burst};"


def http(config: dict[str, Any]) -> Iterator[str]:
    yield PROXY
    for module in ("client_body", "proxy", "fastcgi", "scgi", "uwsgi"):
        yield f"{module}_temp_path {module};"
    yield "map $http_authorization $user {"
    for key, user in config.get("api_keys", {}).items():
        yield f"'~^(?i:bearer) {re.escape(key)}$' {user};"
    yield "}"
    for name, service in config["services"].items():
        servers = "".join(f"server {it} max_fails=0;" for it in service["backends"])
        yield f"upstream {name} {{ {servers} }}"
        yield f"limit_conn_zone all zone={name}_slots:1m;"
        if limit := service.get("rate_limit"):
            per_minute = max(60_000 // limit["refill_ms"], 1)
            yield f"limit_req_zone $user zone={name}_rate:1m rate={per_minute}r/m;"
    yield f"server {{ listen 127.0.0.1:{os.environ['PORT']};"
    for route in config["routes"]:
        prefix, name = route["prefix"], route["service"]
        for match in (f"= {prefix}", prefix.rstrip("/") + "/"):
            yield f"location {match} {{ {' '.join(location(name, config['services'][name]))} }}"
    yield "}"


def main() -> None:
    source = Path(os.environ["GATEWAY_CONFIG"])
    directives = "\n".join(http(json.loads(source.read_bytes())))
    process = "daemon off; master_process off; pid nginx.pid; error_log stderr; events {}"
    # The default group of nginx is "nobody", which Debian calls "nogroup".
    process += " user nobody nogroup;"
    path = source.with_name("nginx.conf")
    path.write_text(f"{process}\nhttp {{ {directives} }}", "utf-8")
    os.execv(sys.argv[1], ["nginx", "-p", str(path.parent), "-c", str(path), "-e", "stderr"])


if __name__ == "__main__":
    main()
