//! Asks Python's own parser which modules a file imports. The file's code isn't run.

use std::collections::{HashMap, HashSet};
use std::path::Path;
use std::process::Command;
use std::sync::{Arc, LazyLock, Mutex, OnceLock};

use backlings_base::supervise::probe_with_input;
use backlings_base::sync::lock;
use backlings_course::ContentHash;

use crate::Python;

const FIND_IMPORTS: &str = include_str!("find_imports.py");
/// A syntax tree takes about a hundred times the memory of its source.
const MAX_SOURCE_BYTES: usize = 1 << 20;
const MAX_CACHED_FILES: usize = 256;

/// The names of top-level modules.
pub(crate) type Modules = Arc<HashSet<String>>;

/// Returns the modules that `source` imports, or `None` if Python is missing or can't parse it.
pub(crate) fn imports(source: &[u8]) -> Option<Modules> {
    // Watch mode reads the same files many times.
    static CACHE: LazyLock<Mutex<HashMap<ContentHash, Option<Modules>>>> =
        LazyLock::new(Mutex::default);

    if source.len() > MAX_SOURCE_BYTES {
        return None;
    }
    let key = ContentHash::of([("", source)]);
    if let Some(modules) = lock(&CACHE).get(&key) {
        return modules.clone();
    }

    let modules = parse(source);
    let mut cache = lock(&CACHE);
    if cache.len() == MAX_CACHED_FILES {
        cache.clear();
    }
    cache.insert(key, modules.clone());
    modules
}

fn parse(source: &[u8]) -> Option<Modules> {
    static PYTHON: OnceLock<Option<Python>> = OnceLock::new();
    let python = PYTHON.get_or_init(|| Python::find(Path::new(".")).ok());

    let mut command = Command::new(&python.as_ref()?.path);
    // In isolated mode, no file in the working directory can take the place of `ast`.
    command
        .arg("-I")
        .args(Python::OPTIONS)
        .args(["-c", FIND_IMPORTS]);
    let output = probe_with_input(&mut command, source).ok()?;
    if !output.status.success() {
        return None;
    }

    let names = String::from_utf8_lossy(&output.stdout);
    Some(Arc::new(names.lines().map(String::from).collect()))
}
