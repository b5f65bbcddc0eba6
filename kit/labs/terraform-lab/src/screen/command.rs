//! Screens a command that a script or the learner's terminal wants to run.

use std::collections::BTreeSet;
use std::path::{Component, Path, PathBuf};

use super::allowed::{self, has, require};
use super::config::{Rejection, screen_backend_file, screen_directory};

/// Screens the commands for one working directory.
pub(crate) struct CommandScreen {
    dir: PathBuf,
    /// A plan file contains its own configuration and backend, so only these can be applied.
    saved_plans: BTreeSet<PathBuf>,
}

impl CommandScreen {
    pub(crate) fn new(dir: &Path) -> Self {
        Self {
            dir: dir.into(),
            saved_plans: BTreeSet::new(),
        }
    }

    /// Screens a command's `TF_*` variables, which have the form `NAME=VALUE`, its arguments and the
    /// configuration. Returns the arguments to use.
    pub(crate) fn screen(
        &mut self,
        variables: &[String],
        args: &[String],
    ) -> Result<Vec<String>, String> {
        variables.iter().try_for_each(|it| screen_variable(it))?;

        let mut args = join_values(args);
        // A lab's lock is never released, so waiting for it would only delay the verdict.
        args.retain(|arg| !arg.starts_with("-lock-timeout="));

        let mut operands = args.iter().filter(|arg| !arg.starts_with('-'));
        let Some(subcommand) = operands.next() else {
            return Ok(args);
        };
        require(allowed::SUBCOMMANDS, subcommand, "commands")
            .map_err(|why| format!("`{subcommand}` {why}"))?;

        screen_directory(&self.dir).map_err(Rejection::into_message)?;
        if subcommand == "apply"
            && let Some(plan) = operands.next()
            && !self.saved_plans.contains(&self.dir.join(plan))
        {
            return Err(format!("`plan -out` didn't save {plan} in this lab"));
        }

        for (flag, value) in args.iter().filter_map(|arg| arg.split_once('=')) {
            match flag {
                "-backend-config" => self.screen_backend_config(value)?,
                // Most commands write to this file, which could be the state of a real system.
                "-state" => require_inside("-state", value)?,
                "-out" => drop(self.saved_plans.insert(self.dir.join(value))),
                _ => {}
            }
        }
        Ok(args)
    }

    fn screen_backend_config(&self, value: &str) -> Result<(), String> {
        match value.split_once('=') {
            Some((name, _)) => require(allowed::BACKEND_ARGUMENTS, name, "backend arguments")
                .map_err(|why| format!("`{name}` {why}")),
            None => screen_backend_file(&self.dir.join(value)).map_err(Rejection::into_message),
        }
    }
}

fn screen_variable(assignment: &str) -> Result<(), String> {
    let (name, value) = assignment.split_once('=').unwrap_or_default();
    match name {
        // Another project's data directory has the settings of its backend.
        "TF_DATA_DIR" => require_inside(name, value),
        _ if name.starts_with("TF_VAR_") => Ok(()),
        _ => require(allowed::VARIABLES, name, "variables besides TF_VAR_*")
            .map_err(|why| format!("{name} {why}")),
    }
}

fn require_inside(what: &str, path: &str) -> Result<(), String> {
    let mut components = Path::new(path).components();
    if components.all(|it| matches!(it, Component::Normal(_) | Component::CurDir)) {
        Ok(())
    } else {
        Err(format!("{what} must be a relative path without `..`"))
    }
}

/// Rewrites `--flag value` and its variants as `-flag=value`.
fn join_values(args: &[String]) -> Vec<String> {
    let mut joined = Vec::new();
    let mut args = args.iter();
    while let Some(arg) = args.next() {
        let flag = arg.trim_start_matches('-');
        if flag == arg || flag.is_empty() {
            joined.push(arg.clone());
        } else if has(allowed::FLAGS_WITH_VALUES, flag)
            && let Some(value) = args.next()
        {
            joined.push(format!("-{flag}={value}"));
        } else {
            joined.push(format!("-{flag}"));
        }
    }
    joined
}
