//! Simulates the Python version of `shop`, and the imports that it needs.

use super::environment::{Environment, Package};
use crate::commands::{packages, probes};
use crate::error::{Result, refused};
use crate::filesystem::{Linking, Program};
use crate::path;
use crate::shell::Shell;

/// Tells shop.py, under any name, from a script that the Dockerfile writes.
pub(super) fn is_shop(source: &str) -> bool {
    source.contains("import psycopg2")
}

/// Runs shop.py as a script.
pub(super) fn run(
    shell: &mut Shell,
    python: &Environment,
    source: String,
    args: &[&str],
) -> Result<String> {
    let program = load(shell, python, source)?;
    if args != ["--check"] {
        return refused("shop.py: the only option is --check. Start the service with Gunicorn");
    }
    probes::shop(shell, program, args)
}

/// Returns the source code of one of the project's modules.
pub(super) fn source(shell: &Shell, python: &Environment, module: &str) -> Result<String> {
    let file = format!("{}.py", module.replace('.', "/"));
    let mut dirs = [shell.dir.clone()]
        .into_iter()
        .chain(python.search_path(shell));

    match dirs.find_map(|dir| shell.readable_text(&path::join(&dir, &file))) {
        Some(source) => Ok(source.into()),
        None => refused(format!(
            "ModuleNotFoundError: No module named '{module}' in {}",
            shell.dir
        )),
    }
}

/// Imports the shop's dependencies. The program's `lock` lists the versions that were found.
pub(super) fn load(shell: &Shell, python: &Environment, source: String) -> Result<Program> {
    let server = python.import(shell, "gunicorn")?;
    let driver = import_driver(shell, python)?;

    Ok(Program {
        source,
        lock: Some(format!("{}\n{}\n", server.requirement, driver.requirement)),
        release: true,
        linking: Linking::Static,
    })
}

pub(super) fn import_driver(shell: &Shell, python: &Environment) -> Result<Package> {
    let driver = python.import(shell, "psycopg2")?;

    let platform = python.platform(shell);
    if driver.platform != platform {
        return refused(format!(
            "ImportError: psycopg2 was built for {}, but this image has {platform}",
            driver.platform
        ));
    }
    if !driver.requirement.contains("-binary") {
        packages::check_libpq(&shell.files)?;
    }
    Ok(driver)
}
