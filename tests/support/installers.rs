//! Installs the real servers and tools that the deep suite uses.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::LazyLock;

use super::programs::{program, succeeds};
use super::{TestProject, stderr, stdout};

pub const MOTO: (&str, &str) = (
    "moto/bin",
    "python3 -m venv moto && moto/bin/pip install --disable-pip-version-check 'moto[server]'",
);

/// Runs each script that hasn't filled its directory yet, and returns the directories.
pub fn install(installers: &[(&str, &str)]) -> String {
    let default = || Path::new(env!("CARGO_TARGET_TMPDIR")).join("real-tools");
    let cache = std::env::var_os("BACKLINGS_REAL_TOOLS").map_or_else(default, PathBuf::from);
    fs::create_dir_all(&cache).unwrap();
    let lock = fs::File::create(cache.join(".lock")).unwrap();
    lock.lock().unwrap();

    let dirs = installers.iter().map(|(dir, script)| {
        install_once(&cache, dir, script);
        cache.join(dir).display().to_string()
    });
    dirs.collect::<Vec<_>>().join(":")
}

fn install_once(cache: &Path, dir: &str, script: &str) {
    // The directory alone proves nothing. An installation can be interrupted, and CI's cache deletes
    // the files that it doesn't know but keeps their directories.
    let marker = cache.join(dir).join(".installed");
    if marker.is_file() {
        return;
    }

    let (prefix, _) = dir.split_once('/').unwrap();
    let prefix = cache.join(prefix);
    if prefix.exists() {
        fs::remove_dir_all(prefix).unwrap();
    }

    succeeds(program("sh", cache, &["-c", script]));
    fs::write(marker, "").unwrap();
}

/// Keeps the registry's crates between runs, because they take minutes to build. Each test needs its
/// own `name`.
pub fn keep_dependencies(workspace: &Path, name: &str) {
    let kept = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    let cache = workspace.join(".backlings/cache");
    fs::create_dir_all(&kept).unwrap();
    fs::create_dir_all(&cache).unwrap();
    std::os::unix::fs::symlink(kept, cache.join("deps")).unwrap();
}

/// Installs Go if it is missing, and returns the variables that make a command use it.
pub fn go_env() -> Vec<(String, String)> {
    static GO: LazyLock<PathBuf> = LazyLock::new(|| set_up("go.sh"));
    let path = std::env::var("PATH").unwrap();
    vec![("PATH".into(), format!("{}:{path}", GO.display()))]
}

/// The directory that contains the servers and their clients.
pub static SERVERS: LazyLock<PathBuf> = LazyLock::new(|| set_up("lab-servers.sh"));

/// Runs a script in `tools/setup`, and returns the directory that it prints.
fn set_up(script: &str) -> PathBuf {
    let scripts = Path::new(env!("CARGO_MANIFEST_DIR")).join("tools/setup");
    let output = Command::new(scripts.join(script)).output().unwrap();
    assert!(output.status.success(), "{}", stderr(&output));
    stdout(&output).trim_end().into()
}

/// Returns a command that finds the real servers and their clients.
pub fn with_servers(project: &TestProject, args: &[&str]) -> Command {
    let mut command = project.command(args);
    let path = std::env::var("PATH").unwrap();
    command.env("PATH", format!("{path}:{}", SERVERS.display()));
    command.env("BACKLINGS_SERVER_PATH", &*SERVERS);
    command
}
