terraform {
  # The scripts supply the key, so a plain `terraform init` can't select production by accident.
  backend "s3" {
    bucket       = "shop-terraform-state"
    region       = "eu-west-1"
    use_lockfile = true
  }
}
