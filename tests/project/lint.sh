#!/bin/sh
# A RUSTC_WRAPPER that lints the packages named on cargo's command line, and no others. The gate shares the others: it would
# build anew what clippy has built, and replace it under the tests that are running.
if [ -n "$CARGO_PRIMARY_PACKAGE" ]; then
    exec "$CLIPPY_DRIVER" "$@"
fi
exec "$@"
