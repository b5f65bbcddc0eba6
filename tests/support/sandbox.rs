//! Finds out what the sandbox can do on this machine.

use backlings_base::supervise::{Protection, Supervisor};

pub fn missing_protections() -> &'static [Protection] {
    Supervisor::new(env!("CARGO_BIN_EXE_backlings")).missing_protections()
}

/// Returns whether the test has to be skipped, because one of these protections is missing.
pub fn skip_without(needed: &[Protection]) -> bool {
    let Some(missing) = needed.iter().find(|it| missing_protections().contains(it)) else {
        return false;
    };
    super::skip("the sandbox test", missing.remedy());
    true
}
