#!/usr/bin/env bash
set -euo pipefail

environment=${1:?Usage: unlock.sh ENV ID}
lock_id=${2:?Usage: unlock.sh ENV ID}

terraform init -input=false -reconfigure -backend-config="key=$environment/terraform.tfstate"

# The ID guarantees that this is the crashed job's lock, and not that of a job that has started since.
terraform force-unlock -force "$lock_id"
