variable "subnets" {
  description = "The CIDR block of each zone's subnet"
  type        = map(string)
}

resource "aws_vpc" "main" {
  cidr_block = "10.0.0.0/16"
  tags       = { Name = "shop" }
}

resource "aws_subnet" "private" {
  for_each = var.subnets

  vpc_id            = aws_vpc.main.id
  availability_zone = each.key
  cidr_block        = each.value
  tags              = { Name = "shop-${each.key}" }
}

output "vpc_id" {
  value = aws_vpc.main.id
}
