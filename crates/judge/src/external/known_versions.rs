//! Remembers the versions of the installed servers and tools from one command to the next.
//!
//! Choosing the next exercise depends on which labs can run, and asking each of their programs for its
//! version takes longer than most exercises' tests.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::OnceLock;
use std::time::SystemTime;

use backlings_base::fs_util::{modified, read_cache, write_cache};

use super::tool::Version;

const FILE_NAME: &str = "server-versions.json";

static FILE: OnceLock<PathBuf> = OnceLock::new();

/// The version of each executable, with the modification time that it had.
type Versions = BTreeMap<PathBuf, (SystemTime, Option<Version>)>;

/// Makes this process keep the versions in `cache_dir`.
pub fn keep_in(cache_dir: &Path) {
    FILE.get_or_init(|| cache_dir.join(FILE_NAME));
}

/// Forgets the versions in `cache_dir`, because a program can break although its file hasn't changed.
pub fn forget(cache_dir: &Path) {
    let file = cache_dir.join(FILE_NAME);
    if file.exists() {
        write_cache(&file, &Versions::new());
    }
}

/// Returns the version of an executable. `probe` runs it, unless it has worked since it was last modified.
pub(crate) fn of(
    executable: &Path,
    probe: impl FnOnce() -> Result<Option<Version>, String>,
) -> Result<Option<Version>, String> {
    let (Some(file), Some(time)) = (FILE.get(), modified(executable)) else {
        return probe();
    };

    let mut versions: Versions = read_cache(file).unwrap_or_default();
    if let Some(&(known_time, version)) = versions.get(executable)
        && known_time == time
    {
        return Ok(version);
    }

    let version = probe()?;
    versions.insert(executable.into(), (time, version));
    write_cache(file, &versions);
    Ok(version)
}
