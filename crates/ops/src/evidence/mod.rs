//! Collects and parses an incident's evidence: the logs, traces and metrics that result from running
//! the learner's current code.
//!
//! The exercise's own test runs the workload and evaluates PromQL. backlings only reads the files
//! that the test writes, so it knows nothing about the simulator.

mod collect;
mod dashboard;
mod error;
mod files;
pub mod response;
mod run;
mod text;
mod traces;

pub use collect::Request;
pub use dashboard::{Alert, Change, Dashboard, Panel, QueryResult, Series, Unit};
pub use error::CollectError;
pub use files::{DASHBOARD, Evidence, LOGS, METRICS, PAGE, TRACES};
pub use response::Response;
pub use text::Text;
pub use traces::{Span, Trace};
