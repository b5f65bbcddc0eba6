#!/usr/bin/env bash
set -euo pipefail

instance=$1
shift

# If this fails, `set -e` ends the script before the command runs.
silence=$(amtool silence add "instance=\"$instance\"" --duration=30m --comment="Maintenance: $*")

# Expire it by its ID, because someone else may have silenced the same instance.
trap 'amtool silence expire "$silence"' EXIT

"$@"
