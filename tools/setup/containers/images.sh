#!/usr/bin/env bash
# Gives a sandbox stand-ins for the base images of Conduit's references. They consist of Debian, a toolchain, and the
# dependencies of one project, because a build has no network. The downloads happen here, outside the sandbox.
#
# Usage: images.sh DIR CACHE PROJECT_DIR
set -euo pipefail
scripts=$(dirname "$0")
dir=$1
project=$(realpath "$3")
cd "$2"

SYSTEM_PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin

# Several tests may start this script at once.
exec 9>images.lock
flock 9

# Usage: cached LAYER   Runs make_LAYER to fill the directory LAYER, unless that has been done.
cached() {
    if [ ! -e "$1.complete" ]; then
        rm -rf "$1"
        "make_$1" >&2
        touch "$1.complete"
    fi
}

remove_caches_and_manuals() {
    rm -rf "$1"/var/cache/apt/{archives/*.deb,*.bin} "$1"/var/lib/apt/lists/*_* "$1"/usr/share/{doc,locale,man}/*
}

make_debian() {
    DEBOOTSTRAP_DIR=$PWD/packages/usr/share/debootstrap unshare --mount \
        packages/usr/sbin/debootstrap --variant=minbase --include=ca-certificates bookworm debian
    remove_caches_and_manuals debian
}

make_compiler() {
    cp -a debian compiler
    chroot compiler sh -c 'apt-get update -qq && apt-get install -qq --no-install-recommends gcc libc6-dev'
    remove_caches_and_manuals compiler
}

make_python() {
    micromamba create -y -q --always-copy -p "$PWD/python/usr/local" --relocate-prefix /usr/local \
        -c conda-forge python=3.13 pip
}

make_go() {
    mkdir -p go/usr/local
    cp -aL "$("$scripts/../go.sh")/.." go/usr/local/go
}

make_rust() {
    local sysroot
    sysroot=$(rustc --print sysroot)
    mkdir -p rust/usr/local/{bin,lib/rustlib}
    cp -a "$sysroot"/bin/{cargo,rustc} rust/usr/local/bin
    cp -a "$sysroot"/lib/*.so* rust/usr/local/lib
    cp -a "$sysroot/lib/rustlib/$(rustc --print host-tuple)" rust/usr/local/lib/rustlib
}

# Usage: base_image NAME   Prints the image that the project's Dockerfile uses, with its tag.
base_image() {
    grep -om1 "^FROM $1:[^ ]*" "$project/Dockerfile" | cut -d' ' -f2
}

# Usage: import IMAGE 'NAME=VALUE...' LAYER...
import() {
    local layer variable changes=()
    for variable in $2; do
        changes+=(--change "ENV $variable")
    done

    rm -rf merged
    mkdir merged
    for layer in "${@:3}"; do
        cp -al "$layer/." merged
    done
    tar -c -C merged . | "$scripts/sandbox.sh" "$dir" run "$(<"$dir/engine")" import "${changes[@]}" - "$1" >/dev/null
}

add_python() {
    cached python
    python/usr/local/bin/python -m pip download --quiet --dest bundle/wheels -r "$project/requirements.txt"
    import "$(base_image python)" "PATH=$SYSTEM_PATH PIP_NO_INDEX=1 PIP_FIND_LINKS=/wheels" debian python bundle
}

add_go() {
    cached compiler
    cached go
    # `go mod download` would write to the project, and a module cache is also a proxy's directory.
    mkdir bundle/module
    cp "$project"/go.* bundle/module
    GOMODCACHE=$PWD/go-modules go/usr/local/go/bin/go -C bundle/module mod download
    cp -a go-modules/cache/download bundle/modules
    import "$(base_image golang)" "PATH=/usr/local/go/bin:$SYSTEM_PATH GOPATH=/go GOPROXY=file:///modules GOSUMDB=off" \
        compiler go bundle
    import "$(base_image debian)" "PATH=$SYSTEM_PATH" debian
}

add_rust() {
    cached compiler
    cached rust
    # Cargo also reads the configuration of every directory above a project.
    mkdir bundle/.cargo
    cargo vendor --quiet --locked --manifest-path "$project/Cargo.toml" bundle/crates
    cat >bundle/.cargo/config.toml <<END
source.crates-io.replace-with = "bundled"
source.bundled.directory = "/crates"
END
    import "$(base_image rust)" "PATH=$SYSTEM_PATH" compiler rust bundle
    import "$(base_image debian)" "PATH=$SYSTEM_PATH" debian
}

rm -rf bundle
mkdir bundle
cached debian

if [ -e "$project/Cargo.toml" ]; then
    add_rust
elif [ -e "$project/go.mod" ]; then
    add_go
else
    add_python
fi
