//! The files in `.backlings/packed`. All of them are compressed with gzip, so Git neither merges one
//! line by line nor takes it for a renamed source file.

use std::collections::BTreeMap;
use std::io::{self, Read as _, Write as _};
use std::path::{Path, PathBuf};
use std::{fmt, fs};

use backlings_base::fs_util::create_parent;
use backlings_judge::ProjectTree;
use backlings_progress::{Snapshot, write_atomically};
use flate2::Compression;
use flate2::read::GzDecoder;
use flate2::write::GzEncoder;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use crate::files::is_plain_path;

/// The directory, in the state directory.
pub const PACKED: &str = "packed";
/// Its subdirectory with the contents of the files, each named by its [`ObjectId`].
pub const OBJECTS: &str = "objects";

/// Identifies a file's contents. It is Git's ID for the same blob, so a commit can supply them too.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct ObjectId(String);

impl ObjectId {
    pub(crate) fn of(bytes: &[u8]) -> Self {
        let mut hash = sha1_smol::Sha1::from(format!("blob {}\0", bytes.len()));
        hash.update(bytes);
        Self(hash.digest().to_string())
    }

    fn is_valid(&self) -> bool {
        self.0.len() == 40 && self.0.bytes().all(|it| it.is_ascii_hexdigit())
    }
}

impl fmt::Display for ObjectId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

/// Describes one saved copy of the learner's code, without the contents of its files.
#[derive(Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Manifest {
    /// The copy's directory, relative to the state directory.
    pub(super) path: String,
    /// The text of the files that backlings adds to a copy, such as `attempt.toml`.
    pub metadata: BTreeMap<String, String>,
    pub files: BTreeMap<String, ManifestFile>,
    pub(super) links: BTreeMap<String, PathBuf>,
}

#[derive(Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ManifestFile {
    pub id: ObjectId,
    pub(super) is_executable: bool,
}

impl Manifest {
    /// Returns `None` unless the file is a manifest whose names all stay inside the copy.
    pub fn parse(compressed: &[u8]) -> Option<Self> {
        let manifest: Self = parse_json(compressed)?;

        let mut names = (manifest.metadata.keys())
            .chain(manifest.files.keys())
            .chain(manifest.links.keys());
        let has_valid_ids = manifest.files.values().all(|file| file.id.is_valid());
        (has_valid_ids && names.all(|name| is_safe_name(name))).then_some(manifest)
    }

    /// Describes `tree`, which is all that the directory at `path` contains.
    pub(super) fn of(path: &str, tree: &ProjectTree) -> Self {
        let mut manifest = Self {
            path: path.into(),
            metadata: BTreeMap::new(),
            files: BTreeMap::new(),
            links: tree.attributes.links.clone(),
        };

        for file in &tree.files {
            let name = file.name.clone();
            if is_metadata(path, &name) {
                manifest.metadata.insert(name, file.text().into());
            } else {
                let id = ObjectId::of(&file.bytes);
                let is_executable = tree.mode_of(file, 0o644) & 0o100 != 0;
                manifest
                    .files
                    .insert(name, ManifestFile { id, is_executable });
            }
        }
        manifest
    }

    /// Returns whether this is `other`, apart from files that it lacks.
    pub(super) fn is_part_of(&self, other: &Self) -> bool {
        let is_in_other = |(name, file): (&String, &ManifestFile)| {
            other.files.get(name).is_some_and(|it| it.id == file.id)
        };
        self.metadata == other.metadata
            && self.links == other.links
            && self.files.iter().all(is_in_other)
    }
}

fn is_metadata(dir: &str, name: &str) -> bool {
    if dir.starts_with(super::copies::ATTEMPTS) {
        Snapshot::reserves(name)
    } else {
        name.starts_with(".backlings-")
    }
}

/// Returns whether Git would check out a file with this name.
pub(crate) fn is_safe_name(name: &str) -> bool {
    let mut parts = name.split(['/', '\\']);
    is_plain_path(name) && !parts.any(|part| part.eq_ignore_ascii_case(".git"))
}

/// Returns `None` if the file is damaged, or larger than a snapshot's file may be.
pub fn decompress(compressed: &[u8]) -> Option<Vec<u8>> {
    let mut bytes = Vec::new();
    let mut decoder = GzDecoder::new(compressed).take(Snapshot::MAX_FILE_BYTES + 1);
    let length = decoder.read_to_end(&mut bytes).ok()?;
    (length as u64 <= Snapshot::MAX_FILE_BYTES).then_some(bytes)
}

fn parse_json<T: DeserializeOwned>(compressed: &[u8]) -> Option<T> {
    serde_json::from_slice(&decompress(compressed)?).ok()
}

/// Returns `None` if the file is missing or damaged.
pub(crate) fn read_json<T: DeserializeOwned>(path: &Path) -> Option<T> {
    parse_json(&fs::read(path).ok()?)
}

pub(crate) fn write_json(path: &Path, value: &impl Serialize) -> io::Result<()> {
    write(path, &serde_json::to_vec_pretty(value)?)
}

/// The same bytes always give the same file, so two computers can both add it without a conflict.
pub(super) fn write(path: &Path, bytes: &[u8]) -> io::Result<()> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::default());
    encoder.write_all(bytes)?;

    create_parent(path)?;
    write_atomically(path, &encoder.finish()?).map_err(io::Error::other)
}

#[cfg(test)]
mod tests {
    use backlings_course::File;

    use super::*;

    #[test]
    fn an_id_is_the_one_that_git_hash_object_prints() {
        let id = ObjectId::of(b"hello\n").to_string();
        assert_eq!(id, "ce013625030ba8dba906f756967f9e9ca394464a");
    }

    #[test]
    fn a_manifest_cannot_name_a_file_outside_its_copy_or_in_a_repository() {
        let dir = tempfile::tempdir().unwrap();
        let path = dir.path().join("manifest");

        for (name, is_valid) in [
            ("src/main.rs", true),
            ("../main.rs", false),
            ("/main.rs", false),
            ("src/.GIT/config", false),
        ] {
            let tree = ProjectTree::from(vec![File::new(name, "")]);
            write_json(&path, &Manifest::of("starts/one", &tree)).unwrap();
            let parsed = Manifest::parse(&fs::read(&path).unwrap());
            assert_eq!(parsed.is_some(), is_valid, "{name}");
        }
    }
}
