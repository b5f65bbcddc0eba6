//! The short hashes that identify records and operations, and serve as checksums.

use backlings_course::ContentHash;

/// The number of hexadecimal digits in an ID.
pub(crate) const ID_LENGTH: usize = 12;

/// Returns a short hash of `contents`.
pub(crate) fn id_of(contents: &[u8]) -> String {
    // FNV carries a change toward the high digits, so the last bytes barely affect them.
    let hash = ContentHash::of([("", contents), ("end", b"")]).to_string();
    hash[..ID_LENGTH].into()
}
