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

variable "environment" {
  type = string
}

variable "cidr" {
  type = string
}

variable "retention_days" {
  type = number
}

resource "aws_vpc" "main" {
  cidr_block = var.cidr
  tags       = { Name = "shop-${var.environment}" }
}

resource "aws_cloudwatch_log_group" "api" {
  name              = "/shop/${var.environment}/api"
  retention_in_days = var.retention_days
}
