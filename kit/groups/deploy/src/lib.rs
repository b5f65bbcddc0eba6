//! Black-box tests of an HTTP service, with Dockerfile and Kubernetes parsers.
