//! Runs a learner's configuration on the real Prometheus and Alertmanager.
