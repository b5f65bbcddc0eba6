//! Lets a stage's tests ask a service that hangs for its stacks.

use std::io::{self, Write};
use std::path::Path;
use std::{env, fs};

use backlings_base::fs_util::create_dir_all;
use backlings_base::logging::LogError;
use tempfile::NamedTempFile;

use crate::project::build::Build;
use crate::{Overrides, set_env};

const SIGNAL_VARIABLE: &str = "BACKLINGS_STACK_SIGNAL";
const PYTHON_PATH: &str = "PYTHONPATH";
const PYTHON_HOOK: &str = include_str!("sitecustomize.py");

/// Adds the variables that the tests and the service need. `cache` is the project's.
pub(crate) fn enable(overrides: &mut Overrides, build: &Build, cache: &Path) {
    let has_file = |suffix| build.files.iter().any(|file| file.name.ends_with(suffix));

    if has_file(".go") {
        set_env(overrides, SIGNAL_VARIABLE, libc::SIGQUIT.to_string());
    } else if has_file(".py") {
        // Gunicorn has its own uses for SIGQUIT, SIGUSR1 and SIGUSR2.
        set_env(overrides, SIGNAL_VARIABLE, libc::SIGURG.to_string());
        install_python_hook(overrides, &cache.join("python-hook"))
            .log_error("installing sitecustomize.py");
    }
}

fn install_python_hook(overrides: &mut Overrides, dir: &Path) -> io::Result<()> {
    let path = dir.join("sitecustomize.py");
    let is_current = fs::read_to_string(&path).is_ok_and(|text| text == PYTHON_HOOK);
    if !is_current {
        // Another run's service may be starting, and must not see half of the file.
        create_dir_all(dir)?;
        let mut file = NamedTempFile::new_in(dir)?;
        file.write_all(PYTHON_HOOK.as_bytes())?;
        file.persist(path)?;
    }

    let inherited = match overrides.iter().rfind(|(name, _)| name == PYTHON_PATH) {
        Some((_, value)) => value.clone(),
        None => env::var_os(PYTHON_PATH),
    };
    let mut dirs = vec![dir.to_path_buf()];
    if let Some(paths) = inherited.filter(|paths| !paths.is_empty()) {
        dirs.extend(env::split_paths(&paths));
    }
    set_env(
        overrides,
        PYTHON_PATH,
        env::join_paths(dirs).map_err(io::Error::other)?,
    );
    Ok(())
}
