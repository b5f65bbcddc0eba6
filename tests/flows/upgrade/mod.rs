//! Tests an upgrade to a new release of the course, and the workspaces of earlier releases.

mod first_workspace;
mod releases;
mod update;
mod workspace_0_13;
