//! Reads zip, tar and tar.gz archives, including those nested in a submission.

use std::cell::Cell;
use std::fs::File;
use std::io::{self, BufReader, Read, Seek as _, Write as _};

use anyhow::{Context as _, Result, bail, ensure};
use flate2::read::MultiGzDecoder;

use super::archive_name::INSIDE;
use super::error::{TempFileError, is_environment_error};
use super::reader::{MAX_ENTRIES, Reader};
use crate::source::Source;

/// How many archives may be nested inside each other, and how many a submission may contain.
const MAX_DEPTH: usize = 3;
const MAX_ARCHIVES: usize = 100;
/// The maximum number of bytes between the contents of two tar entries.
const MAX_HEADER_BYTES: u64 = 1 << 20;

pub(super) const UNSUPPORTED: &str =
    "not a directory, Git repository, or zip, tar or tar.gz archive";

impl Reader<'_> {
    /// Reads an archive inside a submission. An archive that can't be read is only reported,
    /// because the answer may be elsewhere.
    pub(super) fn nested(&mut self, path: &str, content: &mut dyn Read) -> Result<()> {
        self.depth += 1;
        self.archives += 1;
        let result = self.read_nested(path, content);
        self.depth -= 1;

        match result {
            Err(error) if !is_environment_error(&error) => {
                self.report(path, &error);
                Ok(())
            }
            result => result,
        }
    }

    fn read_nested(&mut self, path: &str, content: &mut dyn Read) -> Result<()> {
        ensure!(
            self.depth <= MAX_DEPTH,
            "archives are nested more than {MAX_DEPTH} levels deep"
        );
        ensure!(
            self.archives <= MAX_ARCHIVES,
            "the submission has more than {MAX_ARCHIVES} archives"
        );

        let file = self.spool(content)?;
        self.archive(file, &format!("{path}{INSIDE}"))
    }

    /// Copies an archive to an unnamed temporary file, because reading a zip needs random access.
    pub(super) fn spool(&mut self, content: &mut dyn Read) -> Result<File> {
        let mut file = tempfile::tempfile().map_err(TempFileError)?;
        let mut buffer = vec![0; 64 << 10];
        loop {
            let size = content
                .read(&mut buffer)
                .context("the archive is corrupt or password-protected")?;
            if size == 0 {
                return Ok(file);
            }
            self.unpack(size as u64)?;
            file.write_all(&buffer[..size]).map_err(TempFileError)?;
        }
    }

    /// Reads an archive, detecting its format from the magic bytes rather than the file extension.
    pub(super) fn archive(&mut self, mut file: File, prefix: &str) -> Result<()> {
        let mut start = Vec::new();
        file.rewind()?;
        (&file).take(262).read_to_end(&mut start)?;
        file.rewind()?;

        match start.as_slice() {
            [0x1f, 0x8b, ..] => self.tar(&mut MultiGzDecoder::new(file), prefix),
            [.., b'u', b's', b't', b'a', b'r'] => self.tar(&mut BufReader::new(file), prefix),
            [b'P', b'K', ..] => self.directory(&Source::zip(file, MAX_ENTRIES)?, prefix),
            _ => bail!(UNSUPPORTED),
        }
    }

    /// Reads the needed files of a tar archive, whose paths get `prefix`.
    fn tar(&mut self, stream: &mut dyn Read, prefix: &str) -> Result<()> {
        // The `tar` crate buffers long file names in memory without a size limit, so we impose one.
        let read_limit = Cell::new(MAX_HEADER_BYTES);
        let mut archive = tar::Archive::new(LimitedReader {
            stream,
            left: &read_limit,
        });

        let mut position = 0;
        for entry in archive.entries()? {
            let mut entry = entry.context("the archive is corrupt")?;

            // Skipping an entry still decompresses it, so every entry counts toward the limit.
            let end = entry.raw_file_position().saturating_add(entry.size());
            self.unpack(end.saturating_sub(position))?;
            position = end;

            // Allow for this entry's contents and the next entry's header.
            read_limit.set(entry.size() + MAX_HEADER_BYTES);

            let Some(path) = self.visit(prefix, &entry.path_bytes())? else {
                continue;
            };
            let kind = entry.header().entry_type();
            if kind.is_file() {
                let is_needed = self.lists_and_needs(&path);
                if is_needed {
                    self.file(path, &mut entry)?;
                }
            } else if !kind.is_dir() {
                self.link(path)?;
            }
        }
        Ok(())
    }
}

/// A reader that fails after a given number of bytes.
struct LimitedReader<'a> {
    stream: &'a mut dyn Read,
    left: &'a Cell<u64>,
}

impl Read for LimitedReader<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let size = self.stream.read(buffer)?;
        let Some(left) = self.left.get().checked_sub(size as u64) else {
            return Err(io::Error::other("an archive entry is too large"));
        };

        self.left.set(left);
        Ok(size)
    }
}
