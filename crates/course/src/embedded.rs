//! Finds files in a course that is embedded in an executable. The `backlings` package's `build.rs`
//! writes this format.

use std::fmt;

/// Where a file's path starts, where its contents start and where they end in [`Embedded::data`],
/// each as a little-endian `u32`.
type Entry = [u8; 12];

/// The files of an embedded course. They are uncompressed, so nothing is unpacked at startup.
#[derive(Clone, Copy)]
pub struct Embedded {
    /// One 12-byte entry for each file, sorted by path.
    pub index: &'static [u8],
    /// Each file's path, followed by its contents.
    pub data: &'static [u8],
    /// A hash of all paths and contents.
    pub fingerprint: u64,
    /// The same hash of the kit alone.
    pub kit_fingerprint: u64,
}

impl Embedded {
    /// Returns the contents of a file.
    pub(crate) fn get(&self, path: &str) -> Option<&'static [u8]> {
        let (found, contents) = self.files_from(path).next()?;
        (found == path.as_bytes()).then_some(contents)
    }

    /// Returns the sorted paths of all files under `folder`.
    pub(crate) fn list(&self, folder: &str) -> Vec<String> {
        let prefix = format!("{folder}/");
        self.files_from(&prefix)
            .take_while(|(path, _)| path.starts_with(prefix.as_bytes()))
            .map(|(path, _)| String::from_utf8_lossy(path).into_owned())
            .collect()
    }

    /// Returns the path and contents of each file that doesn't sort before `first`.
    fn files_from(&self, first: &str) -> impl Iterator<Item = (&'static [u8], &'static [u8])> {
        let (entries, _) = self.index.as_chunks();
        let start = entries.partition_point(|entry| self.file(entry).0 < first.as_bytes());
        entries[start..].iter().map(|entry| self.file(entry))
    }

    fn file(&self, entry: &Entry) -> (&'static [u8], &'static [u8]) {
        let (offsets, _) = entry.as_chunks();
        let offset = |at: usize| u32::from_le_bytes(offsets[at]) as usize;
        (
            &self.data[offset(0)..offset(1)],
            &self.data[offset(1)..offset(2)],
        )
    }
}

impl fmt::Debug for Embedded {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "Embedded({:016x})", self.fingerprint)
    }
}
