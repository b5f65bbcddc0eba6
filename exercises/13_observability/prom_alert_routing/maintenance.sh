#!/usr/bin/env bash
# Usage: maintenance.sh INSTANCE COMMAND [ARGUMENT...]
# Example: maintenance.sh shop-1:8080 upgrade --to 2.4

# TODO step 4: silence the instance while the command runs
