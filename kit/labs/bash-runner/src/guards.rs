//! Writes the wrappers in `guard.sh`, which stand in for programs on a script's `PATH`.

use std::env;
use std::path::Path;

use crate::shell::{quote, write_program};

const FOR_FILES: [&str; 5] = ["chmod", "chown", "chgrp", "touch", "mktemp"];
const FOR_PROCESSES: [&str; 3] = ["kill", "pkill", "killall"];

/// Writes wrappers to `dir` that refuse to change the permissions, owner or times of a file outside
/// `root`, and a `mktemp` that uses `tmpdir` in place of `/tmp`.
pub fn write_guards(dir: &Path, root: &Path, tmpdir: &Path) {
    write_each(&FOR_FILES, dir, root, tmpdir);
}

/// Writes all of the wrappers for a [`Shell`](crate::Shell).
pub(crate) fn write_for_tests(root: &Path) {
    let names = [&FOR_FILES[..], &FOR_PROCESSES].concat();
    write_each(&names, &root.join("guards"), root, &root.join("files/tmp"));
}

fn write_each(names: &[&str], dir: &Path, root: &Path, tmpdir: &Path) {
    let root = root.canonicalize().expect("the directory exists");
    let guard = format!(
        "#!/usr/bin/env bash\nTEST_SHELL_ROOT={}\nOWN_TMPDIR={}\nPATH={}\n{}",
        quote(&root.to_string_lossy()),
        quote(&tmpdir.to_string_lossy()),
        quote(&env::var_os("PATH").unwrap_or_default().to_string_lossy()),
        include_str!("guard.sh")
    );
    for name in names {
        write_program(&dir.join(name), &guard);
    }
}
