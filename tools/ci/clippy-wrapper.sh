#!/bin/sh
# A RUSTC_WRAPPER that lints only the packages under KIT_DIR. Their other dependencies are shared with `dev check`,
# which would rebuild anything that clippy compiled and replace it while other tests are using it.
case $CARGO_MANIFEST_DIR in
"$KIT_DIR"/*) exec "$CLIPPY_DRIVER" "$@" -Dclippy::match_bool ;;
*) exec "$@" ;;
esac
