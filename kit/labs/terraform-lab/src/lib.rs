//! Applies a learner's Terraform configuration to Moto, which emulates the AWS APIs.
//!
//! ```no_run
//! use terraform_lab::{Aws, Checkout, Kind};
//!
//! let checkout = Checkout::new(&Aws::empty()).with_files(&["main.tf"]);
//! let apply = checkout.init().run(&["apply", "-auto-approve"]);
//! apply.expect(Kind::LogGroup, "/shop/api", "retention", "30 days");
//! ```
//!
//! The tool is the real Terraform or OpenTofu, with the real AWS provider. The tests judge the
//! [`Account`] that a command leaves behind, and only quote the plan to explain a failure.
//!
//! A plan or an apply takes about 3 s of CPU time, so start from a prepared [`State`] instead of
//! applying one, and let the tests [share](Shared) each command. There is only one Moto, so a lab has
//! one scenario, whose steps happen in a fixed order.
//!
//! # Guards
//!
//! A configuration can name servers and programs of its own, so it is screened before every command,
//! whether a test, a script or the learner's terminal runs it. Only known blocks, resource types, local
//! modules and backend or provider arguments are allowed. The AWS provider is the only one that is
//! available. `tool-runner` has the other guards. **This is not a sandbox:** for example, `file()` can read
//! any of the user's files.
//!
//! The crate compiles on Windows, but can't run a lab there.

mod aws;
mod checkout;
mod excerpt;
mod provider;
mod run;
mod screen;
mod shared;
mod state;
mod steps;
mod wrapper;

pub use aws::{Account, Aws, Kind, Object};
pub use checkout::Checkout;
pub use run::Run;
pub use shared::Shared;
pub use state::{Instance, State};
pub use steps::require_steps;
