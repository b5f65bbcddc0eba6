//! Black-box tests of an API gateway.
