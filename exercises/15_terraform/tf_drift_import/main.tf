# Lab: Terraform drift, import and refactoring
#
# This configuration was last applied a year ago, and people have been using the AWS console since
# then. Applying it now would undo their work. Change it so that one apply does all of the following.
#
# 1. Someone opened SSH during an incident, and the payments team added a rule for its servers.
#    Close SSH, and keep the other rules.
# 2. The auditors raised the retention of the logs. Keep their value.
# 3. The deployment pipeline now sets the value of `/shop/release`. Never overwrite it.
# 4. Apart from that value, Terraform still reverts any later manual change to what it manages.
# 5. The bucket `shop-invoices` and its public access block were made by hand. Import them without
#    changing them. Their types are `aws_s3_bucket` and `aws_s3_bucket_public_access_block`, and the
#    ID of each is the bucket's name.
# 6. Move the VPC and the subnets to `network.tf`, a module whose source is `./modules/network`. The
#    subnets use `for_each`, with the zone's name as the key.
# 7. Delete the subnet in `eu-west-1b`, which is no longer used.
# 8. The VPC, the other subnets and the security group keep their IDs, and every setting that no
#    other rule changes.
#
# Example: if the plan has `~ retention_in_days = 90 -> 14`, then the retention is 90 days now, and
# an apply would lower it to 14.
#
# How it's tested: the real Terraform or OpenTofu applies your files to Moto, an AWS emulator. The
# tests then make more manual changes, and apply again. A step is tested once you delete its TODO
# line. To see what has drifted, run `backlings serve tf_drift_import`, and read the plan.

terraform {
  required_providers {
    aws = {
      source  = "hashicorp/aws"
      version = "~> 6.0"
    }
  }
}

provider "aws" {
  region = "eu-west-1"
}

# TODO step 1: revert, adopt or ignore each manual change

resource "aws_security_group" "api" {
  name   = "shop-api"
  vpc_id = aws_vpc.main.id

  ingress {
    protocol    = "tcp"
    from_port   = 443
    to_port     = 443
    cidr_blocks = ["0.0.0.0/0"]
  }
}

resource "aws_cloudwatch_log_group" "api" {
  name              = "/shop/api"
  retention_in_days = 14
}

resource "aws_ssm_parameter" "release" {
  name        = "/shop/release"
  description = "The release to run"
  type        = "String"
  value       = "v1"
}

# TODO step 2: import the bucket and its public access block

# TODO step 3: move the network into the module, and retire eu-west-1b

locals {
  zones = ["eu-west-1a", "eu-west-1b", "eu-west-1c"]
}

resource "aws_vpc" "main" {
  cidr_block = "10.0.0.0/16"
  tags       = { Name = "shop" }
}

resource "aws_subnet" "private" {
  count = length(local.zones)

  vpc_id            = aws_vpc.main.id
  availability_zone = local.zones[count.index]
  cidr_block        = cidrsubnet(aws_vpc.main.cidr_block, 8, count.index)
  tags              = { Name = "shop-${local.zones[count.index]}" }
}
