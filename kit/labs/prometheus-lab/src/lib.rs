//! Runs a learner's configuration on the real Prometheus and Alertmanager.
//!
//! Use the cheapest layer that proves a rule:
//!
//! 1. `promtool` and `amtool`, with the real durations: [`RuleFile::replay`] and
//!    [`AlertmanagerConfig::receivers`].
//! 2. An [`Alertmanager`] alone, to which the test posts alerts.
//! 3. The whole [`Stack`], which takes over 5 s, because Prometheus discovers its targets no sooner.
//!
//! ```no_run
//! use prometheus_lab::{Alert, AlertmanagerConfig, PrometheusConfig, RuleFile, Stack};
//!
//! let stack = Stack::start(&PrometheusConfig::read(), &RuleFile::read(), &AlertmanagerConfig::read());
//! stack.prometheus.network.start_outage("errors");
//! stack.expect_delivery(&Alert::new("ManyErrors job=shop"), "http://pager:8080/shop");
//! ```
//!
//! # Time
//!
//! The servers run a copy of each file with much shorter durations, so a slow machine can miss a
//! scrape or split a notification. Only expect them to reach a state, and never to stay in one.
//! Whether an alert fires too early, too late or too often is a question for the first layer.
//!
//! # Guards
//!
//! A file with a key that isn't on a short list is rejected before any tool reads it. The copy sends
//! every scrape, alert and notification through the [`Network`], which never connects to an address
//! from the file. **This is not a sandbox.** It only prevents accidents.

mod alert;
mod alertmanager;
mod alertmanager_config;
mod document;
mod drill;
mod http;
mod network;
mod prometheus;
mod prometheus_config;
mod replay;
mod rule_file;
mod serve;
mod server;
mod services;
mod stack;
#[cfg(all(test, unix))]
mod tests;
mod time;
mod tools;

pub use alert::Alert;
pub use alertmanager::{Alertmanager, Notification};
pub use alertmanager_config::{AlertmanagerConfig, Timing};
pub use drill::Drill;
pub use network::{Delivery, Network};
pub use prometheus::{Prometheus, Target};
pub use prometheus_config::PrometheusConfig;
pub use replay::{Firing, History};
pub use rule_file::RuleFile;
pub use serve::{nearby_port, serve};
pub use stack::Stack;
pub use time::{HOUR, MINUTE, SCALE, Seconds, Speed, format_duration};
pub use tool_runner::mismatch;
