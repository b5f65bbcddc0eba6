//! Lists the programs that this process descends from, one of which may be the learner's editor.

use std::path::PathBuf;

/// More than any real chain of shells, in case reused process IDs form a cycle.
#[cfg(unix)]
const MAX_DEPTH: usize = 32;

/// Returns the executables of the parent, the grandparent and so on, as far as they are visible.
#[cfg(unix)]
pub(super) fn executables() -> Vec<PathBuf> {
    let mut executables = Vec::new();
    let mut pid = std::os::unix::process::parent_id();
    for _ in 0..MAX_DEPTH {
        let Some((parent, executable)) = describe(pid) else {
            break;
        };
        executables.push(executable);
        if parent <= 1 {
            break;
        }
        pid = parent;
    }
    executables
}

/// On Windows, editors are only found through the environment.
#[cfg(not(unix))]
pub(super) fn executables() -> Vec<PathBuf> {
    Vec::new()
}

/// Returns a process's parent and executable.
#[cfg(target_os = "linux")]
fn describe(pid: u32) -> Option<(u32, PathBuf)> {
    let status = std::fs::read_to_string(format!("/proc/{pid}/status")).ok()?;
    let parent = status.lines().find_map(|it| it.strip_prefix("PPid:"))?;
    // Another user's executable, such as `sudo`, is hidden.
    let executable = std::fs::read_link(format!("/proc/{pid}/exe")).unwrap_or_default();
    Some((parent.trim().parse().ok()?, executable))
}

/// Returns a process's parent and executable. On macOS, `comm` is the whole path.
#[cfg(all(unix, not(target_os = "linux")))]
fn describe(pid: u32) -> Option<(u32, PathBuf)> {
    let mut ps = std::process::Command::new("/bin/ps");
    ps.args(["-ww", "-o", "ppid=", "-o", "comm=", "-p", &pid.to_string()]);
    let output = backlings_base::supervise::probe(&mut ps).ok()?;
    let line = String::from_utf8(output.stdout).ok()?;
    let (parent, executable) = line.trim().split_once(' ')?;
    Some((parent.parse().ok()?, executable.trim().into()))
}
