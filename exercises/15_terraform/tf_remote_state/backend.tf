# Lab: Terraform state in S3, with locking and two environments
#
# Production was applied from one laptop, and its state is the file `terraform.tfstate` there. The
# team wants to deploy from CI, and to add staging. Write the backend and three scripts. `main.tf`,
# `prod.tfvars` and `staging.tfvars` are provided, and the bucket `shop-terraform-state` exists in
# eu-west-1. The keys are up to you, and so is whether you use workspaces.
#
# 1. `migrate.sh` runs once, on the laptop. Afterward, exactly one state in the bucket tracks
#    production, and no object in production has changed.
# 2. `terraform plan -var-file=prod.tfvars` then uses that state on the laptop, and fails while
#    someone else holds its lock, which is an object in the bucket.
# 3. `deploy.sh ENV` applies `ENV.tfvars`, where ENV is `prod` or `staging`. It runs on a CI server,
#    either in a fresh clone or in the directory of an earlier job for any environment.
# 4. Each environment has its own state in the bucket. Deploying one never changes the other, and
#    works even while the other is locked.
# 5. If the environment is locked, `deploy.sh` fails, and leaves the lock in place.
# 6. For any other ENV, `deploy.sh` fails without creating a state.
# 7. `unlock.sh ENV ID` runs in the same places, and removes that environment's lock. If the lock has
#    a different ID, the script fails, and removes nothing.
#
# Example: `deploy.sh staging` creates the VPC `shop-staging` next to `shop-prod`. `deploy.sh prod`
# then only repairs production's drift, and `deploy.sh prd` fails.
#
# How it's tested: the scripts run with bash, the real Terraform or OpenTofu, and Moto, an AWS
# emulator. Nobody answers a prompt, and `-lock-timeout` is ignored. A step is tested once you delete
# its TODO line. To run the commands yourself, use `backlings serve tf_remote_state`.

# TODO step 1: configure the S3 backend, with locking
