//! A simulator for Docker builds (BuildKit) and Docker Compose.
//!
//! Nothing is executed or downloaded. A [`Builder`] applies each step to an in-memory filesystem,
//! using `shellsim` and models of the common base images and the commands of a Rust, Python or Go
//! build. Its project is the course's sample service, `shop`. Sizes are approximate, and CPU
//! architectures are not distinguished. [`check_project`] builds and starts a learner's own project
//! with the same models, and an [`Outline`] reads any Dockerfile's instructions without running them.
//!
//! There are two kinds of [`Error`]: `Refused` means that the real tool would also fail, and
//! `Unknown` means that the simulator does not support the input. Packages, options and Compose
//! keys that have no effect on the simulation are skipped with a note on stderr.

mod base_images;
mod builder;
mod commands;
pub mod compose;
mod context;
mod copy;
mod dockerfile;
mod error;
mod exec_form;
mod filesystem;
mod heredoc;
mod image;
mod image_config;
mod outline;
mod project;
mod run;
mod shell;

use shellsim::path;

pub use builder::{Build, Builder};
pub use context::Context;
pub use error::Error;
pub use exec_form::exec_form_mistake;
pub use filesystem::{Content, File, Linking, MB, Program};
pub use heredoc::wrap_heredocs;
pub use image::{Image, Layer, Started};
pub use outline::Outline;
pub use project::{Container, check_project};

#[cfg(test)]
mod tests;
