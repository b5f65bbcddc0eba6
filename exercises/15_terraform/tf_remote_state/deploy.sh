#!/usr/bin/env bash
# Usage: deploy.sh ENV

# TODO step 3: select the environment's state, and apply its variables
