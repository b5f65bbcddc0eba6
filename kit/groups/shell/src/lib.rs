//! Tests of shell scripts.
