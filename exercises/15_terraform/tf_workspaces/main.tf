# Terraform workspaces for dev, staging and prod
#
# The application needs a database and a bucket in each of the workspaces `dev`, `staging` and
# `prod`. Each workspace has a tfvars file next to this one. Delete each TODO line when you finish
# its step.
#
# 1. All workspaces use the same two resources. The database takes its instance class and backup
#    retention from the variables. Each tfvars file sets `environment` to its own name, along with
#    these values:
#
#                        dev            staging        prod
#       instance_class   db.t4g.micro   db.t4g.small   db.m6g.large
#       backup_days      0              7              30
#
# 2. The database is named `shop-ENV`, and the bucket is named `shop-ENV-uploads`.
# 3. In prod, the database has `deletion_protection` and takes a final snapshot named
#    `shop-prod-final`. Elsewhere it has no protection and skips the snapshot.
# 4. Planning fails in any other workspace, or if `var.environment` doesn't match the workspace
#    name.
# 5. The state is stored in S3: bucket `shop-state`, key `shop.tfstate`, region `eu-west-1`, with a
#    lock file.
# 6. The dev environment runs against an emulator such as LocalStack. The provider's `endpoints`
#    block sets `rds`, `s3` and `sts` to "http://localhost:4566". `access_key` and `secret_key` are
#    "test", and `s3_use_path_style` is true. The other environments have none of these settings.
#
# Example: someone passes `dev.tfvars` in the `prod` workspace. The plan fails with your error
# message.
#
# Before you start: without rule 4, what would that plan do to the production backups?
#
# How it's tested: the course's planner evaluates each tfvars file in matching and mismatched
# workspaces. If you have Terraform, validate the files in this directory without an AWS account:
#
#     terraform init -backend=false && terraform validate

terraform {
  # TODO step 1: the backend
}

variable "environment" {
  type = string

  # TODO step 2: reject the wrong workspace, here or in a precondition
}

variable "instance_class" {
  type = string
}

variable "backup_days" {
  type = number
}

provider "aws" {
  region = "eu-west-1"

  # TODO step 3: the emulator, in dev only
}

resource "aws_db_instance" "shop" {
  engine                      = "postgres"
  allocated_storage           = 20
  storage_encrypted           = true
  username                    = "shop"
  manage_master_user_password = true

  # TODO step 4: identifier, instance_class, backup_retention_period

  # TODO step 5: deletion_protection, skip_final_snapshot, final_snapshot_identifier
}

resource "aws_s3_bucket" "uploads" {
  # TODO step 6: the name, in the `bucket` argument
}
