#!/usr/bin/env bash
set -euo pipefail

# -force-copy answers "yes" when Terraform asks whether to copy the local state.
terraform init -migrate-state -force-copy -backend-config="key=prod/terraform.tfstate"
