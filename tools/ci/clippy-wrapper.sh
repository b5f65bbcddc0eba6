#!/bin/sh
# A RUSTC_WRAPPER that lints only the packages named on cargo's command line. Their dependencies are shared with
# `dev check`, which would rebuild anything that clippy compiled and replace it while other tests are using it.
if [ -n "$CARGO_PRIMARY_PACKAGE" ]; then
    exec "$CLIPPY_DRIVER" "$@" -Dclippy::match_bool
fi
exec "$@"
