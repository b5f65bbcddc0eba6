//! Applies a learner's Terraform configuration to Moto.
