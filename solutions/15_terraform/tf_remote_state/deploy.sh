#!/usr/bin/env bash
set -euo pipefail

environment=${1:?Usage: deploy.sh ENV}
if [[ ! -f "$environment.tfvars" ]]; then
    echo "Unknown environment: $environment" >&2
    exit 2
fi

# The directory may still point at the other environment. -reconfigure switches to this one, whereas
# -migrate-state would copy the other's state over it.
terraform init -input=false -reconfigure -backend-config="key=$environment/terraform.tfstate"
terraform apply -input=false -auto-approve -var-file="$environment.tfvars"
