#!/bin/sh
# Writes wrappers that give the installed rustc and cargo the defaults of Rust 1.100, and prints their directory.
# The rustc wrapper also rejects unstable features.
#
# Usage: PATH=$(tools/setup/newer-rust.sh DIR):$PATH
set -eu
sysroot=$(rustc --print sysroot)
cargo=$(PATH=$sysroot/bin:$PATH command -v cargo)
mkdir -p "$1/bin"
cd "$1"

if [ "$sysroot" != "$PWD" ]; then
    cat > bin/rustc <<EOF
#!/bin/sh
[ "\$*" = "--print sysroot" ] && { echo "$PWD"; exit; }
unset RUSTC_BOOTSTRAP
exec "$sysroot/bin/rustc" "\$@" -Csymbol-mangling-version=v0 -Wlinker-messages -Wdeprecated-in-future
EOF
    cat > bin/cargo <<EOF
#!/bin/sh
RUSTC_BOOTSTRAP=1 CARGO_UNSTABLE_BUILD_DIR_NEW_LAYOUT=true exec "$cargo" "\$@"
EOF
    chmod +x bin/rustc bin/cargo
fi
echo "$PWD/bin"
