//! Uses Debian's Docker and Podman, and a cluster with a real kubelet. They run in the sandbox of
//! `tools/setup/containers`, which needs root. Nothing is pulled.

mod conduit;
mod sandbox;
mod signals;
