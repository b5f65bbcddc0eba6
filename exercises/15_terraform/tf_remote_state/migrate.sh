#!/usr/bin/env bash
# Usage: migrate.sh

# TODO step 2: copy the local state to the bucket
