//! Runs a learner's manifests and scripts on a real Kubernetes control plane.
