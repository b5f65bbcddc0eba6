#!/usr/bin/env bash
# Usage: unlock.sh ENV ID

# TODO step 4: select the environment's state, and remove its lock
