//! Scrapes the parcel tracking service, and replays its metrics through the learner's alerting rules.
//!
//! A live Prometheus can't show when or how often an alert fires, because a busy machine misses its
//! shortened deadlines. So the tests record how one real call with each [`Outcome`] changes the
//! service's metrics, add those changes up to a [`Scenario`], and let promtool evaluate the rules with
//! their real durations:
//!
//! ```no_run
//! use parcels_monitoring::{Replica, Scenario};
//! use prometheus_lab::MINUTE;
//!
//! let scenario = Scenario::new("every replica is down").all(20 * MINUTE, Replica::Down);
//! scenario.replay().expect_alerts("ParcelsDown", 1, 5 * MINUTE, 5 * MINUTE);
//! ```

mod dashboard;
mod endpoint;
mod files;
mod outcome;
mod recording;
mod replay;
mod scenario;
mod serve;
mod traffic;

pub use dashboard::collect_evidence;
pub use endpoint::{CALLS, Change, DURATION, Endpoint, describe};
pub use files::{ALERTMANAGER_FILE, RULE_FILE, alertmanager_config, require_alert, rule_file};
pub use outcome::Outcome;
pub use replay::Replay;
pub use scenario::{INTERVAL, JOB, Replica, Scenario};
pub use serve::serve;
