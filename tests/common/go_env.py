#!/usr/bin/env python3
"""Installs Go and Go modules in DIR, and prints the variables that use them, as NAME=VALUE lines.

On Debian, the modules come from Debian's packages and are served as a file GOPROXY, so a project
builds without Go's module proxy and without changes. Other systems use their usual proxy.

Debian patches its modules, so never commit a go.sum that was written with these variables. Its
go-sqlite3 links to the library from libsqlite3-dev instead of compiling its own SQLite.
"""

import argparse
import hashlib
import json
import os
import platform
import re
import shutil
import subprocess
import sys
import tempfile
import zipfile
from pathlib import Path

# Debian's source is served under these versions even if Debian has others, so that an upload to
# Debian doesn't invalidate a reference's go.mod.
RELEASES = Path(__file__).with_name("go-modules.txt").read_text()
# A module that asked for a newer Go would raise the version in that go.mod.
NEWEST_GO_MINOR = 25

# Debian's packages by release, without `golang-` and `-dev`. The stable release's dependencies are
# listed explicitly, because Debian's own lists include everything that a module's tests import.
STABLE, TESTING = "trixie", "forky"
PACKAGES = {
    STABLE: [
        "github-beorn7-perks",
        "github-cespare-xxhash",
        "github-dgryski-go-rendezvous",
        "github-gorilla-websocket",
        "github-graph-gophers-graphql-go",
        "github-jackc-pgpassfile",
        "github-jackc-pgservicefile",
        "github-klauspost-compress",
        "github-mattn-go-sqlite3",
        "github-munnerz-goautoneg",
        "github-prometheus-client-golang",
        "github-prometheus-client-model",
        "github-prometheus-common",
        "github-prometheus-procfs",
        "github-rabbitmq-amqp091-go",
        "golang-x-crypto",
        "golang-x-sync",
        "golang-x-sys",
        "golang-x-text",
        "google-protobuf",
    ],
    # This release only supplies what the stable one lacks. An upload can add a dependency at any
    # time, so these packages' dependencies are looked up.
    TESTING: ["github-jackc-pgx-v5", "github-redis-go-redis"],
}
# The dependencies of those packages that only their tests and optional modules import.
UNUSED = {"github-stretchr-testify", "go.opencensus", "golang-x-tools"}


def run(*command: str | Path, cwd: Path | None = None) -> str:
    return subprocess.check_output(command, cwd=cwd, text=True)


def debian_mirror() -> str | None:
    """Returns the mirror that apt uses, or None if this system isn't Debian."""
    if sys.platform != "linux" or platform.freedesktop_os_release()["ID"] != "debian":
        return None
    release = platform.freedesktop_os_release()["VERSION_CODENAME"]
    query = ["--no-release-info", "--format=$(REPO_URI)", f"Release: {release}"]
    return next(iter(run("apt-get", "indextargets", *query).split()), None)


def download(mirror: str, release: str, directory: Path) -> None:
    """Downloads a release's packages, without changing the system's package lists."""
    keyring = "/usr/share/keyrings/debian-archive-keyring.gpg"
    sources = directory / "sources.list"
    sources.write_text(f"deb [signed-by={keyring} target=Packages] {mirror} {release} main\n")
    (directory / "lists/partial").mkdir(parents=True)
    options = [
        f"-oDir::Etc::SourceList={sources}",
        "-oDir::Etc::SourceParts=-",
        f"-oDir::State::Lists={directory}/lists",
        f"-oDir::Cache={directory}",
    ]
    run("apt-get", *options, "update", "--error-on=any")
    wanted, seen = set(PACKAGES[release]), {*PACKAGES[STABLE], *UNUSED}
    while wanted:
        run("apt-get", *options, "download", *(f"golang-{it}-dev" for it in wanted), cwd=directory)
        seen |= wanted
        wanted = dependencies(directory) - seen if release == TESTING else set()


def dependencies(directory: Path) -> set[str]:
    """Returns the Go libraries that the packages in `directory` depend on, without alternatives."""
    fields = (run("dpkg-deb", "--field", it, "Depends") for it in directory.glob("*.deb"))
    return set(re.findall(r"(?:^|, )golang-(\S+)-dev", ", ".join(fields)))


def module_version(module: str, debian_version: str) -> str:
    """Returns the upstream version, or the lowest valid one if Debian packaged a snapshot."""
    if upstream := re.match(r"(?:\d+:)?(\d+\.\d+\.\d+)", debian_version):
        return f"v{upstream[1]}"
    major = re.search(r"[/.]v(\d+)$", module)
    return f"v{major[1] if major else 0}.0.0"


def publish(package: Path, proxy: Path) -> None:
    """Adds a package's module to `proxy`, in the layout of the GOPROXY protocol."""
    unpacked = package.with_suffix("")
    run("dpkg-deb", "--extract", package, unpacked)
    gopath = unpacked / "usr/share/gocode/src"
    files = sorted(it for it in gopath.rglob("*") if it.is_file() and not it.is_symlink())
    if not files:
        # A transitional package only depends on its successor.
        return
    root = Path(os.path.commonpath([it.parent for it in files]))

    # The requirements are dropped, because Debian has other versions of them. With `-mod=mod`, Go
    # resolves each import to the one version that the proxy has.
    go_mod = f"module {root.relative_to(gopath)}\n"
    if (root / "go.mod").exists():
        go_mod = "".join(re.findall(r"(?m)^(?:module|go) .*\n", (root / "go.mod").read_text()))
    if (go := re.search(r"(?m)^go 1\.(\d+).*", go_mod)) and int(go[1]) >= NEWEST_GO_MINOR:
        go_mod = go_mod.replace(go[0], f"go 1.{NEWEST_GO_MINOR}.0")
    module = go_mod.split()[1].strip('"')
    packaged = module_version(module, run("dpkg-deb", "--field", package, "Version"))
    listed = re.search(rf"(?m)^{re.escape(module)} (.*)", RELEASES)
    version = listed[1] if listed else packaged
    if version != packaged:
        print(f"note: Debian's {packaged} stands in for {module} {version}", file=sys.stderr)

    directory = proxy / re.sub("[A-Z]", lambda it: "!" + it[0].lower(), module) / "@v"
    directory.mkdir(parents=True)
    (directory / "list").write_text(version + "\n")
    (directory / f"{version}.info").write_text(json.dumps({"Version": version}))
    (directory / f"{version}.mod").write_text(go_mod)
    with zipfile.ZipFile(directory / f"{version}.zip", "w") as archive:
        archive.writestr(f"{module}@{version}/go.mod", go_mod)
        for file in files:
            name = file.relative_to(root)
            if file.name != "go.mod" and "testdata" not in name.parts:
                # Debian patches in an import path that only resolves in GOPATH mode.
                source = file.read_bytes().replace(b'/cespare/xxhash"', b'/cespare/xxhash/v2"')
                archive.writestr(f"{module}@{version}/{name}", source)


def ensure_proxy(mirror: str, release: str, prefix: Path) -> Path:
    """Returns a Debian release's proxy directory, which is rebuilt when the lists change."""
    digest = hashlib.sha256(repr((PACKAGES, RELEASES)).encode()).hexdigest()
    proxy = prefix / f"proxy-{release}-{digest[:8]}"
    if not proxy.exists():
        with tempfile.TemporaryDirectory(dir=prefix) as name:
            scratch = Path(name)
            download(mirror, release, scratch)
            for package in scratch.glob("*.deb"):
                publish(package, scratch / "proxy")
            (scratch / "proxy").rename(proxy)
    return proxy


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("dir", type=Path, metavar="DIR")
    args = parser.parse_args()
    prefix = args.dir.resolve()
    prefix.mkdir(parents=True, exist_ok=True)

    toolchain = prefix / "toolchain"
    env = {
        "PATH": f"{toolchain}/bin:{os.environ['PATH']}",
        # go-nocgo doesn't bring a C compiler, but it can use the system's.
        "CC": "cc",
        "CGO_ENABLED": "1",
        "GOCACHE": f"{prefix}/cache",
        "GOMODCACHE": f"{prefix}/modules",
        # A read-only module cache would make `cargo clean` fail.
        "GOFLAGS": "-modcacherw",
        "GOTOOLCHAIN": "local",
    }
    go = shutil.which("go", path=env["PATH"])
    if not go or "testing/synctest" not in run(go, "list", "std").split():
        run("micromamba", "create", "-y", "-p", toolchain, "-c", "conda-forge", "go-nocgo>=1.25")
    if mirror := debian_mirror():
        env["GOPROXY"] = ",".join(ensure_proxy(mirror, it, prefix).as_uri() for it in PACKAGES)
        env["GOSUMDB"] = "off"
    for name, value in env.items():
        print(f"{name}={value}")


if __name__ == "__main__":
    main()
