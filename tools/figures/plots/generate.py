"""Generates each plot in definitions/: the book's SVG file, and the text in the chapter's fence."""

import argparse
import re
import runpy
import sys
from pathlib import Path

import chart

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[2]
RELATIVE = HERE.relative_to(ROOT).as_posix()
IMAGES = ROOT / "kit" / "book" / "plots"
FENCE = re.compile(r"^(```figure plot=(\S+)[^\n]*\n).*?^```$", re.MULTILINE | re.DOTALL)


def generate() -> tuple[dict[Path, str], list[str]]:
    """Returns the contents that each file should have, and the problems to fix by hand."""
    plots: dict[str, chart.Plot] = {
        path.stem: runpy.run_path(str(path))["plot"]()
        for path in sorted((HERE / "definitions").glob("*.py"))
    }
    files = {IMAGES / f"{name}.svg": chart.svg(plot) for name, plot in plots.items()}
    used = set()

    def fill(fence: re.Match[str]) -> str:
        opening, name = fence.groups()
        used.add(name)
        return f"{opening}{chart.text(plots[name])}```" if name in plots else fence[0]

    for path in sorted((ROOT / "exercises").rglob("*.md")):
        source = path.read_text(encoding="utf-8")
        if FENCE.search(source):
            files[path] = FENCE.sub(fill, source)
    wanted = used | {path.stem for path in IMAGES.glob("*.svg")}
    problems = [f"{RELATIVE}/definitions/{name}.py is missing" for name in wanted - plots.keys()]
    problems += [f"no chapter has a ```figure plot={name} fence" for name in plots.keys() - used]
    return files, sorted(problems)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--check", action="store_true", help="only report outdated files")
    check = parser.parse_args().check
    files, problems = generate()
    for path, contents in files.items():
        if path.exists() and path.read_text(encoding="utf-8") == contents:
            continue
        if check:
            problems.append(f"{path.relative_to(ROOT)} is outdated; run {RELATIVE}/generate.py")
        else:
            path.write_text(contents, encoding="utf-8", newline="\n")
            print(f"wrote {path.relative_to(ROOT)}")
    for problem in problems:
        print(f"error: {problem}", file=sys.stderr)
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
