//! A content hash that is stable across machines and releases.

use std::fmt;

/// Identifies the contents of a set of files. It uses 128-bit FNV-1a, which is not
/// cryptographically secure.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct ContentHash(u128);

/// Offset basis and prime of the 128-bit FNV-1a, <http://www.isthe.com/chongo/tech/comp/fnv/>.
const OFFSET: u128 = 0x6c62_272e_07bb_0142_62b8_2175_6295_c58d;
const PRIME: u128 = 0x0000_0000_0100_0000_0000_0000_0000_013b;

impl ContentHash {
    /// Hashes file names and contents in the order given.
    pub fn of<'a>(files: impl IntoIterator<Item = (&'a str, &'a [u8])>) -> Self {
        let mut hash = OFFSET;
        let mut update = |bytes: &[u8]| {
            for &byte in bytes {
                hash = (hash ^ u128::from(byte)).wrapping_mul(PRIME);
            }
        };
        for (name, bytes) in files {
            update(&(name.len() as u64).to_le_bytes());
            update(name.as_bytes());
            update(&(bytes.len() as u64).to_le_bytes());
            update(bytes);
        }
        Self(hash)
    }

    /// Reduces the hash to a number below about one million, for pseudorandom selection. The
    /// modulus is prime, so every bit affects the result.
    pub fn to_small_int(self) -> u64 {
        (self.0 % 1_000_003) as u64
    }
}

impl fmt::Display for ContentHash {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:032x}", self.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_and_file_boundaries_affect_the_hash() {
        let one = ContentHash::of([("a", b"bc".as_slice())]);
        assert_ne!(one, ContentHash::of([("ab", b"c".as_slice())]));
        assert_ne!(
            one,
            ContentHash::of([("a", b"b".as_slice()), ("c", b"".as_slice())])
        );
        assert_eq!(one, ContentHash::of([("a", b"bc".as_slice())]));
        assert_eq!(one.to_string().len(), 32);
    }
}
