# Capstone: a complete three-tier application
#
# Put the whole shop together. This file is the root module. Each other file stands for a folder: `vpc.tf` is
# "./modules/vpc", `tier.tf` is "./modules/tier", and `data.tf`, which you write, is "./modules/data".
# Delete each TODO line when its step is done.
#
#     internet --443--> web balancer -> web servers --8080--> app balancer -> app servers --5432--> database
#
# 1. Call the tier module as `web` and as `app`, with their images. Only web's balancer has the certificate
#    and is in the public subnets. The rest of both tiers is in the private subnets. web has the setting
#    APP_URL. app has DB_HOST and DB_SECRET_ARN. The output `url` is the url of web.
# 2. The data module has an encrypted PostgreSQL database in the database subnets, which is not publicly
#    accessible. In the workspace `prod` it has a standby in another zone, deletion protection and a final
#    snapshot. In any other workspace it has none of the three.
# 3. Each arrow above works, and nothing else is let in. Inside the VPC, ingress rules name security groups.
# 4. The database manages its own password. The role of app may do `secretsmanager:GetSecretValue` on this
#    one secret, and nothing else. The role of web may do nothing.
# 5. Workspaces can share an account: no balancer, role, subnet group or database has the name of another.
#    The provider's default tags have `Environment`, with the name of the workspace.
# 6. The order of creation follows from references. No module call has `depends_on`.
#
# Before you write: the app needs the database's address, and the database must let the app in.
# Is that a cycle?
#
# How it is judged: the course's planner evaluates the modules in six workspaces, and the tests try the
# connections. If you have Terraform, lay the files out like this. The plan needs AWS credentials, or the
# provider arguments of `offline.tf` from the chapter on modules.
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

  # TODO step 1: a block `default_tags` with the map `tags`
}

module "vpc" {
  source = "./modules/vpc"
}

# TODO step 2: the modules `web`, `app` and `data`, and the output

# TODO step 3: the rules for the three arrows with a port; `tier.tf` shows their form

# aws_iam_role_policy: role (its name), and
#   policy = jsonencode({ Version = "2012-10-17", Statement = [{ Effect, Action, Resource }] })
# TODO step 4: let the app read the secret
