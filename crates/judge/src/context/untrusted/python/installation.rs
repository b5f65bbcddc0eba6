//! Finds the files that Python needs in the sandbox.

use std::path::PathBuf;
use std::process::Command;
use std::sync::OnceLock;

use backlings_base::fs_util::entries;
use backlings_base::logging::LogError as _;
use backlings_base::supervise;

use crate::Python;

/// The sandbox has these anyway.
const SYSTEM_DIRS: [&str; 4] = ["/lib", "/lib64", "/usr/lib", "/usr/lib64"];

/// Returns the interpreter, its standard library, and the shared libraries that those load from
/// elsewhere, as with Homebrew or a cluster's modules.
pub(crate) fn installation(python: &Python) -> Vec<PathBuf> {
    // A process only grades with one Python.
    static LIBRARIES: OnceLock<Vec<PathBuf>> = OnceLock::new();

    let dirs = ["lib", "lib64"].map(|dir| python.prefix.join(dir));
    let mut paths = LIBRARIES
        .get_or_init(|| shared_libraries(python, &dirs))
        .clone();
    paths.push(python.path.clone());
    paths.extend(dirs);
    paths
}

/// Lists files instead of their directories, which may hold something private too.
fn shared_libraries(python: &Python, dirs: &[PathBuf]) -> Vec<PathBuf> {
    let version: Vec<&str> = python.version.split('.').take(2).collect();
    let modules = format!("python{}/lib-dynload", version.join("."));

    let mut ldd = Command::new("ldd");
    ldd.arg(&python.path);
    ldd.args(dirs.iter().flat_map(|dir| entries(&dir.join(&modules))));
    let Some(output) = supervise::output(&mut ldd).log_error("listing Python's libraries") else {
        return Vec::new();
    };

    let listing = String::from_utf8_lossy(&output.stdout);
    let mut libraries: Vec<PathBuf> = listing.lines().flat_map(paths_in).collect();
    libraries.retain(|path| !SYSTEM_DIRS.iter().any(|dir| path.starts_with(dir)));
    libraries.sort();
    libraries.dedup();
    libraries
}

/// Returns the paths in a line such as `libz.so.1 => /opt/lib/libz.so.1 (0x7f00)`. A program that
/// has its own dynamic loader has a path on the left too.
fn paths_in(line: &str) -> Vec<PathBuf> {
    let Some((names, _address)) = line.trim().rsplit_once(" (0x") else {
        return Vec::new();
    };
    let paths = names.split(" => ").map(PathBuf::from);
    paths.filter(|path| path.is_absolute()).collect()
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;

    #[test]
    fn only_the_paths_of_libraries_are_found() {
        let listing = "/opt/python/bin/python3:
            linux-vdso.so.1 (0x7f00)
            libz.so.1 => /opt/my libs/libz.so.1 (0x7f01)
            libmissing.so => not found
            /brew/lib/ld.so => /lib64/ld-linux-x86-64.so.2 (0x7f02)";

        let paths: Vec<PathBuf> = listing.lines().flat_map(paths_in).collect();
        let expected = [
            "/opt/my libs/libz.so.1",
            "/brew/lib/ld.so",
            "/lib64/ld-linux-x86-64.so.2",
        ];
        assert_eq!(paths, expected.map(PathBuf::from));
    }
}
