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

module "service" {
  source = "./modules/service"

  # Each block is written out, so that adding a service can't renumber the others.
  for_each = {
    orders  = "10.0.1.0/24"
    billing = "10.0.2.0/24"
  }

  name        = each.key
  subnet_cidr = each.value
  vpc_id      = aws_vpc.main.id
  vpc_cidr    = aws_vpc.main.cidr_block
}

output "subnet_ids" {
  value = { for name, service in module.service : name => service.subnet_id }
}
