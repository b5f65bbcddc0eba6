//! Reads a submission's files from directories, bare Git repositories and archives. Archives are
//! never unpacked, and links inside a submission are never followed.

mod archive;
mod contents;
mod git;
mod ignore;

use std::fs::{self, File};
use std::io::Read;

use anyhow::{Context as _, Result, ensure};
use backlings_base::supervise::{Sandbox, SuperviseError, Supervisor};
use backlings_workspace::STATE;

pub(super) use archive::{INSIDE, is_archive};
pub(super) use contents::{Contents, Found};

use self::ignore::Ignored;
use super::source::{Kind, Source};

/// The maximum number of files and directories to scan.
const MAX_ENTRIES: usize = 200_000;
/// Limits on the number and total size of the files that are read.
const MAX_FILES: usize = 10_000;
const MAX_BYTES: u64 = 64 << 20;
/// The maximum size of a file that is only read in case it is an answer.
const MAX_OPTIONAL_BYTES: u64 = 1 << 20;
/// The maximum number of bytes to decompress or copy from archives.
const MAX_UNPACKED_BYTES: u64 = 1 << 30;

/// The entries of a workspace's state directory that say which answers `review` has set aside.
pub(super) const SNAPSHOTS: &str = "attempts";
pub(super) const PROGRESS: &str = "progress.toml";

/// A file, directory or archive that a student uploaded.
#[derive(Clone)]
pub(super) struct Part {
    /// The student's name for the file, or `None` if the part contains a whole submission.
    pub(super) name: Option<String>,
    pub(super) source: Source,
}

/// Whether a file should be read.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Need {
    No,
    /// The file might be an answer. If it can't be read, it is skipped.
    Optional,
    Required,
}

/// Reads the files that `need` asks for.
pub(super) fn read(
    parts: &[Part],
    need: &dyn Fn(&str) -> Need,
    supervisor: &Supervisor,
    sandboxed: bool,
) -> Result<Contents> {
    let mut reader = Reader {
        need,
        contents: Contents::default(),
        direct: Usage::default(),
        nested: Usage::default(),
        optional: Usage::default(),
        depth: 0,
        archives: 0,
    };
    for Part { name, source } in parts {
        match (name, source.path()) {
            (Some(name), _) => reader.entry(name.clone(), source)?,
            (None, Some(path)) if path.join("HEAD").is_file() && path.join("objects").is_dir() => {
                let (read, write) = (vec![fs::canonicalize(path)?], Vec::new());
                let in_sandbox = supervisor.sandboxed(Sandbox {
                    read,
                    write,
                    offline: false,
                });
                reader.git(path, if sandboxed { &in_sandbox } else { supervisor })?;
            }
            _ if source.kind == Kind::Directory => reader.directory(source, "")?,
            (None, path) => {
                ensure!(source.kind == Kind::File, archive::UNSUPPORTED);
                let file = match path {
                    Some(path) => File::open(path)?,
                    None => reader.spool(&mut source.open()?)?,
                };
                reader.archive(file, "")?;
            }
        }
    }
    let mut contents = reader.contents;
    contents
        .found
        .sort_by(|one, two| (&one.path, &one.bytes).cmp(&(&two.path, &two.bytes)));
    Ok(contents)
}

/// Returns whether the machine, rather than the submission, caused an error.
pub(super) fn is_environment_error(error: &anyhow::Error) -> bool {
    error.is::<which::Error>()
        || error.is::<SuperviseError>()
        || error.is::<archive::TempFileError>()
}

/// How much of each limit has been used.
#[derive(Default)]
struct Usage {
    entries: usize,
    files: usize,
    bytes: u64,
    unpacked: u64,
}

struct Reader<'a> {
    need: &'a dyn Fn(&str) -> Need,
    contents: Contents,
    // Nested archives and optional files have their own allowance, so that they can't make the
    // rest of a submission unreadable.
    direct: Usage,
    nested: Usage,
    optional: Usage,
    /// The number of nested archives that are currently open, and that have been seen in total.
    depth: usize,
    archives: usize,
}

impl Reader<'_> {
    fn usage(&mut self) -> &mut Usage {
        if self.depth == 0 {
            &mut self.direct
        } else {
            &mut self.nested
        }
    }

    /// Counts bytes that are read from an archive toward the limit.
    fn unpack(&mut self, size: u64) -> Result<()> {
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
    fn visit(&mut self, prefix: &str, path: &[u8]) -> Result<Option<String>> {
        self.usage().entries += 1;
        ensure!(
            self.usage().entries <= MAX_ENTRIES,
            "the submission has more than {MAX_ENTRIES} files and directories"
        );
        let path = format!("{prefix}{}", String::from_utf8_lossy(path));
        let parts = path
            .split(['/', '\\'])
            .filter(|part| !["", "."].contains(part));
        let path = parts.collect::<Vec<_>>().join("/");
        match ignore::check(&path) {
            None => return Ok(Some(path)),
            Some(Ignored::Routine(name)) => self.contents.routine.insert(name.into()),
            Some(Ignored::Hidden(name)) => self.contents.hidden.insert(name.into()),
            Some(Ignored::Invalid(reason)) => {
                const SHOWN: usize = 60;
                let shown = console::truncate_str(&path, SHOWN, "...");
                self.contents.warn(format!("skipped {shown} ({reason})"));
            }
        }
        Ok(None)
    }

    fn directory(&mut self, dir: &Source, prefix: &str) -> Result<()> {
        dir.each_child(&mut |name, child| match self.visit(prefix, name)? {
            Some(path) => self.entry(path, &child),
            None => Ok(()),
        })
    }

    fn entry(&mut self, path: String, source: &Source) -> Result<()> {
        match source.kind {
            Kind::Directory => self.directory(source, &format!("{path}/")),
            Kind::Other => self.link(path),
            Kind::File if !self.lists_and_needs(&path) => Ok(()),
            // Count the compressed size too, because entries can overlap and a large stream can
            // decompress to nothing.
            Kind::File => match self
                .unpack(source.compressed_size())
                .and_then(|()| source.open())
            {
                Ok(mut content) => self.file(path, &mut content),
                Err(error) => self.skip(&path, error),
            },
        }
    }

    /// Adds a file to the listing, and returns whether it has to be opened.
    fn lists_and_needs(&mut self, path: &str) -> bool {
        if !path.split('/').any(|part| part == STATE) {
            self.contents.list(path);
        }
        is_archive(path) || (self.need)(path) != Need::No
    }

    fn link(&mut self, path: String) -> Result<()> {
        if self.lists_and_needs(&path) && (self.need)(&path) == Need::Required {
            return self.keep(path, None);
        }
        let reason = "links, devices and submodules aren't followed";
        self.contents.warn(format!("skipped {path} ({reason})"));
        Ok(())
    }

    fn file(&mut self, path: String, content: &mut dyn Read) -> Result<()> {
        match (self.need)(&path) {
            Need::Required => {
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
            _ if is_archive(&path) => self.nested(&path, content),
            _ => match self.read_optional(content) {
                Ok(bytes) => {
                    self.contents.found.push(Found {
                        path,
                        bytes: Some(bytes),
                    });
                    Ok(())
                }
                Err(error) => self.skip(&path, error),
            },
        }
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
    fn skip(&mut self, path: &str, error: anyhow::Error) -> Result<()> {
        if (self.need)(path) == Need::Required || is_environment_error(&error) {
            return Err(error.context(path.to_string()));
        }
        self.report(path, &error);
        Ok(())
    }

    fn report(&mut self, path: &str, error: &anyhow::Error) {
        self.contents.warn(format!("skipped {path} ({error})"));
    }
}

fn read_up_to(content: &mut dyn Read, limit: u64) -> Result<Vec<u8>> {
    let mut bytes = Vec::new();
    let read = content.take(limit).read_to_end(&mut bytes);
    read.context("the file is corrupt or password-protected")?;
    Ok(bytes)
}
