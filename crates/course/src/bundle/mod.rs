//! Access to a course's files, which are either embedded in the binary or stored in a directory.

pub(crate) mod embedded;
pub(crate) mod error;
pub(crate) mod escape;
pub(crate) mod hash;
pub(crate) mod toml_reader;

use std::borrow::Cow;
use std::path::{Path, PathBuf};

use backlings_base::encoding::{decode, decode_lossy};

use crate::{ContentHash, CourseError, Embedded};

/// A file of the course.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct File {
    /// The file name, relative to its directory.
    pub name: String,
    /// The file's contents.
    pub bytes: Vec<u8>,
}

impl File {
    pub fn new(name: impl Into<String>, bytes: impl Into<Vec<u8>>) -> Self {
        Self {
            name: name.into(),
            bytes: bytes.into(),
        }
    }

    /// Returns the contents as text, without a byte order mark. Invalid characters are replaced.
    pub fn text(&self) -> Cow<'_, str> {
        decode_lossy(&self.bytes)
    }
}

/// The source of a course's files.
#[derive(Clone, Debug)]
pub enum Bundle {
    /// Embedded in the binary.
    Embedded(Embedded),
    /// A directory on disk.
    Folder(PathBuf),
}

impl Bundle {
    /// Opens the course in `dir`.
    ///
    /// # Errors
    /// Fails if the directory has no `info.toml`.
    pub fn folder(dir: &Path) -> Result<Self, CourseError> {
        let dir = std::path::absolute(dir).unwrap_or_else(|_| dir.to_path_buf());
        if dir.join("info.toml").is_file() {
            Ok(Self::Folder(dir))
        } else {
            Err(CourseError::NotACourse(dir))
        }
    }

    /// Returns the course directory, or `None` for the embedded course.
    pub fn dir(&self) -> Option<&Path> {
        match self {
            Self::Embedded(_) => None,
            Self::Folder(dir) => Some(dir),
        }
    }

    /// Joins a relative path to a directory of the course. The result has no `..`, so it can't point
    /// outside the course.
    pub fn join(dir: &str, relative: &str) -> String {
        let mut parts: Vec<&str> = dir.split('/').collect();
        for part in relative.split(['/', '\\']) {
            match part {
                "" | "." => {}
                ".." => {
                    parts.pop();
                }
                _ => parts.push(part),
            }
        }
        parts.join("/")
    }

    /// Formats the path of a course file for use in messages.
    pub fn describe(&self, path: &str) -> String {
        match self {
            Self::Embedded(_) => format!("{path} (built in)"),
            Self::Folder(dir) => dir.join(path).display().to_string(),
        }
    }

    /// Returns whether a file exists. `path` is relative to the course root and uses `/`.
    pub fn contains(&self, path: &str) -> bool {
        match self {
            Self::Embedded(files) => files.get(path).is_some(),
            Self::Folder(dir) => dir.join(path).is_file(),
        }
    }

    /// Returns the path of an optional course file, such as `guide.toml`. It is either next to
    /// `info.toml` or in the `course` directory, and the former takes precedence.
    pub fn locate(&self, name: &str) -> Option<String> {
        [name.to_string(), format!("course/{name}")]
            .into_iter()
            .find(|path| self.contains(path))
    }

    /// Reads a file. `path` is relative to the course root and uses `/`.
    ///
    /// # Errors
    /// Fails if the file is missing or unreadable.
    pub fn read(&self, path: &str) -> Result<Cow<'static, [u8]>, CourseError> {
        match self {
            Self::Embedded(files) => files
                .get(path)
                .ok_or_else(|| self.failed(path, std::io::ErrorKind::NotFound.into())),
            Self::Folder(dir) => std::fs::read(dir.join(path))
                .map(Cow::Owned)
                .map_err(|source| self.failed(path, source)),
        }
    }

    /// Reads a file as a string with LF line endings and no byte order mark, however it was saved
    /// or checked out. Use [`Self::read`] where the exact bytes matter.
    ///
    /// # Errors
    /// Fails if the file is missing, unreadable or in an unsupported encoding.
    pub fn text(&self, path: &str) -> Result<Cow<'static, str>, CourseError> {
        let text = match self.read(path)? {
            Cow::Borrowed(bytes) => decode(bytes),
            Cow::Owned(bytes) => decode(&bytes).map(|text| text.into_owned().into()),
        };
        let text = text.map_err(|_| CourseError::NotUtf8 {
            path: self.describe(path),
        })?;

        if text.contains('\r') {
            return Ok(Cow::Owned(text.replace("\r\n", "\n")));
        }
        Ok(text)
    }

    /// Reads and deserializes a TOML file.
    pub fn toml<T: serde::de::DeserializeOwned>(&self, path: &str) -> Result<T, CourseError> {
        let (read, faults) = toml_reader::read(&self.describe(path), &self.text(path)?);
        match read {
            Some(value) if faults.is_empty() => Ok(value),
            _ => Err(CourseError::All(faults)),
        }
    }

    /// Creates an error that applies to a whole file rather than to one line.
    pub fn wrong(&self, path: &str, what: String) -> CourseError {
        let place = self.describe(path);
        CourseError::Content { place, what }
    }

    /// Reads the file `name` in `folder`.
    ///
    /// # Errors
    /// See [`Self::read`].
    pub fn file(&self, folder: &str, name: &str) -> Result<File, CourseError> {
        let bytes = self.read(&format!("{folder}/{name}"))?.into_owned();
        Ok(File::new(name, bytes))
    }

    /// Reads a file, whose name is its whole path.
    pub fn file_at(&self, path: &str) -> Result<File, CourseError> {
        Ok(File::new(path, self.read(path)?))
    }

    /// Lists a directory recursively. The paths are sorted and relative to the course root. Hidden
    /// directories, build output and file managers' metadata aren't part of a course.
    ///
    /// # Errors
    /// Fails if the directory is unreadable. A missing directory counts as empty.
    pub fn list(&self, folder: &str) -> Result<Vec<String>, CourseError> {
        match self {
            Self::Embedded(files) => Ok(files.list(folder)),
            Self::Folder(dir) if matches!(dir.join(folder).try_exists(), Ok(false)) => Ok(vec![]),
            Self::Folder(dir) => {
                let skip = |name: &str| name == "target" || name.starts_with('.');
                let mut found = backlings_base::fs_util::list_files(&dir.join(folder), skip)
                    .map_err(|source| self.failed(folder, source))?;
                found.retain(|path| {
                    let name = path.rsplit('/').next().unwrap_or(path);
                    !backlings_base::file_manager::is_metadata(name)
                });
                found.sort();
                Ok(found.iter().map(|it| format!("{folder}/{it}")).collect())
            }
        }
    }

    /// Returns a hash that identifies this release of the course. Fingerprints are unordered, so
    /// they can't tell which release is newer.
    ///
    /// # Errors
    /// Fails if a file is unreadable.
    pub fn fingerprint(&self) -> Result<String, CourseError> {
        if let Self::Embedded(files) = self {
            return Ok(format!("{:016x}", files.fingerprint));
        }
        let mut files = vec![("info.toml".to_string(), self.read("info.toml")?)];
        for path in self.list("exercises")? {
            let bytes = self.read(&path)?;
            files.push((path, bytes));
        }
        let files = files.iter().map(|(path, bytes)| (path.as_str(), &**bytes));
        Ok(ContentHash::of(files).to_string())
    }

    /// Returns whether the course comes from a clone with uncommitted changes.
    pub fn is_uncommitted(&self) -> bool {
        matches!(self, Self::Embedded(files) if files.original_stubs.is_some())
    }

    /// Returns the hash of the embedded kit, which was computed at build time.
    pub fn embedded_kit_fingerprint(&self) -> Option<u64> {
        match self {
            Self::Embedded(files) => Some(files.kit_fingerprint),
            Self::Folder(_) => None,
        }
    }

    fn failed(&self, path: &str, source: std::io::Error) -> CourseError {
        CourseError::Read {
            path: self.describe(path),
            error: source,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_is_normalized_but_bytes_are_not() {
        let dir = tempfile::tempdir().unwrap();
        let saved = "\u{feff}one\r\n\r\ntwo\r\n";
        std::fs::write(dir.path().join("info.toml"), saved).unwrap();
        let bundle = Bundle::folder(dir.path()).unwrap();
        assert_eq!(bundle.text("info.toml").unwrap(), "one\n\ntwo\n");
        assert_eq!(bundle.read("info.toml").unwrap(), saved.as_bytes());
    }

    #[test]
    fn a_file_managers_metadata_is_not_part_of_the_course() {
        let dir = tempfile::tempdir().unwrap();
        let create = |path| backlings_base::fs_util::write(&dir.path().join(path), "").unwrap();
        create("info.toml");
        create("exercises/image/.dockerignore");
        let bundle = Bundle::folder(dir.path()).unwrap();
        let fingerprint = bundle.fingerprint().unwrap();

        create("exercises/.DS_Store");
        create("exercises/image/._Dockerfile");
        create("exercises/image/Thumbs.db");

        let listed = bundle.list("exercises").unwrap();
        assert_eq!(listed, ["exercises/image/.dockerignore"]);
        assert_eq!(bundle.fingerprint().unwrap(), fingerprint);
    }

    #[test]
    fn optional_file_is_next_to_the_manifest_or_in_the_course_directory() {
        let dir = tempfile::tempdir().unwrap();
        std::fs::create_dir(dir.path().join("course")).unwrap();
        std::fs::write(dir.path().join("info.toml"), "").unwrap();
        let bundle = Bundle::folder(dir.path()).unwrap();
        assert_eq!(bundle.locate("guide.toml"), None);
        for path in ["course/guide.toml", "guide.toml"] {
            std::fs::write(dir.path().join(path), "").unwrap();
            assert_eq!(bundle.locate("guide.toml").as_deref(), Some(path));
        }
    }

    #[test]
    fn directory_without_a_manifest_is_rejected() {
        let empty = tempfile::tempdir().unwrap();
        let error = Bundle::folder(empty.path()).unwrap_err().to_string();
        assert!(error.contains("no info.toml"), "{error}");
    }
}
