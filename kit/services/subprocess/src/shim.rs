//! Bypasses a version manager's shim for Python, which takes longer to start than Python does.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::Mutex;

use crate::lock;
use crate::port::SPAWNING;

/// Returns the interpreter that `program` would run in `dir` if it's a shim, and otherwise `program`. A
/// stage starts dozens of processes, so the shim is only asked once.
pub(crate) fn resolve(program: &Path, dir: &Path) -> PathBuf {
    static KNOWN: Mutex<BTreeMap<(PathBuf, PathBuf), PathBuf>> = Mutex::new(BTreeMap::new());

    if !program.ends_with("shims/python3") {
        return program.into();
    }

    let mut known = lock(&KNOWN);
    let entry = known.entry((program.into(), dir.into()));
    let find = || interpreter(program, dir).unwrap_or_else(|| program.into());
    entry.or_insert_with(find).clone()
}

fn interpreter(shim: &Path, dir: &Path) -> Option<PathBuf> {
    let mut command = Command::new(shim);
    command.args(["-c", "import sys; print(sys.executable)"]);
    command.current_dir(dir).stdin(Stdio::null());
    command.stdout(Stdio::piped()).stderr(Stdio::null());

    let spawning = lock(&SPAWNING);
    let child = command.spawn().ok()?;
    drop(spawning);

    let output = String::from_utf8(child.wait_with_output().ok()?.stdout).ok()?;
    let path = PathBuf::from(output.trim_end());
    path.is_file().then_some(path)
}

#[cfg(all(test, unix))]
mod tests {
    use std::fs;
    use std::os::unix::fs::symlink;

    use super::*;
    use crate::TempDir;

    /// Creates a shim that is the program `target`.
    fn shim(dir: &TempDir, target: &str) -> PathBuf {
        let path = dir.path().join("shims/python3");
        fs::create_dir(dir.path().join("shims")).unwrap();
        symlink(target, &path).unwrap();
        path
    }

    #[test]
    fn a_shim_is_asked_for_its_interpreter_once() {
        let dir = TempDir::create();
        let script = dir.path().join("script");
        let write = "printf '#!/bin/sh\\necho /bin/sh\\n' > script; chmod +x script";
        let mut shell = Command::new("sh");
        shell.args(["-c", write]).current_dir(dir.path());
        assert!(shell.status().unwrap().success());
        let shim = shim(&dir, script.to_str().unwrap());

        assert_eq!(resolve(&shim, dir.path()), Path::new("/bin/sh"));
        fs::remove_file(script).unwrap();
        assert_eq!(resolve(&shim, dir.path()), Path::new("/bin/sh"));
    }

    #[test]
    fn a_broken_shim_is_left_to_report_its_own_error() {
        let dir = TempDir::create();
        let shim = shim(&dir, "missing");

        assert_eq!(resolve(&shim, dir.path()), shim);
    }
}
