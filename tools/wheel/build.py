"""Builds the wheel for this machine's platform, with backlings and the prebuilt tests.

The wheel is written to target/wheel/dist. target/wheel/programs gets the same two programs, for the
release archive.
"""

import argparse
import re
import shutil
import subprocess
import sys
import venv
import zipfile
from pathlib import Path

import sbom

ROOT = Path(__file__).resolve().parents[2]
PROJECT = ROOT / "target/wheel"
MATURIN = "maturin==1.17.1"
MAX_BYTES = 75_000_000


def run(*command: str | Path, cwd: Path = ROOT) -> None:
    subprocess.run(command, cwd=cwd, check=True)


def install_maturin() -> Path:
    tools = ROOT / "target/wheel-tools"
    if not tools.exists():
        venv.create(tools, with_pip=True)
    scripts = tools / ("Scripts" if sys.platform == "win32" else "bin")
    run(scripts / "pip", "install", "--quiet", "--disable-pip-version-check", MATURIN)
    return scripts / "maturin"


def manylinux_tag(programs: list[Path]) -> str:
    """Names the oldest glibc that all programs run on. maturin only inspects the one it builds."""
    headers = subprocess.check_output(["objdump", "--private-headers", *programs], text=True)
    minor = max(map(int, re.findall(r"GLIBC_2\.(\d+)", headers)))
    return f"manylinux_2_{minor}"


def extract_programs(wheel: Path, directory: Path) -> None:
    directory.mkdir()
    with zipfile.ZipFile(wheel) as archive:
        for name in archive.namelist():
            if ".data/scripts/" in name:
                program = directory / Path(name).name
                program.write_bytes(archive.read(name))
                program.chmod(0o755)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--profile", default="optimised", help="cargo profile of backlings itself")
    profile = parser.parse_args().profile
    cargo_options = ("--locked", "--profile", profile)

    shutil.rmtree(PROJECT, ignore_errors=True)
    scripts = PROJECT / "data/scripts"
    scripts.mkdir(parents=True)
    here = Path(__file__).parent
    shutil.copytree(here / "backlings", PROJECT / "python/backlings")
    for file in (here / "pyproject.toml", here / "description.md", *ROOT.glob("*LICENSE*")):
        shutil.copy(file, PROJECT)

    run("cargo", "run", *cargo_options, "--", "dev", "prebuild", scripts)
    # rustc leaves debug info next to the executable on macOS and Windows.
    for extra in scripts.glob("*.dSYM"):
        shutil.rmtree(extra)
    for extra in scripts.glob("*.pdb"):
        extra.unlink()
    [tests] = scripts.iterdir()
    (PROJECT / "backlings.cdx.json").write_text(sbom.render(ROOT, tests))
    options = ["--out", "dist", *cargo_options]
    if sys.platform == "linux":
        backlings = ROOT / "target" / ("debug" if profile == "dev" else profile) / "backlings"
        options += ["--compatibility", manylinux_tag([backlings, tests])]
    run(install_maturin(), "build", *options, cwd=PROJECT)

    [wheel] = PROJECT.glob("dist/*.whl")
    extract_programs(wheel, PROJECT / "programs")
    size = wheel.stat().st_size
    print(f"{wheel.relative_to(ROOT)}: {size / 1e6:.1f} MB")
    if size > MAX_BYTES and profile != "dev":
        sys.exit(f"The wheel is larger than {MAX_BYTES / 1e6:.0f} MB.")


if __name__ == "__main__":
    main()
