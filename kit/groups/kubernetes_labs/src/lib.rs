//! Tests of the Kubernetes labs.
