# Capstone: a three-tier AWS application in Terraform
#
# Assemble the complete application. This file is the root module. Each of the other files
# represents a module directory: `vpc.tf` is "./modules/vpc", `tier.tf` is "./modules/tier", and
# `data.tf`, which you write, is "./modules/data". Delete each TODO line when you finish its step.
#
# Diagram: each arrow is a connection, and ALB stands for Application Load Balancer.
#
#     internet --443--> web ALB -> web servers --8080--> app ALB -> app servers --5432--> database
#
# 1. Call the tier module twice, as `web` and `app`, each with its own image. Only the web tier's
#    load balancer has the certificate and is in the public subnets. Everything else in both tiers
#    is in the private subnets. The web tier gets the setting APP_URL, and the app tier gets DB_HOST
#    and DB_SECRET_ARN. The output `url` is the web tier's URL.
# 2. The data module creates an encrypted PostgreSQL database in the database subnets that is not
#    publicly accessible. In the `prod` workspace, it has a standby in another zone, deletion
#    protection and a final snapshot. In every other workspace, it has none of the three.
# 3. Every connection in the diagram works, and no other inbound traffic is allowed. Inside the VPC,
#    ingress rules reference security groups.
# 4. The database manages its own password. The app role may call `secretsmanager:GetSecretValue` on
#    that one secret and nothing else. The web role has no permissions.
# 5. Workspaces can share an account, so no two load balancers, roles, subnet groups or databases
#    have the same name. The provider's default tags include `Environment`, set to the workspace
#    name.
# 6. The creation order follows from references. No module call uses `depends_on`.
#
# Before you start: the app needs the database's address, and the database has to allow traffic from
# the app. Is that a cycle?
#
# How it's tested: the course's planner evaluates the modules in six workspaces, and the tests check
# each connection. If you have Terraform, lay out the files as shown below. The plan requires AWS
# credentials or the provider arguments from `offline.tf` in the modules chapter.
#
#     for m in vpc tier data; do mkdir -p try/modules/$m; cp $m.tf try/modules/$m; done
#     cp main.tf try; cd try; terraform init && terraform validate && terraform plan

variable "certificate_arn" {
  type    = string
  default = "arn:aws:acm:eu-west-1:123456789012:certificate/shop"
}

variable "images" {
  type    = object({ web = string, app = string })
  default = { web = "ami-11111111", app = "ami-22222222" }
}

provider "aws" {
  region = "eu-west-1"

  # TODO step 1: a `default_tags` block with a `tags` map
}

module "vpc" {
  source = "./modules/vpc"
}

# TODO step 2: the modules `web`, `app` and `data`, and the output

# TODO step 3: rules for the three connections labeled with a port; see `tier.tf` for examples

# aws_iam_role_policy: role (its name), and
#   policy = jsonencode({ Version = "2012-10-17", Statement = [{ Effect, Action, Resource }] })
# TODO step 4: let the app read the secret
