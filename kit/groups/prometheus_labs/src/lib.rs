//! Tests of the Prometheus labs.
