#!/usr/bin/env bash
# Runs a command with the oldest supported Rust, in a toolchain that can also compile for macOS and Windows.
# Installs it on first use.
#
# Usage: with-rust.sh cargo clippy --target aarch64-apple-darwin
#
# Everything is stored in target/cross, or in $BACKLINGS_CROSS_CACHE if that is set.
set -euo pipefail
root=$(dirname "$0")/../..
version=$(sed -n 's/^rust-version = "\(.*\)"$/\1/p' "$root/Cargo.toml")

if [ "$(uname -sm)" != "Linux x86_64" ]; then
    echo "The cross-platform checks run only on x86-64 Linux." >&2
    exit 1
fi
cache=$(realpath -m "${BACKLINGS_CROSS_CACHE:-$root/target/cross}")
mkdir -p "$cache"

(
    flock 9
    [ "$(cat "$cache/rust/installed" 2>/dev/null)" = "$version" ] && exit
    if ! command -v micromamba >/dev/null; then
        echo "micromamba is needed to install Rust $version from conda-forge. Add it to your PATH." >&2
        exit 1
    fi
    rm -rf "$cache/rust"
    micromamba create -y -q -p "$cache/rust" -c conda-forge "rust=$version" \
        "rust-std-aarch64-apple-darwin=$version" "rust-std-x86_64-pc-windows-msvc=$version" >&2
    echo "$version" >"$cache/rust/installed"
) 9>"$cache/rust.lock"

export BACKLINGS_CROSS_CACHE=$cache PATH=$cache/rust/bin:$PATH CARGO_TARGET_DIR=$cache/check
exec "$@"
