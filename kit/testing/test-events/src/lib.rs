//! Tells backlings why a test failed and what it is doing, so that backlings needn't read its messages.
//!
//! ```should_panic
//! use test_events::{Facts, Kind};
//!
//! let message = "compose.yaml has no service named `db`";
//! Facts::about(message).place("compose.yaml", 1).report();
//!
//! // This is short for facts that only have a kind.
//! panic!("{}", Kind::Timeout.of("the database didn't start in time".into()));
//! ```
//!
//! A long wait reports itself, so that the learner doesn't sit at a silent screen:
//!
//! ```
//! use std::time::Duration;
//! use test_events::{Wait, record_received};
//!
//! let wait = Wait::begin("a response to GET /api/tags", Duration::from_secs(10));
//! record_received(|| "nothing".into());
//! // The test blocks here. After 1.5 seconds, another thread reports the wait.
//! drop(wait);
//! ```
//!
//! Events are appended to the file that `BACKLINGS_EVENTS` names. Without that variable, notices go to
//! stderr, and the rest does nothing. `docs/reference/events.md` defines the format.

mod facts;
mod file;
mod json;
mod notices;
mod open_waits;
mod section;
mod wait;
mod wait_event;

pub use facts::{Facts, Kind};
pub use file::{VARIABLE, reports_waits};
pub use notices::{has_noted, measurement, note, program_failed, program_killed, running, summary};
pub use section::{LABEL_WIDTH, Section, SectionKind};
pub use wait::{Wait, has_stalled, record_received};
pub use wait_event::{Activity, Inspection};
