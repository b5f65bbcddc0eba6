//! Lets several tests use the result of one slow step.

use std::panic::{catch_unwind, resume_unwind};
use std::sync::OnceLock;

/// A value that the first test to need it computes. Unlike with a `LazyLock`, if that panics, every
/// test fails with the same message.
pub struct Shared<T> {
    compute: fn() -> T,
    result: OnceLock<Result<T, String>>,
}

impl<T> Shared<T> {
    /// Returns a value that hasn't been computed yet.
    pub const fn new(compute: fn() -> T) -> Self {
        Self {
            compute,
            result: OnceLock::new(),
        }
    }

    /// Returns the value.
    ///
    /// # Panics
    /// Panics if computing it did.
    #[track_caller]
    pub fn get(&self) -> &T {
        let mut has_reported = false;
        let result = self.result.get_or_init(|| {
            catch_unwind(self.compute).map_err(|payload| {
                has_reported = true;
                match payload.downcast::<String>() {
                    Ok(message) => *message,
                    Err(payload) => payload.downcast_ref::<&str>().unwrap_or(&"").to_string(),
                }
            })
        });

        match result {
            Ok(value) => value,
            // This test has already printed the message.
            Err(message) if has_reported => resume_unwind(Box::new(message.clone())),
            Err(message) => panic!("{message}"),
        }
    }
}
