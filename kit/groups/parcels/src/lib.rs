//! Black-box tests of a gRPC service with TLS, tracing and Kafka.
