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
import tarfile
import tempfile
import zipfile
from pathlib import Path

# Debian's source is served under these versions even if Debian has others, so that an upload to
# Debian doesn't invalidate a reference's go.mod.
RELEASES = dict(
    line.split()
    for line in Path(__file__).with_name("go-modules.txt").read_text().splitlines()
    if not line.startswith("#")
)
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
    # The stable release lacks these, or is far behind. An upload to testing can add a dependency at
    # any time, so these packages' dependencies are looked up.
    TESTING: ["github-aws-aws-sdk-go-v2", "github-jackc-pgx-v5", "github-redis-go-redis"],
}
# The dependencies of those packages that only their tests and optional modules import.
UNUSED = {
    "github-jmespath-go-jmespath",
    "github-stretchr-testify",
    "go.opencensus",
    "golang-x-net",
    "golang-x-tools",
    "opentelemetry-otel",
}
# The whole AWS SDK would take a gigabyte.
AWS_SERVICES = "dynamodb|dynamodbstreams|internal|lambda|s3|signin|sns|sqs|sso|ssooidc|sts"
UNUSED_FILES = re.compile(rf"/testdata/|/aws-sdk-go-v2/(codegen/|service/(?!({AWS_SERVICES})/))")

# The contents of files, by path.
Sources = dict[Path, bytes]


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


def read_sources(package: Path) -> Sources:
    """Returns the files that a package installs in GOPATH, except those that no build needs."""
    sources = {}
    with (
        subprocess.Popen(["dpkg-deb", "--fsys-tarfile", package], stdout=subprocess.PIPE) as dpkg,
        tarfile.open(fileobj=dpkg.stdout, mode="r|") as archive,
    ):
        for member in archive:
            name = member.name.partition("/gocode/src/")[2]
            is_needed = name and member.isfile() and not UNUSED_FILES.search(name)
            if is_needed and (file := archive.extractfile(member)):
                # Debian patches in an import path that only resolves in GOPATH mode.
                sources[Path(name)] = file.read().replace(b'cespare/xxhash"', b'cespare/xxhash/v2"')
    if dpkg.returncode != 0:
        sys.exit(f"could not unpack {package}")
    return sources


def split_modules(sources: Sources) -> dict[Path, Sources]:
    """Groups files by their module's directory. A nested module only counts if it is listed."""
    modules: dict[Path, Sources] = {}
    top = os.path.commonpath([it.parent for it in sources]) if sources else ""
    for path, contents in sources.items():
        root = next(it for it in path.parents if str(it) in RELEASES or str(it) == top)
        modules.setdefault(root, {})[path.relative_to(root)] = contents
    return modules


def publish(root: Path, sources: Sources, debian_version: str, proxy: Path) -> None:
    """Adds a module to `proxy`, in the layout of the GOPROXY protocol."""
    # The requirements are dropped, because Debian has other versions of them. With `-mod=mod`, Go
    # resolves each import to the one version that the proxy has.
    original = sources.get(Path("go.mod"), b"").decode()
    go_mod = "".join(re.findall(r"(?m)^(?:module|go) .*\n", original)) or f"module {root}\n"
    if (go := re.search(r"(?m)^go 1\.(\d+).*", go_mod)) and int(go[1]) >= NEWEST_GO_MINOR:
        go_mod = go_mod.replace(go[0], f"go 1.{NEWEST_GO_MINOR}.0")
    module = go_mod.split()[1].strip('"')
    packaged = module_version(module, debian_version)
    version = RELEASES.get(module, packaged)
    is_nested = any(str(it) in RELEASES for it in root.parents)
    if version != packaged and not is_nested:
        print(f"note: Debian's {packaged} stands in for {module} {version}", file=sys.stderr)

    directory = proxy / re.sub("[A-Z]", lambda it: "!" + it[0].lower(), module) / "@v"
    directory.mkdir(parents=True)
    (directory / "list").write_text(version + "\n")
    (directory / f"{version}.info").write_text(json.dumps({"Version": version}))
    (directory / f"{version}.mod").write_text(go_mod)
    with zipfile.ZipFile(directory / f"{version}.zip", "w") as archive:
        archive.writestr(f"{module}@{version}/go.mod", go_mod)
        for path, contents in sources.items():
            if path.name != "go.mod":
                archive.writestr(f"{module}@{version}/{path}", contents)


def ensure_proxy(mirror: str, release: str, prefix: Path) -> Path:
    """Returns a Debian release's proxy directory, which is rebuilt when the lists change."""
    digest = hashlib.sha256(repr((PACKAGES, RELEASES, AWS_SERVICES)).encode()).hexdigest()
    proxy = prefix / f"proxy-{release}-{digest[:8]}"
    if not proxy.exists():
        with tempfile.TemporaryDirectory(dir=prefix) as name:
            scratch = Path(name)
            download(mirror, release, scratch)
            for package in scratch.glob("*.deb"):
                version = run("dpkg-deb", "--field", package, "Version")
                for root, sources in split_modules(read_sources(package)).items():
                    publish(root, sources, version, scratch / "proxy")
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
