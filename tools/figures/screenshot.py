#!/usr/bin/env python3
"""Regenerates docs/watch.svg from the real watch screen. Needs tmux.

usage: screenshot.py [BACKLINGS]   (default: target/debug/backlings)
"""

import html
import pathlib
import re
import shlex
import subprocess
import sys
import tempfile
import time

ROOT = pathlib.Path(__file__).resolve().parents[2]
EXERCISE = "01_data_structures/two_sum"
MISTAKE = "pairs_with_itself"
COLUMNS, ROWS = 88, 23
CELL_WIDTH, LINE_HEIGHT, MARGIN = 8.4, 18, 16
COLORS = ["#484f58", "#ff7b72", "#3fb950", "#d29922", "#58a6ff", "#bc8cff", "#39c5cf", "#e6edf3"]


def capture(backlings: pathlib.Path, temp: pathlib.Path) -> str:
    """Saves a known wrong answer in a new workspace and returns the screen that it produces."""
    workspace = temp / "my-backlings"
    init = [str(backlings), "init", str(workspace), "--no-git", "--roadmap", "junior"]
    subprocess.run(init, check=True, capture_output=True)
    name = EXERCISE.split("/")[1]
    solution = ROOT / "solutions" / EXERCISE
    answer = workspace / "exercises" / EXERCISE / f"{name}.rs"
    diff = solution / f"wrong/{MISTAKE}.diff"
    subprocess.run(["patch", "-s", "-o", answer, solution / answer.name, diff], check=True)

    def tmux(*args: str) -> str:
        command = ["tmux", "-u", "-S", str(temp / "tmux"), *args]
        return subprocess.run(command, check=True, capture_output=True, text=True).stdout

    watch = shlex.join([str(backlings), "watch", name])
    tmux("new-session", "-d", "-c", str(workspace), "-x", str(COLUMNS), "-y", str(ROWS), watch)
    try:
        deadline = time.monotonic() + 300
        while time.monotonic() < deadline:
            screen = tmux("capture-pane", "-p", "-e")
            if "tests failed" in screen:
                return screen
            if "Esc" in screen:
                tmux("send-keys", "Escape")
            time.sleep(0.5)
        sys.exit(f"watch mode did not show a verdict:\n{screen}")
    finally:
        tmux("kill-server")


def restyle(style: dict[str, str], codes: str) -> None:
    """Applies the parameters of one ANSI SGR sequence."""
    for code in re.findall(r"38;5;\d+|\d+", codes or "0"):
        number = int(code.split(";")[-1])
        if ";" in code or 30 <= number <= 37 or 90 <= number <= 97:
            style["fill"] = COLORS[number % 8 if ";" in code else number % 10]
        elif number == 0:
            style.clear()
        elif number == 1:
            style["font-weight"] = "bold"
        elif number == 2:
            style["fill-opacity"] = "0.65"
        elif number == 39:
            style.pop("fill", None)


def to_svg(screen: str) -> str:
    width, height = round(COLUMNS * CELL_WIDTH) + 2 * MARGIN, ROWS * LINE_HEIGHT + 2 * MARGIN
    lines = [
        (
            f'<svg xmlns="http://www.w3.org/2000/svg" width="{width}" height="{height}" fill="{COLORS[7]}" '
            'font-family="Menlo, Consolas, DejaVu Sans Mono, monospace" font-size="14">'
        ),
        f'<rect width="{width}" height="{height}" rx="8" fill="#0d1117"/>',
    ]
    style: dict[str, str] = {}
    without_links = re.sub(r"\x1b\]8;.*?(?:\x1b\\|\x07)", "", screen)
    for row, line in enumerate(without_links.splitlines()):
        spans = ""
        for codes, text in re.findall(r"\x1b\[([\d;]*)m|([^\x1b]+)", line):
            if text:
                attributes = "".join(f' {key}="{value}"' for key, value in style.items())
                spans += f"<tspan{attributes}>{html.escape(text)}</tspan>"
            else:
                restyle(style, codes)
        if spans:
            lines.append(
                f'<text x="{MARGIN}" y="{MARGIN + 14 + row * LINE_HEIGHT}" xml:space="preserve">{spans}</text>'
            )
    return "\n".join([*lines, "</svg>\n"])


if __name__ == "__main__":
    binary = pathlib.Path(sys.argv[1]) if len(sys.argv) > 1 else ROOT / "target/debug/backlings"
    with tempfile.TemporaryDirectory() as directory:
        (ROOT / "docs/watch.svg").write_text(
            to_svg(capture(binary.resolve(), pathlib.Path(directory)))
        )
