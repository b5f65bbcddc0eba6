"""Look up a file in a stack of image layers

A process in a container opens a file. The image is a stack of layers, and several of them may have
an entry for that path. The union filesystem has to decide which version the process sees.

Implement `read`. `layers` is ordered from the bottom layer to the top. A layer maps a path to the
file's contents, or to `None` for a whiteout, which marks the file as deleted. There are no
directories, so two paths are unrelated unless they are equal.

1. Return the contents from the topmost layer that has an entry for the path.
2. If that entry is a whiteout, return `None`.
3. If no layer has an entry for the path, return `None`.
4. Don't modify the layers or their order, because other containers share them.

Example:

                   /etc/os     /app/run    /app/key
    layer 2                                None
    layer 1                    "new"       "s3cret"
    layer 0        "debian"    "old"

    read returns   "debian"    "new"       None

How it's tested: the tests check an example for each rule, then every stack of up to four layers in
which a file is missing, deleted, empty or replaced.
"""

from __future__ import annotations


def read(layers: list[dict[str, str | None]], path: str) -> str | None:
    raise NotImplementedError("step 1: find the topmost entry for the path")
