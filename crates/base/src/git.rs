//! Runs Git in a repository that backlings creates.

use std::io::{Seek as _, Write as _};
use std::path::Path;
use std::process::{Command, Stdio};

use anyhow::{Context as _, ensure};

/// The variables with which a hook or an alias would point Git at another repository.
const REPOSITORY_VARIABLES: [&str; 5] = [
    "GIT_COMMON_DIR",
    "GIT_INDEX_FILE",
    "GIT_NAMESPACE",
    "GIT_OBJECT_DIRECTORY",
    "GIT_WORK_TREE",
];

/// Runs a command in the repository whose top-level directory is `dir`, and returns its output.
pub fn run(dir: &Path, args: &[&str]) -> anyhow::Result<Vec<u8>> {
    execute(dir, args, Stdio::null())
}

/// Like [`run`], with `input` on standard input.
pub fn run_with_input(dir: &Path, args: &[&str], input: &[u8]) -> anyhow::Result<Vec<u8>> {
    let mut file = tempfile::tempfile_in(dir)?;
    file.write_all(input)?;
    file.rewind()?;
    execute(dir, args, file.into())
}

fn execute(dir: &Path, args: &[&str], input: Stdio) -> anyhow::Result<Vec<u8>> {
    let mut command = Command::new("git");
    // Without this, Git would use an enclosing repository, such as the course's.
    command.current_dir(dir).env("GIT_DIR", ".git").args(args);
    for name in REPOSITORY_VARIABLES {
        command.env_remove(name);
    }
    command
        .stdin(input)
        .stdout(Stdio::piped())
        .stderr(Stdio::piped());
    let output = crate::supervise::start(&mut command)
        .and_then(|child| child.wait_with_output())
        .with_context(|| format!("cannot run git in {}; is it installed?", dir.display()))?;
    ensure!(
        output.status.success(),
        "git failed in {}: {}",
        dir.display(),
        String::from_utf8_lossy(&output.stderr).trim()
    );
    Ok(output.stdout)
}
