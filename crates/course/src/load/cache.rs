//! Keeps the embedded course's exercises in a file, so that a command doesn't have to parse and validate
//! more than a thousand `exercise.toml` files again.
//!
//! Only the executable that wrote the file uses it, so the format needs no version. It is Borsh,
//! because these types' serde implementations describe `exercise.toml`.

use std::io::{self, Read, Write};
use std::path::Path;
use std::{env, fs};

use backlings_base::fs_util;
use backlings_base::logging::LogError;
use borsh::{BorshDeserialize, BorshSerialize};
use tempfile::NamedTempFile;

use crate::{Bundle, Exercise, Language};

const FILE: &str = "exercises.bin";

/// The file has a checksum, the key, and then the exercises.
pub(crate) struct ExerciseCache<'a> {
    dir: &'a Path,
    /// Identifies the course and the executable.
    key: String,
}

impl<'a> ExerciseCache<'a> {
    /// Returns the cache in `dir`, unless the course can change while the executable stays the same.
    pub(crate) fn new(dir: &'a Path, bundle: &Bundle) -> Option<Self> {
        if bundle.dir().is_some() || bundle.is_uncommitted() {
            return None;
        }

        let course = bundle.fingerprint().ok()?;
        let executable = env::current_exe()
            .and_then(fs::metadata)
            .log_error("identifying the executable")?;
        let built_at = executable.modified().ok()?;

        let key = format!("{course} {} {built_at:?}", executable.len());
        Some(Self { dir, key })
    }

    /// Returns the exercises, unless the file is missing, damaged or another executable's.
    pub(crate) fn read(&self) -> Option<Vec<Exercise>> {
        let bytes = fs::read(self.dir.join(FILE)).ok()?;
        let (stored_checksum, mut contents) = bytes.split_first_chunk()?;
        if *stored_checksum != checksum(contents) {
            return None;
        }

        let key = String::deserialize(&mut contents).ok()?;
        if key != self.key {
            return None;
        }
        borsh::from_slice(contents).ok()
    }

    /// Replaces the file atomically.
    pub(crate) fn write(&self, exercises: &[Exercise]) -> io::Result<()> {
        fs_util::create_dir_all(self.dir)?;
        let mut file = NamedTempFile::new_in(self.dir)?;

        let contents = borsh::to_vec(&(&self.key, exercises))?;
        file.write_all(&checksum(&contents))?;
        file.write_all(&contents)?;
        file.persist(self.dir.join(FILE))?;
        Ok(())
    }
}

fn checksum(bytes: &[u8]) -> [u8; 4] {
    crc32fast::hash(bytes).to_le_bytes()
}

impl BorshSerialize for Language {
    fn serialize<W: Write>(&self, writer: &mut W) -> io::Result<()> {
        self.name().serialize(writer)
    }
}

impl BorshDeserialize for Language {
    fn deserialize_reader<R: Read>(reader: &mut R) -> io::Result<Self> {
        let name = String::deserialize_reader(reader)?;
        Ok(Self::from_name(&name))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Course;

    fn cache<'a>(dir: &'a Path, key: &str) -> ExerciseCache<'a> {
        let key = key.into();
        ExerciseCache { dir, key }
    }

    #[test]
    fn every_official_exercise_is_read_back_unchanged() {
        let dir = tempfile::tempdir().unwrap();
        let cache = cache(dir.path(), "key");
        let exercises = Course::in_repository().exercises;

        cache.write(&exercises).unwrap();
        let cached = cache.read().unwrap();

        assert_eq!(cached.len(), exercises.len());
        for (cached, loaded) in cached.iter().zip(&exercises) {
            assert_eq!(format!("{cached:?}"), format!("{loaded:?}"));
        }
    }

    #[test]
    fn a_file_that_is_damaged_or_has_another_key_is_ignored() {
        let dir = tempfile::tempdir().unwrap();
        let own = cache(dir.path(), "this build");
        own.write(&Course::in_repository().exercises[..1]).unwrap();
        assert!(cache(dir.path(), "another build").read().is_none());

        let path = dir.path().join(FILE);
        let whole = fs::read(&path).unwrap();
        for index in (0..whole.len()).step_by(13) {
            let mut flipped = whole.clone();
            flipped[index] ^= 1;

            for damaged in [&flipped[..], &whole[..index]] {
                fs::write(&path, damaged).unwrap();
                assert!(own.read().is_none(), "byte {index}");
            }
        }
    }
}
