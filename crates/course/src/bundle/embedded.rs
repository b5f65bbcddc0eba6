//! Finds files in a course that is embedded in an executable. The `backlings` package's `build.rs`
//! writes this format.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::fmt;

/// Where a file's path starts, where its contents start and where they end in [`Embedded::data`],
/// each as a little-endian `u32`.
type Entry = [[u8; 4]; 3];

/// The files of an embedded course. They are uncompressed, so nothing is unpacked at startup.
#[derive(Clone)]
pub struct Embedded {
    /// One 12-byte entry for each file, sorted by path.
    pub index: &'static [u8],
    /// Each file's path, followed by its contents.
    pub data: &'static [u8],
    /// A hash of all paths and contents.
    pub fingerprint: u64,
    /// The same hash of the kit alone.
    pub kit_fingerprint: u64,
    /// If the course comes from a clone with uncommitted changes, the stubs to use instead of the
    /// edited ones, by path.
    pub original_stubs: Option<BTreeMap<String, Vec<u8>>>,
}

impl Embedded {
    /// Returns the contents of a file.
    pub(crate) fn get(&self, path: &str) -> Option<Cow<'static, [u8]>> {
        if let Some(original) = self
            .original_stubs
            .as_ref()
            .and_then(|stubs| stubs.get(path))
        {
            return Some(original.clone().into());
        }
        let entry = self.entries_from(path).first()?;
        (self.path(entry) == path.as_bytes()).then(|| self.contents(entry).into())
    }

    /// Returns the sorted paths of all files under `folder`.
    pub(crate) fn list(&self, folder: &str) -> Vec<String> {
        let prefix = format!("{folder}/");
        let paths = self.entries_from(&prefix).iter().map(|it| self.path(it));
        paths
            .take_while(|path| path.starts_with(prefix.as_bytes()))
            .map(|path| String::from_utf8_lossy(path).into_owned())
            .collect()
    }

    /// Returns the entries whose paths don't sort before `first`.
    fn entries_from(&self, first: &str) -> &'static [Entry] {
        let (entries, _) = self.index.as_chunks::<4>().0.as_chunks();
        let start = entries.partition_point(|entry| self.path(entry) < first.as_bytes());
        &entries[start..]
    }

    fn path(&self, &[start, end, _]: &Entry) -> &'static [u8] {
        self.between(start, end)
    }

    fn contents(&self, &[_, start, end]: &Entry) -> &'static [u8] {
        self.between(start, end)
    }

    fn between(&self, start: [u8; 4], end: [u8; 4]) -> &'static [u8] {
        &self.data[u32::from_le_bytes(start) as usize..u32::from_le_bytes(end) as usize]
    }
}

impl fmt::Debug for Embedded {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "Embedded({:016x})", self.fingerprint)
    }
}
