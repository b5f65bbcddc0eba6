//! The resource limits of an exercise's tests.

use std::time::Duration;

use borsh::{BorshDeserialize, BorshSerialize};
use serde::Deserialize;

/// Resource limits for an exercise's tests.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, BorshSerialize, BorshDeserialize)]
#[serde(deny_unknown_fields, default)]
pub struct ExerciseLimits {
    /// The CPU time limit for all tests combined, in seconds. It is also the idle timeout.
    pub seconds: u32,
    /// The memory limit, in units of 2^20 bytes.
    pub memory_mb: u32,
}

impl Default for ExerciseLimits {
    fn default() -> Self {
        Self {
            seconds: 10,
            memory_mb: 2048,
        }
    }
}

impl ExerciseLimits {
    /// Returns the CPU time limit for the whole run.
    pub fn cpu(self) -> Duration {
        Duration::from_secs(u64::from(self.seconds))
    }

    /// Returns the wall-clock limit, which stops code that loops forever but mostly sleeps. It is
    /// two minutes longer than the CPU limit, so that correct code rarely hits it on a busy
    /// machine.
    pub fn wall(self) -> Duration {
        self.cpu() + Duration::from_secs(120)
    }

    /// Returns the memory limit in bytes.
    pub fn memory(self) -> u64 {
        u64::from(self.memory_mb) << 20
    }
}
