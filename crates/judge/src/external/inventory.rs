//! Remembers which servers and programs are installed, for the commands that only report on exercises.
//!
//! Such a command asks about every exercise several times, and ends before anything can be installed. The
//! commands that judge keep no inventory, so they always find out for themselves.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, OnceLock};
use std::time::SystemTime;

use backlings_base::fs_util::{modified, read_cache, write_cache};
use backlings_base::sync::lock;

use super::tool::Version;
use crate::EnvironmentError;

static INVENTORY: OnceLock<Inventory> = OnceLock::new();

/// The version of each executable, with the modification time that it had.
type Versions = BTreeMap<PathBuf, (SystemTime, Option<Version>)>;

struct Inventory {
    versions_file: Option<PathBuf>,
    /// What is wrong with each product that has been searched for.
    problems: Mutex<BTreeMap<&'static str, Option<EnvironmentError>>>,
}

/// Makes this process search for each product only once, and keep the servers' versions in `cache_dir`
/// if there is one.
pub fn keep_inventory(cache_dir: Option<&Path>) {
    INVENTORY.get_or_init(|| Inventory {
        versions_file: cache_dir.map(|dir| dir.join("server-versions.json")),
        problems: Mutex::default(),
    });
}

/// Returns the error with which the `search` for a product fails.
pub(crate) fn problem<T>(
    product: &'static str,
    search: impl FnOnce() -> Result<T, EnvironmentError>,
) -> Option<EnvironmentError> {
    let Some(inventory) = INVENTORY.get() else {
        return search().err();
    };

    let mut problems = lock(&inventory.problems);
    problems
        .entry(product)
        .or_insert_with(|| search().err())
        .clone()
}

/// Returns the version of an executable. Running it with `probe` takes about as long as a whole report.
pub(crate) fn version(
    executable: &Path,
    probe: impl FnOnce() -> Result<Option<Version>, String>,
) -> Result<Option<Version>, String> {
    let versions_file = INVENTORY.get().and_then(|it| it.versions_file.as_deref());
    let (Some(versions_file), Some(time)) = (versions_file, modified(executable)) else {
        return probe();
    };

    let mut versions: Versions = read_cache(versions_file).unwrap_or_default();
    if let Some(&(known_time, version)) = versions.get(executable)
        && known_time == time
    {
        return Ok(version);
    }

    let version = probe()?;
    versions.insert(executable.into(), (time, version));
    write_cache(versions_file, &versions);
    Ok(version)
}
