//! Reads the files that a learner edits, such as SQL or YAML, when the tests run.
//!
//! Unlike `include_str!`, this keeps the answer out of the test binary, so a release can ship the
//! tests already compiled.
//!
//! ```no_run
//! let queries = learner_files::read("queries.sql");
//! assert!(queries.contains("JOIN"));
//! ```
//!
//! Names are relative to the exercise's directory, which backlings passes in
//! `BACKLINGS_ANSWER_DIR`. Under `cargo test`, it is taken to be the directory of the calling source
//! file, so call these functions from `tests.rs` or a file next to it.
//!
//! Tests shouldn't silently skip anything that the learner wrote. [`read_queries`] and [`Layout`]
//! find such text, and [`note`] reports it. A [`Place`] tells backlings which line an error is about.

mod encoding;
mod keys;
mod notes;
mod openapi;
mod place;
mod queries;
mod sql;
mod sql_errors;
mod table;

use std::collections::BTreeMap;
use std::panic::Location;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, PoisonError};
use std::{env, fs};

pub use encoding::{decode, decode_lossy};
pub use keys::Layout;
pub use notes::{note, note_table};
pub use openapi::{OPENAPI, OPENAPI_SCHEMA};
pub use place::{Place, blame_key, line_at};
pub use queries::{Queries, SCRATCH, read_queries};
pub use sql::{Sql, Token};
pub use table::table;
pub use test_events::summary;

/// Returns the text of one of the learner's files, without a byte order mark.
///
/// # Panics
/// Panics if the file can't be read, or [`decode`] rejects it.
#[track_caller]
pub fn read(name: &str) -> &'static str {
    let text: &str = match decode(name, read_bytes(name)) {
        Ok(text) => text.leak(),
        Err(message) => panic!("{message}"),
    };
    place::remember(name, text);
    text
}

/// Returns the contents of one of the learner's files. Each file is read only once, so all tests
/// see the same version of it.
///
/// # Panics
/// Panics if the file can't be read.
#[track_caller]
pub fn read_bytes(name: &str) -> &'static [u8] {
    static FILES: Mutex<BTreeMap<PathBuf, &[u8]>> = Mutex::new(BTreeMap::new());
    let path = directory().join(name);
    let mut files = FILES.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some(bytes) = files.get(&path) {
        return bytes;
    }

    match fs::read(&path) {
        Ok(bytes) => files.entry(path).or_insert(bytes.leak()),
        Err(error) => panic!("cannot read {}: {error}", path.display()),
    }
}

/// Returns the directory that has the learner's files.
#[track_caller]
pub fn directory() -> PathBuf {
    if let Some(dir) = env::var_os("BACKLINGS_ANSWER_DIR") {
        return dir.into();
    }

    let caller = Path::new(Location::caller().file());
    // A source path is relative to the root of the cargo workspace, which contains the package.
    let package = env::var_os("CARGO_MANIFEST_DIR").map(PathBuf::from);
    let package = package.unwrap_or_else(|| env::current_dir().unwrap_or_default());
    let mut candidates = package.ancestors().map(|root| root.join(caller));
    let source = candidates.find(|path| path.is_file());
    source.as_deref().unwrap_or(caller).with_file_name("")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn under_cargo_a_file_is_found_next_to_the_caller() {
        assert_eq!(read("lib.rs"), include_str!("lib.rs"));
    }

    #[test]
    #[should_panic(expected = "missing.sql: ")]
    fn a_missing_file_is_named() {
        read("missing.sql");
    }
}
