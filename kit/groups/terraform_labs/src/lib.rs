//! Tests of the Terraform labs.
