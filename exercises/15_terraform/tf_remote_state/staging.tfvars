environment    = "staging"
cidr           = "10.1.0.0/16"
retention_days = 7
