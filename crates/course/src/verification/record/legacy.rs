//! Reads the records of earlier releases: the three files of releases up to 0.10, and the hash of
//! releases 0.12 to 0.14.

use std::collections::BTreeMap;

use super::Record;
use crate::verification::expected_failures::Messages;
use crate::{Bundle, ContentHash, CourseError, ExpectedFailures};

/// The files of a record in the old format, relative to the variant's solution directory.
pub const LEGACY_RECORD_FILES: [&str; 3] =
    ["wrong/failing.toml", "wrong/messages.toml", "proof.toml"];

/// The stub's key in `messages.toml`.
const STUB: &str = "(stub)";

/// Reads the record in the solution directory `dir`. Only `failing.toml` is required, and
/// `proof.toml` has nothing that is still used.
pub(super) fn read(bundle: &Bundle, dir: &str) -> Result<Option<Record>, CourseError> {
    let [failing, messages, _proof] = LEGACY_RECORD_FILES.map(|name| format!("{dir}/{name}"));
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

    log::debug!("read the verification record in {dir} from the format of releases up to 0.10");
    Ok(Some(Record {
        failures,
        own_files: None,
    }))
}

/// Returns the `own_files` that releases 0.12 to 0.14 recorded, which also covered the outcomes.
pub(super) fn own_files_with_outcomes(
    own_files: ContentHash,
    failures: &ExpectedFailures,
) -> String {
    let mut hash = own_files.to_string();
    for outcome in [&failures.stub].into_iter().chain(failures.wrong.values()) {
        let tests = outcome.tests.join(" ");
        let parts = [&hash, &outcome.verdict, &tests].map(|part| ("", part.as_bytes()));
        let messages = outcome
            .messages
            .iter()
            .map(|(test, message)| (test.as_str(), message.as_bytes()));
        hash = ContentHash::of(parts.into_iter().chain(messages)).to_string();
    }
    hash
}
