//! Black-box tests of an HTTP service that also run the learner's own tests.
