//! What a test of a project is waiting for.

use std::time::Duration;

use serde::Deserialize;

/// A wait that has lasted long enough for the learner to wonder.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Wait {
    /// The test's name, unless one of its other threads is waiting.
    pub test: Option<String>,
    /// A noun phrase, such as "a response to GET /health".
    pub expected: String,
    /// What has arrived so far.
    pub received: Option<String>,
    /// How long the test will still wait.
    pub remaining: Duration,
    pub cpu_use: Option<CpuUse>,
    /// The stacks that the learner's program printed on request.
    pub stacks: Option<String>,
}

/// Whether a service that a test waits for is using the CPU.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum CpuUse {
    Busy,
    Idle,
}
