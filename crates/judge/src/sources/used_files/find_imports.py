"""Prints the top-level modules that the code on standard input imports, one per line."""

from __future__ import annotations

import ast
import sys


def imported(node: ast.AST) -> list[str]:
    if isinstance(node, ast.Import):
        return [alias.name for alias in node.names]
    if isinstance(node, ast.ImportFrom) and node.module and not node.level:
        return [node.module]
    if isinstance(node, ast.Call):
        function = getattr(node.func, "id", None) or getattr(node.func, "attr", None)
        if function in ("__import__", "import_module"):
            return [str(it.value) for it in node.args[:1] if isinstance(it, ast.Constant)]
    return []


for node in ast.walk(ast.parse(sys.stdin.buffer.read())):
    for module in imported(node):
        sys.stdout.buffer.write(module.partition(".")[0].encode() + b"\n")
