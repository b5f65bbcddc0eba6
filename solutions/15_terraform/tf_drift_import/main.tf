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

# SSH isn't listed, so the apply closes it.
resource "aws_security_group" "api" {
  name   = "shop-api"
  vpc_id = module.network.vpc_id

  ingress {
    protocol    = "tcp"
    from_port   = 443
    to_port     = 443
    cidr_blocks = ["0.0.0.0/0"]
  }

  ingress {
    protocol    = "tcp"
    from_port   = 8443
    to_port     = 8443
    cidr_blocks = ["10.20.0.0/16"]
  }
}

resource "aws_cloudwatch_log_group" "api" {
  name              = "/shop/api"
  retention_in_days = 400
}

resource "aws_ssm_parameter" "release" {
  name        = "/shop/release"
  description = "The release to run"
  type        = "String"
  value       = "v1"

  # The pipeline owns the value. Copying today's would roll back the next release.
  lifecycle {
    ignore_changes = [value]
  }
}

import {
  to = aws_s3_bucket.invoices
  id = "shop-invoices"
}

resource "aws_s3_bucket" "invoices" {
  bucket = "shop-invoices"
  tags   = { Team = "billing", Retention = "10y" }
}

import {
  to = aws_s3_bucket_public_access_block.invoices
  id = "shop-invoices"
}

# Each setting defaults to false, so leaving one out would turn it off.
resource "aws_s3_bucket_public_access_block" "invoices" {
  bucket                  = aws_s3_bucket.invoices.id
  block_public_acls       = true
  block_public_policy     = true
  ignore_public_acls      = true
  restrict_public_buckets = true
}

module "network" {
  source = "./modules/network"

  # A block that came from a position in a list would change when eu-west-1b is removed.
  subnets = {
    eu-west-1a = "10.0.0.0/24"
    eu-west-1c = "10.0.2.0/24"
  }
}

moved {
  from = aws_vpc.main
  to   = module.network.aws_vpc.main
}

moved {
  from = aws_subnet.private[0]
  to   = module.network.aws_subnet.private["eu-west-1a"]
}

moved {
  from = aws_subnet.private[2]
  to   = module.network.aws_subnet.private["eu-west-1c"]
}
