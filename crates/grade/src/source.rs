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
use backlings_base::logging::LogError as _;
use flate2::read::DeflateDecoder;
use rawzip::{
    CompressionMethod, FileReader, ZipArchive, ZipArchiveEntryWayfinder, ZipFileHeaderRecord,
};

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

/// Receives the name of a directory's entry, and the entry.
type Visitor<'a> = dyn FnMut(&[u8], Source) -> Result<()> + 'a;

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

impl ZipIndex {
    /// Reads a zip archive's list of entries, sorted by path.
    fn read(file: File, max_entries: usize) -> Result<Self> {
        let mut buffer = vec![0; rawzip::RECOMMENDED_BUFFER_SIZE];
        let archive = ZipArchive::from_file(file, &mut buffer).context("the archive is corrupt")?;

        let mut records = archive.entries(&mut buffer);
        let mut entries = Vec::<ZipEntry>::new();
        let mut count = 0;
        while let Some(record) = records.next_entry().context("the archive is corrupt")? {
            count += 1;
            ensure!(
                count <= max_entries,
                "the archive has more than {max_entries} files and directories"
            );

            let entry = ZipEntry::new(&record);
            let repeats_directory = entry.path.ends_with(b"/")
                && entries.last().is_some_and(|last| last.path == entry.path);
            if !repeats_directory && !entry.path.is_empty() {
                entries.push(entry);
            }
        }

        entries.sort_by(|one, two| one.path.cmp(&two.path));
        Ok(Self { archive, entries })
    }
}

impl ZipEntry {
    fn new(record: &ZipFileHeaderRecord<'_>) -> Self {
        const FILE_TYPE_MASK: u32 = 0o170_000;
        const LINK: u32 = 0o120_000;

        let mut path = zip_path::of(record);
        let is_too_long = path.len() > MAX_PATH_LEN;
        path.truncate(path.floor_char_boundary(MAX_PATH_LEN));
        let is_link = record.mode().value() & FILE_TYPE_MASK == LINK;

        Self {
            path: path.into_bytes().into(),
            position: record.wayfinder(),
            method: record.compression_method(),
            can_open: !is_too_long && !is_link,
        }
    }
}

impl Source {
    /// Returns the file or directory at `path`, following links.
    pub(super) fn at(path: &Path) -> Self {
        let metadata = fs::metadata(path).log_error(format_args!("reading {}", path.display()));

        Self::on_disk(path.into(), metadata.map(|it| it.file_type()))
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
        let index = ZipIndex::read(file, max_entries)?;

        let location = Location::Zip {
            entries: 0..index.entries.len(),
            index: Arc::new(index),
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
    pub(super) fn each_child(&self, visit: &mut Visitor<'_>) -> Result<()> {
        match &self.location {
            Location::Disk(dir) => each_child_on_disk(dir, visit),
            Location::Zip {
                index,
                entries,
                prefix,
            } => each_child_in_zip(index, entries, *prefix, visit),
        }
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

fn each_child_on_disk(dir: &Path, visit: &mut Visitor<'_>) -> Result<()> {
    let name = dir.file_name().unwrap_or_default().display();
    for entry in fs::read_dir(dir).with_context(|| format!("cannot list {name}"))? {
        let entry = entry?;
        let child = Source::on_disk(entry.path(), Some(entry.file_type()?));
        visit(entry.file_name().as_encoded_bytes(), child)?;
    }

    Ok(())
}

/// Visits each direct child of a directory in a zip archive. `entries` is the range of the sorted
/// entries inside the directory, whose own path takes up the first `prefix` bytes of theirs.
fn each_child_in_zip(
    index: &Arc<ZipIndex>,
    entries: &Range<usize>,
    prefix: usize,
    visit: &mut Visitor<'_>,
) -> Result<()> {
    let mut start = entries.start;
    while let [first, later_entries @ ..] = &index.entries[start..entries.end] {
        let path = &first.path[prefix..];
        let slash = path.iter().position(|&byte| byte == b'/');
        let name = &path[..slash.unwrap_or(path.len())];

        // A subdirectory includes all the following entries that are inside it.
        let mut end = start + 1;
        if let Some(slash) = slash {
            let dir_with_slash = &path[..=slash];
            end += later_entries
                .partition_point(|entry| entry.path[prefix..].starts_with(dir_with_slash));
        }

        // The directory's own entry has no name.
        if !name.is_empty() {
            let kind = match slash {
                Some(_) => Kind::Directory,
                None if first.can_open => Kind::File,
                None => Kind::Other,
            };
            let location = Location::Zip {
                index: Arc::clone(index),
                entries: start..end,
                prefix: prefix + name.len() + 1,
            };
            visit(name, Source { kind, location })?;
        }

        start = end;
    }

    Ok(())
}
