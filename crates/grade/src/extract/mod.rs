//! Reads a submission's files from directories, bare Git repositories and archives. Archives are
//! never unpacked, and links inside a submission are never followed.

mod archive;
mod archive_name;
mod contents;
mod error;
mod git;
mod ignore;
mod reader;

use std::fs::{self, File};
use std::path::Path;

use anyhow::{Result, ensure};
use backlings_base::supervise::{Sandbox, Supervisor};

pub(super) use archive_name::{INSIDE, is_archive};
pub(super) use contents::{Contents, Found};
pub(super) use error::is_environment_error;
pub(super) use ignore::{PROGRESS, SNAPSHOTS};
pub(super) use reader::Need;

use self::reader::Reader;
use super::source::{Kind, Source};

/// A file, directory or archive that a student uploaded.
#[derive(Clone)]
pub(super) struct Part {
    /// The student's name for the file, or `None` if the part contains a whole submission.
    pub(super) name: Option<String>,
    pub(super) source: Source,
}

/// Reads the files that `need` asks for.
pub(super) fn read(
    parts: &[Part],
    need: &dyn Fn(&str) -> Need,
    supervisor: &Supervisor,
    sandboxed: bool,
) -> Result<Contents> {
    let mut reader = Reader::new(need);

    for Part { name, source } in parts {
        if let Some(name) = name {
            reader.entry(name.clone(), source)?;
        } else if let Some(path) = source.path()
            && is_bare_repository(path)
        {
            reader.git(path, &git_supervisor(path, supervisor, sandboxed)?)?;
        } else if source.kind == Kind::Directory {
            reader.directory(source, "")?;
        } else {
            ensure!(source.kind == Kind::File, archive::UNSUPPORTED);
            let file = match source.path() {
                Some(path) => File::open(path)?,
                None => reader.spool(&mut source.open()?)?,
            };
            reader.archive(file, "")?;
        }
    }

    Ok(reader.finish())
}

fn is_bare_repository(path: &Path) -> bool {
    path.join("HEAD").is_file() && path.join("objects").is_dir()
}

/// Returns the supervisor for Git. In the sandbox, it can only read `repository`.
fn git_supervisor(
    repository: &Path,
    supervisor: &Supervisor,
    sandboxed: bool,
) -> Result<Supervisor> {
    if !sandboxed {
        return Ok(supervisor.clone());
    }

    Ok(supervisor.sandboxed(Sandbox {
        read: vec![fs::canonicalize(repository)?],
        write: Vec::new(),
        offline: false,
    }))
}
