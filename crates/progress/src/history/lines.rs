//! Splits the history into the lines that may be entries.

use std::borrow::Cow;
use std::io::{self, BufRead, BufReader, Read};

use backlings_base::encoding::decode_lossy;

use crate::file_io::git_merge;

/// The maximum line length, which leaves room for a year's interview plan. Longer lines are skipped
/// without being buffered.
pub(super) const MAX_LINE_BYTES: usize = 2 * 1024 * 1024;

/// The numbers of lines that a reader skipped.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Unreadable {
    pub(crate) malformed: usize,
    /// Git's conflict markers.
    pub(crate) markers: usize,
}

pub(super) struct Lines<R> {
    source: BufReader<R>,
    /// Where the next line starts in the file.
    offset: u64,
    bytes: Vec<u8>,
    text: String,
    pub(super) unreadable: Unreadable,
}

impl<R: Read> Lines<R> {
    /// Reads from a `source` that begins at this offset of the file.
    pub(super) fn new(source: R, offset: u64) -> Self {
        Self {
            source: BufReader::new(source),
            offset,
            bytes: Vec::new(),
            text: String::new(),
            unreadable: Unreadable::default(),
        }
    }

    /// Returns the offset and the text of the next line that may be an entry, and counts the others.
    pub(super) fn next_text(&mut self) -> io::Result<Option<(u64, &str)>> {
        loop {
            self.bytes.clear();
            let mut capped_source = self.source.by_ref().take(MAX_LINE_BYTES as u64);
            let length = capped_source.read_until(b'\n', &mut self.bytes)?;
            if length == 0 {
                return Ok(None);
            }

            let start = self.offset;
            self.offset += length as u64;

            let is_too_long = length == MAX_LINE_BYTES && !self.bytes.ends_with(b"\n");
            if is_too_long {
                self.offset += self.source.skip_until(b'\n')? as u64;
                self.unreadable.malformed += 1;
                continue;
            }

            match text_of(&self.bytes) {
                Some(text) => {
                    self.text.clear();
                    self.text.push_str(&text);
                    return Ok(Some((start, &self.text)));
                }
                None if self.bytes.trim_ascii().is_empty() => {}
                None if git_merge::is_marker(&self.bytes) => self.unreadable.markers += 1,
                None => self.unreadable.malformed += 1,
            }
        }
    }
}

/// Returns a line's text if it begins like a JSON object.
fn text_of(bytes: &[u8]) -> Option<Cow<'_, str>> {
    let text = decode_lossy(git_merge::without_diff_sign(bytes.trim_ascii()));
    text.starts_with('{').then_some(text)
}
