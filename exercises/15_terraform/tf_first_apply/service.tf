# The module in ./modules/service.

# TODO step 2: make the second plan empty

variable "name" {
  type = string
}

variable "vpc_id" {
  type = string
}

variable "vpc_cidr" {
  type = string
}

resource "aws_subnet" "this" {
  vpc_id            = var.vpc_id
  cidr_block        = cidrsubnet(var.vpc_cidr, 8, 1)
  availability_zone = "eu-west-1a"
  tags              = { Name = "shop-${var.name}" }
}

resource "aws_security_group" "this" {
  name   = "shop-${var.name}"
  vpc_id = var.vpc_id

  ingress {
    protocol    = "tcp"
    from_port   = 443
    to_port     = 443
    cidr_blocks = ["0.0.0.0/0"]
  }
}

resource "aws_vpc_security_group_ingress_rule" "metrics" {
  security_group_id = aws_security_group.this.id
  ip_protocol       = "tcp"
  from_port         = 9090
  to_port           = 9090
  cidr_ipv4         = var.vpc_cidr
}

resource "aws_cloudwatch_log_group" "this" {
  name              = "/shop/orders"
  retention_in_days = 30
}

resource "aws_ssm_parameter" "created_at" {
  name  = "/shop/${var.name}/created-at"
  type  = "String"
  value = timestamp()
}

output "subnet_id" {
  value = aws_subnet.this.id
}
