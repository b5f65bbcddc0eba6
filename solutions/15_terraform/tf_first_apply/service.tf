variable "name" {
  type = string
}

variable "vpc_id" {
  type = string
}

variable "vpc_cidr" {
  type = string
}

variable "subnet_cidr" {
  type = string
}

resource "aws_subnet" "this" {
  vpc_id            = var.vpc_id
  cidr_block        = var.subnet_cidr
  availability_zone = "eu-west-1a"
  tags              = { Name = "shop-${var.name}" }
}

# Inline rules are the complete list, so the group would delete a rule that another resource adds.
resource "aws_security_group" "this" {
  name   = "shop-${var.name}"
  vpc_id = var.vpc_id

  ingress {
    protocol    = "tcp"
    from_port   = 443
    to_port     = 443
    cidr_blocks = ["0.0.0.0/0"]
  }

  ingress {
    protocol    = "tcp"
    from_port   = 9090
    to_port     = 9090
    cidr_blocks = [var.vpc_cidr]
  }
}

resource "aws_cloudwatch_log_group" "this" {
  name              = "/shop/${var.name}"
  retention_in_days = 30
}

resource "aws_ssm_parameter" "created_at" {
  name  = "/shop/${var.name}/created-at"
  type  = "String"
  value = timestamp()

  # timestamp() has a new value in every run, so use it only when the parameter is created.
  lifecycle {
    ignore_changes = [value]
  }
}

output "subnet_id" {
  value = aws_subnet.this.id
}
