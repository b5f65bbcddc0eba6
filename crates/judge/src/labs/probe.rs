//! Runs a program briefly in the environment that a lab gives it, to find out whether it works there.

use std::path::Path;
use std::process::{Command, Output};

use backlings_base::supervise::{self, User};

use crate::external::known_versions;
use crate::external::outage::cause;
use crate::external::tool::{Program, Tool, Version};

/// Returns a program's version, or the reason that it can't be used.
pub(super) fn version(
    program: &Program,
    tool: &Tool,
    user: Option<User>,
) -> Result<Option<Version>, String> {
    known_versions::of(&program.path, || {
        let output = run(&program.path, tool.version_args, tool.env, user)?;
        Ok(Version::find(&String::from_utf8_lossy(&output.stdout)))
    })
}

/// Runs a program with an empty home directory, and no variables but `PATH` and `env`. If it fails,
/// the error quotes it.
pub(super) fn run(
    program: &Path,
    args: &[&str],
    env: &[(&str, &str)],
    user: Option<User>,
) -> Result<Output, String> {
    let path = program.display();
    let home = tempfile::tempdir()
        .map_err(|error| format!("cannot create a temporary directory for {path}: {error}"))?;

    let mut command = Command::new(program);
    command.args(args).current_dir("/").env_clear();
    command.envs(std::env::var_os("PATH").map(|path| ("PATH", path)));
    command.env("HOME", home.path()).envs(env.iter().copied());
    if let Some(user) = user {
        user.apply(&mut command);
    }

    let output =
        supervise::probe(&mut command).map_err(|error| format!("cannot run {path}: {error}"))?;
    if output.status.success() {
        return Ok(output);
    }

    let args = args.join(" ");
    let status = output.status;
    let problem = format!("`{path} {args}` failed in a lab's empty environment ({status})");
    let printed = [output.stdout, output.stderr].join(&b'\n');
    Err(match cause(&String::from_utf8_lossy(&printed)) {
        lines if lines.is_empty() => problem,
        lines => format!("{problem}: {}", lines.join(" ")),
    })
}
