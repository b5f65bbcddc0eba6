//! Tells backlings what a running test is doing, so that the learner doesn't wait at a silent screen.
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
//! Events are appended to the file that `BACKLINGS_EVENTS` names. Without that variable, this crate does
//! nothing. `docs/reference/events.md` defines the format.

mod event;
mod file;
mod open_waits;
mod wait;

pub use event::{Activity, Inspection};
pub use file::{VARIABLE, is_enabled};
pub use wait::{Wait, has_stalled, record_received};
