//! A file or directory that is either on disk or in a zip archive.
//!
//! A zip's table of contents is read once and sorted, so a directory is a range of that index, and
//! listing it never rescans the archive.

use std::fs::{self, File};
use std::io::Read;
use std::ops::Range;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use anyhow::{Context as _, Result, bail, ensure};
use flate2::read::DeflateDecoder;
use rawzip::{CompressionMethod, FileReader, ZipArchive, ZipArchiveEntryWayfinder};

use super::zip_path;

/// A longer path in a zip is truncated, so that the entry can be reported but not opened.
const MAX_PATH_LEN: usize = 1024;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    Directory,
    File,
    /// A link or device, which is never opened.
    Other,
}

#[derive(Clone)]
pub(super) struct Source {
    pub(super) kind: Kind,
    location: Location,
}

#[derive(Clone)]
enum Location {
    Disk(PathBuf),
    Zip {
        index: Arc<ZipIndex>,
        entries: Range<usize>,
        /// The length of the path that these entries have in common.
        prefix: usize,
    },
}

struct ZipIndex {
    archive: ZipArchive<FileReader>,
    entries: Vec<ZipEntry>,
}

struct ZipEntry {
    /// A `/`-separated path, which ends in `/` for a directory.
    path: Box<[u8]>,
    position: ZipArchiveEntryWayfinder,
    method: CompressionMethod,
    can_open: bool,
}

impl Source {
    /// Returns the file or directory at `path`, following links.
    pub(super) fn at(path: &Path) -> Self {
        Self::on_disk(
            path.into(),
            fs::metadata(path).map(|it| it.file_type()).ok(),
        )
    }

    fn on_disk(path: PathBuf, file_type: Option<fs::FileType>) -> Self {
        let kind = match file_type {
            Some(it) if it.is_dir() => Kind::Directory,
            Some(it) if it.is_file() => Kind::File,
            _ => Kind::Other,
        };
        Self {
            kind,
            location: Location::Disk(path),
        }
    }

    /// Returns the root directory of a zip archive.
    pub(super) fn zip(file: File, max_entries: usize) -> Result<Self> {
        const TYPE: u32 = 0o170_000;
        const LINK: u32 = 0o120_000;
        let mut buffer = vec![0; rawzip::RECOMMENDED_BUFFER_SIZE];
        let archive = ZipArchive::from_file(file, &mut buffer).context("the archive is corrupt")?;
        let (mut records, mut entries, mut count) =
            (archive.entries(&mut buffer), Vec::<ZipEntry>::new(), 0);
        while let Some(record) = records.next_entry().context("the archive is corrupt")? {
            count += 1;
            ensure!(
                count <= max_entries,
                "the archive has more than {max_entries} files and directories"
            );
            let mut path = zip_path::of(&record);
            let fits = path.len() <= MAX_PATH_LEN;
            path.truncate(path.floor_char_boundary(MAX_PATH_LEN));
            let path = path.into_bytes();
            let repeated =
                path.ends_with(b"/") && entries.last().is_some_and(|last| *last.path == *path);
            if !repeated && !path.is_empty() {
                entries.push(ZipEntry {
                    path: path.into(),
                    position: record.wayfinder(),
                    method: record.compression_method(),
                    can_open: fits && record.mode().value() & TYPE != LINK,
                });
            }
        }
        entries.sort_by(|one, two| one.path.cmp(&two.path));
        let location = Location::Zip {
            entries: 0..entries.len(),
            index: Arc::new(ZipIndex { archive, entries }),
            prefix: 0,
        };
        Ok(Self {
            kind: Kind::Directory,
            location,
        })
    }

    /// Returns the path on disk, or `None` for an entry of an archive.
    pub(super) fn path(&self) -> Option<&Path> {
        match &self.location {
            Location::Disk(path) => Some(path),
            Location::Zip { .. } => None,
        }
    }

    /// Calls `visit` with the name of each entry in a directory, without following links.
    pub(super) fn each_child(
        &self,
        visit: &mut dyn FnMut(&[u8], Self) -> Result<()>,
    ) -> Result<()> {
        let (index, entries, prefix) = match &self.location {
            Location::Zip {
                index,
                entries,
                prefix,
            } => (index, entries, *prefix),
            Location::Disk(dir) => {
                let name = dir.file_name().unwrap_or_default().display();
                for entry in fs::read_dir(dir).with_context(|| format!("cannot list {name}"))? {
                    let entry = entry?;
                    let child = Self::on_disk(entry.path(), Some(entry.file_type()?));
                    visit(entry.file_name().as_encoded_bytes(), child)?;
                }
                return Ok(());
            }
        };
        let mut start = entries.start;
        while let [first, rest @ ..] = &index.entries[start..entries.end] {
            let path = &first.path[prefix..];
            let (name, kind, size) = match path.iter().position(|&byte| byte == b'/') {
                Some(end) => {
                    let inside = |it: &ZipEntry| it.path[prefix..].starts_with(&path[..=end]);
                    (
                        &path[..end],
                        Kind::Directory,
                        1 + rest.partition_point(inside),
                    )
                }
                None if !first.can_open => (path, Kind::Other, 1),
                None => (path, Kind::File, 1),
            };
            // The directory's own entry has no name.
            if !name.is_empty() {
                let location = Location::Zip {
                    index: Arc::clone(index),
                    entries: start..start + size,
                    prefix: prefix + name.len() + 1,
                };
                visit(name, Self { kind, location })?;
            }
            start += size;
        }
        Ok(())
    }

    /// Returns the compressed size of a file in an archive, or 0 for a file on disk.
    pub(super) fn compressed_size(&self) -> u64 {
        match &self.location {
            Location::Disk(_) => 0,
            Location::Zip { index, entries, .. } => {
                index.entries[entries.start].position.compressed_size_hint()
            }
        }
    }

    /// Opens a file for reading.
    pub(super) fn open(&self) -> Result<Box<dyn Read + '_>> {
        ensure!(self.kind == Kind::File, "not a regular file");
        let (archive, entry) = match &self.location {
            Location::Disk(path) => return Ok(Box::new(File::open(path)?)),
            Location::Zip { index, entries, .. } => (&index.archive, &index.entries[entries.start]),
        };
        let local = archive
            .get_entry(entry.position)
            .context("the archive is corrupt")?;
        let content: Box<dyn Read> = match entry.method {
            CompressionMethod::STORE => Box::new(local.reader()),
            CompressionMethod::DEFLATE => Box::new(DeflateDecoder::new(local.reader())),
            _ => bail!("unsupported compression method; use Deflate, without a password"),
        };
        Ok(Box::new(local.verifying_reader(content)))
    }
}
