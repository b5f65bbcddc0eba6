//! Checks a system design against a workload, for the design exercises and the mock interviews.
//!
//! The design is a *capacity sheet*: an INI file with estimates, components and the path of each flow.
//!
//! ```
//! use backlings_capacity::{Flow, Scope, Workload};
//!
//! let workload = Workload {
//!     availability: 0.9999,
//!     machines: 10,
//!     strict: true,
//!     flows: vec![Flow {
//!         name: "save".into(),
//!         requests: vec![50e6],
//!         peak_factor: 2.0,
//!         bytes: 1000.0,
//!         p99_ms: 100.0,
//!         ..Flow::default()
//!     }],
//!     ..Workload::default()
//! };
//! let sheet = "
//!     [components]
//!     lb = balancer replicas=2
//!     api = service replicas=2
//!     db = database replicas=2
//!     [flows]
//!     save = client -> lb -> api -> db";
//! assert!(workload.check(sheet, Scope::All).findings.is_empty());
//! ```
//!
//! The machines' limits are made up for practice. The model doesn't see prices, network bandwidth, open
//! connections or stale reads.

mod budget;
mod calculation;
mod check;
mod component;
mod failure;
mod fan_out;
mod load;
mod path;
mod report;
mod route;
mod sheet;
mod spelling;
mod stores;
mod targets;
#[cfg(test)]
mod tests;
mod units;
mod working_set;
mod workload;

pub use check::Scope;
pub use fan_out::{Accounts, FanOut};
pub use report::{Category, Finding, Report};
pub use units::Measure;
pub use workload::{Data, Flow, Workload};
