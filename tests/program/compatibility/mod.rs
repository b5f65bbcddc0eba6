//! Tests the workspaces and scripts of earlier releases.

mod first_workspace;
mod scripts;
mod workspace_0_13;
