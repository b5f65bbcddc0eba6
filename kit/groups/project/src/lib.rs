//! Black-box tests of an HTTP service.
