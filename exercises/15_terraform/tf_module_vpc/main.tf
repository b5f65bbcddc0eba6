# A Terraform module for an AWS VPC
#
# Define the network that the rest of the application will run on. It must survive the loss of an
# availability zone and grow without being rebuilt. Delete each TODO line when you finish its step.
#
# 1. There is one VPC with the CIDR block `var.cidr`. Each zone has a public, a private and a
#    database subnet, each from /16 to /28. The output `vpc_id` is the VPC's ID. The outputs
#    `public_subnet_ids`, `private_subnet_ids` and `database_subnet_ids` are maps from zone to ID.
# 2. Every subnet is associated with a route table. Public subnets route 0.0.0.0/0 to the internet
#    gateway. Database subnets have no routes.
# 3. Private subnets route 0.0.0.0/0 to a NAT gateway that can reach the internet. Each zone uses
#    its own NAT gateway. With `single_nat`, all zones share one.
# 4. Appending a zone to the list doesn't change or delete any existing resource.
# 5. Validations reject fewer than 2 zones, more than 4, and duplicate zones. They also reject a
#    `cidr` that isn't a valid block from /16 to /20. Only IPv4 is tested.
#
# You need these resources and arguments:
#
#     aws_vpc                       cidr_block
#     aws_subnet                    vpc_id, availability_zone, cidr_block
#     aws_internet_gateway          vpc_id
#     aws_eip                       domain = "vpc"  (an Elastic IP, a static public address)
#     aws_nat_gateway               subnet_id, allocation_id (the ID of its own aws_eip)
#     aws_route_table               vpc_id
#     aws_route                     route_table_id, destination_cidr_block, gateway_id or nat_gateway_id
#     aws_route_table_association   subnet_id, route_table_id
#
# Example: two zones produce six subnets and two NAT gateways. A third zone adds three subnets and
# one NAT gateway.
#
# Before you start: which subnet must a NAT gateway be in so that it can reach the internet itself?
#
# How it's tested: the course's planner evaluates this file for 2 to 4 zones and traces the routes.
# If you have Terraform, you can also run these commands in this directory, with `offline.tf` from
# the chapter:
#
#     terraform init && terraform validate
#     terraform plan -var cidr=10.0.0.0/16 -var 'zones=["eu-west-1a","eu-west-1b"]'

variable "cidr" {
  type = string

  # TODO step 1: a validation; `can(cidrnetmask(x))` checks whether x is an IPv4 CIDR block
}

variable "zones" {
  type = list(string)

  # TODO step 2: validations; `distinct(list)` removes duplicates
}

variable "single_nat" {
  type    = bool
  default = false
}

# TODO step 3: the VPC, its subnets, and the outputs

# TODO step 4: the internet gateway, and route tables for the public and database subnets

# TODO step 5: the NAT gateways, and route tables for the private subnets
