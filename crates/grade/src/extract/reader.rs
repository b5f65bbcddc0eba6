//! Walks a submission's entries and reads the needed files, within limits on their number and size.

use std::io::Read;

use anyhow::{Context as _, Result, ensure};
use backlings_workspace::STATE;

use super::archive_name::is_archive;
use super::contents::{Contents, Found};
use super::error::is_environment_error;
use super::ignore::{self, Ignored};
use crate::source::{Kind, Source};

/// The maximum number of files and directories to scan.
pub(super) const MAX_ENTRIES: usize = 200_000;
/// Limits on the number and total size of the files that are read.
const MAX_FILES: usize = 10_000;
pub(super) const MAX_BYTES: u64 = 64 << 20;
/// The maximum size of a file that is only read in case it is an answer.
const MAX_OPTIONAL_BYTES: u64 = 1 << 20;
/// The maximum number of bytes to decompress or copy from archives.
const MAX_UNPACKED_BYTES: u64 = 1 << 30;

/// Whether a file should be read.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Need {
    No,
    /// The file might be an answer. If it can't be read, it is skipped.
    Optional,
    Required,
}

/// How much of each limit has been used.
#[derive(Default)]
struct Usage {
    entries: usize,
    files: usize,
    bytes: u64,
    unpacked: u64,
}

pub(super) struct Reader<'a> {
    need: &'a dyn Fn(&str) -> Need,
    pub(super) contents: Contents,
    // Nested archives and optional files have their own allowance, so that they can't make the
    // rest of a submission unreadable.
    direct: Usage,
    nested: Usage,
    optional: Usage,
    /// The number of nested archives that are currently open, and that have been seen in total.
    pub(super) depth: usize,
    pub(super) archives: usize,
}

impl<'a> Reader<'a> {
    pub(super) fn new(need: &'a dyn Fn(&str) -> Need) -> Self {
        Self {
            need,
            contents: Contents::default(),
            direct: Usage::default(),
            nested: Usage::default(),
            optional: Usage::default(),
            depth: 0,
            archives: 0,
        }
    }

    pub(super) fn finish(mut self) -> Contents {
        let found = &mut self.contents.found;
        found.sort_by(|one, two| (&one.path, &one.bytes).cmp(&(&two.path, &two.bytes)));

        self.contents
    }

    fn usage(&mut self) -> &mut Usage {
        if self.depth == 0 {
            &mut self.direct
        } else {
            &mut self.nested
        }
    }

    /// Counts bytes that are read from an archive toward the limit.
    pub(super) fn unpack(&mut self, size: u64) -> Result<()> {
        let usage = self.usage();
        usage.unpacked = usage.unpacked.saturating_add(size);
        ensure!(
            usage.unpacked <= MAX_UNPACKED_BYTES,
            "the archive is larger than {} GiB when extracted; include only the `exercises` \
             directory",
            MAX_UNPACKED_BYTES >> 30
        );
        Ok(())
    }

    /// Counts an entry toward the limit and returns its normalized path, or `None` if it is
    /// ignored.
    pub(super) fn visit(&mut self, prefix: &str, path: &[u8]) -> Result<Option<String>> {
        self.usage().entries += 1;
        ensure!(
            self.usage().entries <= MAX_ENTRIES,
            "the submission has more than {MAX_ENTRIES} files and directories"
        );

        let raw_path = format!("{prefix}{}", String::from_utf8_lossy(path));
        let parts = raw_path
            .split(['/', '\\'])
            .filter(|part| !["", "."].contains(part));
        let path = parts.collect::<Vec<_>>().join("/");

        match ignore::check(&path) {
            None => return Ok(Some(path)),
            Some(Ignored::Routine(name)) => self.contents.routine.insert(name.into()),
            Some(Ignored::Hidden(name)) => self.contents.hidden.insert(name.into()),
            Some(Ignored::BaseCopy(exercise)) => {
                self.contents.installed.insert(exercise.into());
            }
            Some(Ignored::Invalid(reason)) => {
                const MAX_WIDTH: usize = 60;
                let short_path = console::truncate_str(&path, MAX_WIDTH, "...");
                self.contents
                    .warn(format!("skipped {short_path} ({reason})"));
            }
        }
        Ok(None)
    }

    pub(super) fn directory(&mut self, dir: &Source, prefix: &str) -> Result<()> {
        dir.each_child(&mut |name, child| match self.visit(prefix, name)? {
            Some(path) => self.entry(path, &child),
            None => Ok(()),
        })
    }

    pub(super) fn entry(&mut self, path: String, source: &Source) -> Result<()> {
        match source.kind {
            Kind::Directory => self.directory(source, &format!("{path}/")),
            Kind::Other => self.link(path),
            Kind::File if !self.lists_and_needs(&path) => Ok(()),
            Kind::File => {
                // Count the compressed size too, because entries can overlap and a large stream can
                // decompress to nothing.
                let counted = self.unpack(source.compressed_size());
                match counted.and_then(|()| source.open()) {
                    Ok(mut content) => self.file(path, &mut content),
                    Err(error) => self.skip(&path, error),
                }
            }
        }
    }

    /// Adds a file to the listing, and returns whether it has to be opened.
    pub(super) fn lists_and_needs(&mut self, path: &str) -> bool {
        if !path.split('/').any(|part| part == STATE) {
            self.contents.list(path);
        }
        is_archive(path) || (self.need)(path) != Need::No
    }

    pub(super) fn link(&mut self, path: String) -> Result<()> {
        if self.lists_and_needs(&path) && (self.need)(&path) == Need::Required {
            return self.keep(path, None);
        }
        let reason = "links, devices and submodules aren't followed";
        self.contents.warn(format!("skipped {path} ({reason})"));
        Ok(())
    }

    pub(super) fn file(&mut self, path: String, content: &mut dyn Read) -> Result<()> {
        if (self.need)(&path) == Need::Required {
            return self.required_file(path, content);
        }
        if is_archive(&path) {
            return self.nested(&path, content);
        }

        match self.read_optional(content) {
            Ok(bytes) => self.contents.found.push(Found {
                path,
                bytes: Some(bytes),
            }),
            Err(error) => self.skip(&path, error)?,
        }
        Ok(())
    }

    fn required_file(&mut self, path: String, content: &mut dyn Read) -> Result<()> {
        let left = MAX_BYTES.saturating_sub(self.usage().bytes);
        let bytes = read_up_to(content, left + 1).with_context(|| path.clone())?;
        self.usage().bytes += bytes.len() as u64;
        ensure!(
            bytes.len() as u64 <= left,
            "{path} brings the total size of the exercise files to more than {} MiB",
            MAX_BYTES >> 20
        );

        if is_archive(&path) {
            self.nested(&path, &mut bytes.as_slice())?;
        }
        self.keep(path, Some(bytes))
    }

    fn read_optional(&mut self, content: &mut dyn Read) -> Result<Vec<u8>> {
        let usage = &mut self.optional;
        usage.files += 1;
        ensure!(
            usage.files <= MAX_FILES && usage.bytes <= MAX_BYTES,
            "the submission has too many other files"
        );

        let bytes = read_up_to(content, MAX_OPTIONAL_BYTES + 1)?;
        usage.bytes += bytes.len() as u64;
        ensure!(
            bytes.len() as u64 <= MAX_OPTIONAL_BYTES,
            "the file is larger than {} MiB",
            MAX_OPTIONAL_BYTES >> 20
        );
        Ok(bytes)
    }

    fn keep(&mut self, path: String, bytes: Option<Vec<u8>>) -> Result<()> {
        self.usage().files += 1;
        ensure!(
            self.usage().files <= MAX_FILES,
            "the submission has more than {MAX_FILES} exercise files"
        );
        self.contents.found.push(Found { path, bytes });
        Ok(())
    }

    /// Handles a file that can't be read, which is only an error if the file is required.
    pub(super) fn skip(&mut self, path: &str, error: anyhow::Error) -> Result<()> {
        if (self.need)(path) == Need::Required || is_environment_error(&error) {
            return Err(error.context(path.to_string()));
        }
        self.report(path, &error);
        Ok(())
    }

    pub(super) fn report(&mut self, path: &str, error: &anyhow::Error) {
        self.contents.warn(format!("skipped {path} ({error})"));
    }
}

fn read_up_to(content: &mut dyn Read, limit: u64) -> Result<Vec<u8>> {
    let mut bytes = Vec::new();
    let read = content.take(limit).read_to_end(&mut bytes);
    read.context("the file is corrupt or password-protected")?;
    Ok(bytes)
}
