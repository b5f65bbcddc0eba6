from __future__ import annotations


def read(layers: list[dict[str, str | None]], path: str) -> str | None:
    for layer in reversed(layers):
        if path in layer:
            return layer[path]
    return None
