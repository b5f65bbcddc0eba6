//! What was read from a submission, and what was skipped.

use std::collections::BTreeSet;

/// How many file names and warnings of each kind are kept for messages.
const MAX_LISTED: usize = 10;

pub(crate) struct Found {
    /// A `/`-separated path.
    pub(crate) path: String,
    /// The file's contents, or `None` for a link or device.
    pub(crate) bytes: Option<Vec<u8>>,
}

/// What a submission contains.
#[derive(Default)]
pub(crate) struct Contents {
    /// The files that were read, sorted by path.
    pub(crate) found: Vec<Found>,
    /// The names of the exercises that were installed in a submitted workspace.
    pub(crate) installed: BTreeSet<String>,
    /// The number of files, including those that weren't needed.
    count: usize,
    listed: Listing,
    /// The ignored entries that most submissions have, such as `.git` and `target`.
    pub(super) routine: Listing,
    /// The other hidden entries.
    pub(super) hidden: Listing,
    warnings: Listing,
}

impl Contents {
    pub(super) fn list(&mut self, path: &str) {
        self.count += 1;
        self.listed.insert(path.into());
    }

    pub(super) fn warn(&mut self, warning: String) {
        self.warnings.insert(warning);
    }

    /// Returns whether the submission has no files, not even skipped ones.
    pub(crate) fn is_empty(&self) -> bool {
        [&self.listed, &self.routine, &self.hidden, &self.warnings]
            .iter()
            .all(|listing| listing.first.is_empty())
    }

    /// Describes the files for a message.
    pub(crate) fn describe(&self) -> String {
        let paths: Vec<&str> = self.listed.iter().collect();
        let unlisted_count = self.count - paths.len();

        let description = if self.is_empty() {
            "the submission has no files".into()
        } else if paths.is_empty() {
            "no files were read".into()
        } else if unlisted_count == 0 {
            format!("the submission contains {}", paths.join(", "))
        } else {
            format!(
                "the submission contains {} and {unlisted_count} more",
                paths.join(", ")
            )
        };

        match self.routine.join(", ") {
            Some(skipped_paths) => format!("{description}; skipped {skipped_paths}"),
            None => description,
        }
    }

    /// Names the hidden entries that the student may have created.
    pub(crate) fn describe_hidden(&self) -> Option<String> {
        Some(format!("skipped {} (hidden)", self.hidden.join(", ")?))
    }

    /// Says why an answer may have been overlooked, such as an archive that couldn't be read.
    pub(crate) fn describe_warnings(&self) -> Option<String> {
        self.warnings.join("; ")
    }
}

/// The first few paths or messages, ordered by directory depth.
#[derive(Default)]
pub(super) struct Listing {
    first: BTreeSet<(usize, String)>,
    has_more: bool,
}

impl Listing {
    pub(super) fn insert(&mut self, text: String) {
        self.first.insert((text.matches('/').count(), text));
        if self.first.len() > MAX_LISTED {
            self.first.pop_last();
            self.has_more = true;
        }
    }

    fn iter(&self) -> impl Iterator<Item = &str> {
        self.first.iter().map(|(_, text)| text.as_str())
    }

    fn join(&self, separator: &str) -> Option<String> {
        if self.first.is_empty() {
            return None;
        }

        let mut all: Vec<&str> = self.iter().collect();
        if self.has_more {
            all.push("and more");
        }
        Some(all.join(separator))
    }
}
