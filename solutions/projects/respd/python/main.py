"""respd, a Redis-compatible cache that runs on one asyncio event loop."""

import asyncio
import signal
import sys

from config import Config
from replication import follow
from server import Server


async def serve(config: Config) -> None:
    server = Server(config)
    listener = await asyncio.start_server(
        server.handle, config.host, config.port, backlog=1024
    )
    print(f"listening on {config.host}:{config.port}")
    tasks = [listener.serve_forever(), server.expire_periodically()]
    if server.aof:
        tasks.append(server.aof.sync_periodically())
    if config.primary:
        tasks.append(follow(config.primary, server.store))
    await asyncio.gather(*tasks)


def main() -> None:
    signal.signal(signal.SIGINT, signal.SIG_DFL)  # Ctrl-C exits without a traceback.
    try:
        asyncio.run(serve(Config()))
    except (OSError, OverflowError, ValueError) as error:
        sys.exit(f"respd: {error}")


if __name__ == "__main__":
    main()
