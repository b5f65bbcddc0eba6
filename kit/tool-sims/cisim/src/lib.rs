//! A simulator for GitHub Actions and GitLab CI.
//!
//! [`github::run`] and [`gitlab::run`] take the contents of a configuration file and a
//! [`Scenario`], and report which jobs and commands would run. Nothing is executed. A file
//! that the real service would reject returns [`Error::Invalid`]. Features that need other files,
//! such as reusable workflows and `include`, return [`Error::Unknown`]. Other actions and tools,
//! such as `docker`, are skipped with a note on stderr. If one of them could decide a test, it is
//! reported to [`unmodeled`].
//!
//! The simulated repository is `acme/shop`, a Rust, Python or Go [`Project`] with the default
//! branch `main` and these scripts:
//!
//! | Script | What it does |
//! | --- | --- |
//! | `ci/build.sh` | Publishes an image and prints its digest, which is different each time |
//! | `ci/deploy.sh ENVIRONMENT DIGEST` | Deploys the image, if `DEPLOY_TOKEN` holds that environment's secret |
//! | `ci/announce.sh` | Notifies the team of a release |
//!
//! The repository has two environments, `staging` and `production`. On GitHub, `production`
//! requires approval. Path filters see every commit as a change to the main source file.

mod commands;
mod error;
mod files;
pub mod github;
pub mod gitlab;
mod graph;
mod lexer;
mod project;
mod report;
mod scenario;
mod schema;
mod shell;
mod skipped;
#[cfg(test)]
mod tests;
mod tools;

use scenario::Simulation;
use shellsim::cargo;

pub use error::Error;
pub use project::Project;
pub use report::{Cache, Command, Group, Job, Run, Status};
pub use scenario::{Event, Scenario};
pub use sim_common::limitation::unmodeled;

/// Variable values or file contents, keyed by name.
type Texts = std::collections::BTreeMap<String, String>;
