//! Decides what Terraform may be given. Anything that isn't known to be harmless is rejected, because
//! Terraform has many ways to reach a server or start a program.

mod allowed;
mod command;
mod config;
#[cfg(test)]
mod tests;

pub(crate) use allowed::FLAGS;
pub(crate) use command::CommandScreen;
pub(crate) use config::{Rejection, screen_directory};
