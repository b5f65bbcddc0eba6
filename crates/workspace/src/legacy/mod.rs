//! Brings what earlier releases wrote into today's form when a workspace opens.

mod git_rules;
mod go_tickets;
mod migrate;

pub use migrate::{install_former_versions, migrate};
