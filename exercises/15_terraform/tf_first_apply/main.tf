# Lab: Apply a Terraform module and reach an empty plan
#
# A colleague wrote `service.tf`, a module with everything that one of the shop's services needs.
# Its plan looked fine in the review, but nobody has applied it. Write the calls for two services,
# and fix the module. You can change anything in both files.
#
# 1. `main.tf` calls the module, whose source is `./modules/service`, for `orders` and `billing`.
#    `terraform apply` succeeds in an empty account.
# 2. The module creates these objects for each service NAME:
#    - a subnet in the VPC `shop`, with the `Name` tag `shop-NAME`;
#    - a security group `shop-NAME` in that VPC, which opens TCP port 443 to 0.0.0.0/0, and port 9090
#      to the VPC's CIDR block;
#    - a log group `/shop/NAME`, which keeps logs for 30 days;
#    - a parameter `/shop/NAME/created-at`, with the time of its creation from `timestamp()`.
# 3. The output `subnet_ids` maps each service's name to the ID of its subnet.
# 4. A second plan, right after the apply, is empty.
# 5. If someone deletes the rules of a security group by hand, the next apply restores them.
# 6. That apply changes nothing else.
#
# Example: the first apply prints `subnet_ids = { "billing" = "subnet-…", "orders" = "subnet-…" }`,
# and `terraform plan` then says "No changes."
#
# How it's tested: the real Terraform or OpenTofu applies your files to Moto, an AWS emulator, and
# the tests look at what exists there. A step is tested once you delete its TODO line. To run the
# commands yourself, use `backlings serve tf_first_apply`.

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

resource "aws_vpc" "main" {
  cidr_block = "10.0.0.0/16"
  tags       = { Name = "shop" }
}

# TODO step 1: call the module for both services, add the output, and make the apply succeed
