//! A Prometheus simulator: samples, PromQL queries, and recording and alerting rules.
//!
//! * [`Page`] parses the text exposition format, to which [`openmetrics`] converts its successor.
//! * [`Store`] holds samples with millisecond timestamps, and [`Query`] evaluates PromQL against
//!   it.
//! * [`Rules`] parses a rule file and evaluates it step by step.
//! * [`grafana`] turns a dashboard's panels into queries.
//! * [`evidence`] writes the graphs that `backlings inspect` draws.
//! * [`atomic`] lets a test interrupt code that updates a metric.
//!
//! ```
//! let mut store = promsim::Store::default();
//! store.load(r#"requests_total{job="shop"}"#, 15_000, "100+30x8");
//! let result = store.query("sum(rate(requests_total[1m]))", 120_000).unwrap();
//! assert_eq!(result[0].1, 2.0);
//! ```
//!
//! The simulator follows Prometheus 3, where ranges are left-open. It supports everyday PromQL,
//! but not trigonometry, calendar dates, experimental functions or native histograms. Such a query
//! returns [`Error::Unsupported`], whose message says how to rewrite it. Sums use naive
//! floating-point addition, so they can round differently than in Prometheus.

pub mod atomic;
mod cursor;
mod error;
pub mod evidence;
mod exposition;
pub mod grafana;
mod labels;
pub mod openmetrics;
mod query;
mod rules;
mod store;

pub use error::Error;
pub use exposition::Page;
pub use labels::{Labels, NAME, Vector, labels, show};
pub use query::Query;
pub use rules::{Alert, Rule, Rules};
pub use store::Store;

#[cfg(test)]
mod tests;
