//! Reads the three files in which releases up to 0.10 stored a variant's record.

use std::collections::BTreeMap;

use serde::Deserialize;

use super::{Record, Verification, VerifiedTarget};
use crate::exercise::expected_failures::Messages;
use crate::{Bundle, CourseError, ExpectedFailures};

/// The files of a record in the old format, relative to the variant's solution directory.
pub const LEGACY_RECORD_FILES: [&str; 3] =
    ["wrong/failing.toml", "wrong/messages.toml", "proof.toml"];

/// The stub's key in `messages.toml`.
const STUB: &str = "(stub)";

#[derive(Deserialize)]
struct LegacyRecord {
    compiler: String,
    proved: BTreeMap<String, VerifiedTarget>,
}

/// Reads the record in the solution directory `dir`. Only `failing.toml` is required.
pub(super) fn read(bundle: &Bundle, dir: &str) -> Result<Option<Record>, CourseError> {
    let [failing, messages, proof] = LEGACY_RECORD_FILES.map(|name| format!("{dir}/{name}"));
    if !bundle.contains(&failing) {
        return Ok(None);
    }
    let mut failures: ExpectedFailures = bundle.toml(&failing)?;
    if bundle.contains(&messages) {
        let mut messages: BTreeMap<String, Messages> = bundle.toml(&messages)?;
        failures.stub.messages = messages.remove(STUB).unwrap_or_default();
        for (name, failure) in &mut failures.wrong {
            failure.messages = messages.remove(name).unwrap_or_default();
        }
    }
    Ok(Some(Record {
        failures,
        verification: verification(bundle, &proof).unwrap_or_default(),
    }))
}

/// Returns `None` if the file is missing or invalid, in which case nothing counts as verified.
fn verification(bundle: &Bundle, path: &str) -> Option<Verification> {
    let legacy: LegacyRecord = toml::from_str(&bundle.text(path).ok()?).ok()?;
    Some(Verification {
        compiler: legacy.compiler,
        targets: legacy.proved,
        ..Verification::default()
    })
}
