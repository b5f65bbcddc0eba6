//! The files that make up the evidence.

use super::dashboard::Dashboard;
use super::error::CollectError;
use super::response::Response;
use super::text;
use super::traces::{self, Trace};

pub const LOGS: &str = "logs.jsonl";
pub const TRACES: &str = "traces.jsonl";
pub const METRICS: &str = "metrics.prom";
pub const DASHBOARD: &str = "dashboard.json";
pub(crate) const RESPONSE: &str = "response.json";
/// The page that backlings renders from [`DASHBOARD`].
pub const PAGE: &str = "dashboard.html";

/// Everything that one run of the evidence test wrote.
pub struct Evidence {
    pub dashboard: Dashboard,
    /// It is empty if the test doesn't write [`RESPONSE`].
    pub response: Response,
    pub(super) logs: Vec<u8>,
    pub(super) traces: Vec<u8>,
    pub(super) metrics: Vec<u8>,
    pub(super) dashboard_json: Vec<u8>,
}

impl Evidence {
    /// Returns each file's name and contents.
    pub fn files(&self) -> [(&'static str, &[u8]); 4] {
        [
            (LOGS, &self.logs),
            (TRACES, &self.traces),
            (METRICS, &self.metrics),
            (DASHBOARD, &self.dashboard_json),
        ]
    }

    /// Returns the logs with every control character written as a JSON escape. That makes them safe
    /// to print without changing what they mean to a JSON parser.
    pub fn printable_logs(&self) -> String {
        let logs = String::from_utf8_lossy(&self.logs).replace("\r\n", "\n");
        let mut printable = String::with_capacity(logs.len());
        for character in logs.chars() {
            if character != '\n' && text::is_unprintable(character) {
                printable += &format!("\\u{:04x}", character as u32);
            } else {
                printable.push(character);
            }
        }
        printable
    }

    pub fn has_traces(&self) -> bool {
        !self.traces.is_empty()
    }

    /// Parses the traces, in the order that they started.
    pub fn traces(&self) -> Result<Vec<Trace>, CollectError> {
        traces::parse(&self.traces).map_err(|error| CollectError::invalid(TRACES, error))
    }
}
