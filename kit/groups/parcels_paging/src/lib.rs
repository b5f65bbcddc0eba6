//! Black-box tests of a gRPC service's metrics and alerts, on the real Prometheus.
