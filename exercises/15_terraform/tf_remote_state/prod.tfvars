environment    = "prod"
cidr           = "10.0.0.0/16"
retention_days = 365
