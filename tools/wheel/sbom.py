"""Lists the crates of both programs as a CycloneDX software bill of materials (SBOM).

maturin's own SBOM only knows about backlings, and contains the path of the checkout.
"""

import json
import re
import subprocess
from pathlib import Path
from urllib.parse import quote

# cargo prints a path after the version of a crate that isn't from a registry.
CRATE = re.compile(r"(?P<name>\S+) v(?P<version>\S+)(?P<path> \(.*\))? \|(?P<license>.*)\|")


def crates(workspace: Path, packages: list[str]) -> dict[str, dict[str, object]]:
    """Describes the crates that `packages` link on this platform, by their SBOM references."""
    command = ["cargo", "tree", "--locked", "--edges=normal,no-proc-macro", "--prefix=none"]
    command += ["--color=never", "--format={p} |{l}|", *(f"--package={it}" for it in packages)]
    components = {}
    for crate in CRATE.finditer(subprocess.check_output(command, cwd=workspace, encoding="utf-8")):
        name, version = crate["name"], crate["version"]
        component: dict[str, object] = {"type": "library", "name": name, "version": version}
        if not crate["path"]:
            component["purl"] = f"pkg:cargo/{name}@{quote(version)}"
        if crate["license"]:
            component["licenses"] = [{"expression": re.sub(" */ *", " OR ", crate["license"])}]
        if name not in packages:
            components[f"{name}@{version}"] = component
    return components


def render(root: Path, tests: Path) -> str:
    """Returns the SBOM for the checkout in `root` and its prebuilt `tests`."""
    listing = (tests, "contents", "--exact", "--ignored", "--no-capture")
    contents = subprocess.check_output(listing, encoding="utf-8")
    [version] = re.findall(r"^version (.+)", contents, re.MULTILINE)
    groups = {f"group-{name}" for name in re.findall(r"^group (.+)", contents, re.MULTILINE)}
    programs = {
        "backlings": crates(root, ["backlings"]),
        "backlings-tests": crates(root / "kit/groups", sorted(groups)),
    }
    components: dict[str, dict[str, object]] = {}
    for name, linked in programs.items():
        components[name] = {"type": "application", "name": name, "version": version}
        components |= linked
    wheel = {"type": "application", "name": "backlings", "version": version}
    document = {
        "bomFormat": "CycloneDX",
        "specVersion": "1.5",
        "version": 1,
        "metadata": {"component": wheel | {"purl": f"pkg:pypi/backlings@{version}"}},
        "components": [{"bom-ref": ref} | components[ref] for ref in sorted(components)],
        "dependencies": [{"ref": name, "dependsOn": sorted(it)} for name, it in programs.items()],
    }
    return json.dumps(document, indent=2) + "\n"
