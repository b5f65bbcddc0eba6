//! Reads the project's files.

use std::fs;
use std::path::Path;

use http_tests::project_dir;

pub fn has(path: &str) -> bool {
    project_dir().join(path).exists()
}

/// Returns a file's text, without a byte order mark and with Unix line endings.
pub fn read(path: &str) -> String {
    assert!(
        project_dir().join(path).is_file(),
        "your project has no `{path}`; create it, relative to the directory of backlings.toml"
    );
    let bytes = fs::read(project_dir().join(path))
        .unwrap_or_else(|error| panic!("`{path}` can't be read: {error}"));
    assert!(
        !bytes.contains(&0),
        "`{path}` seems to be encoded as UTF-16; save it as UTF-8"
    );
    let text = String::from_utf8_lossy(&bytes);
    text.trim_start_matches('\u{feff}').replace("\r\n", "\n")
}

/// Returns the paths of the project's files. A directory that is empty, or that holds build output
/// or dependencies, is listed like a file.
pub fn files() -> Vec<String> {
    files_in(&project_dir(), "")
}

fn files_in(dir: &Path, prefix: &str) -> Vec<String> {
    let mut found = Vec::new();
    for entry in fs::read_dir(dir).into_iter().flatten().flatten() {
        let path = format!("{prefix}{}", entry.file_name().to_string_lossy());
        let count = found.len();
        if entry.file_type().is_ok_and(|kind| kind.is_dir()) && !is_generated(&entry.path()) {
            found.extend(files_in(&entry.path(), &format!("{path}/")));
        }
        if found.len() == count {
            found.push(path);
        }
    }
    found
}

fn is_generated(dir: &Path) -> bool {
    let names = [".git", ".venv", "__pycache__", "node_modules"];
    // Python environments and Cargo's target directory can have any name.
    let markers = [
        "pyvenv.cfg",
        "conda-meta",
        "CACHEDIR.TAG",
        ".rustc_info.json",
    ];
    names.iter().any(|name| dir.ends_with(name))
        || markers.iter().any(|name| dir.join(name).exists())
}

pub fn is_source_code(path: &str) -> bool {
    let extensions = "rs py go js mjs cjs ts java kt scala cs rb php ex c cpp";
    extensions
        .split(' ')
        .any(|it| Path::new(path).extension() == Some(it.as_ref()))
}
