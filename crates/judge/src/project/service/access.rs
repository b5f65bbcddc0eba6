//! Decides where a project's service may write, and which of the shell's variables it doesn't get.

use std::env;
use std::path::{Path, PathBuf};

use backlings_base::logging::LogError as _;

use super::inheritance::is_for_tools;
use super::{Service, caches};
use crate::{Access, Overrides};

impl Service {
    /// Returns what the service and the learner's own tests get, if they run with these `overrides`.
    pub(crate) fn access(&self, overrides: &Overrides) -> Access {
        let build = &self.build;
        let commands = [Some(&self.start), self.test.as_ref()];
        let programs: Vec<&Path> = commands.iter().flatten().map(|it| &*it.program).collect();

        let mut hidden_variables: Vec<_> = env::vars_os().map(|(name, _)| name).collect();
        hidden_variables.retain(|name| !name.to_str().is_some_and(is_for_tools));

        let mut access = Access {
            writable: vec![build.dir.clone()],
            hidden_variables,
            uses_snap: programs.iter().any(|program| is_snap(program)),
        };
        for dir in &build.config.writable {
            access.allow(resolve(dir, &build.dir));
        }

        // Cargo can be configured to build outside the project.
        if programs.iter().any(|program| program.ends_with("cargo")) {
            let dirs = build.output_dirs().log_error("finding cargo's directories");
            access.writable.extend(dirs.into_iter().flatten());
        }
        caches::allow(&mut access, build, overrides);
        access
    }
}

/// Returns whether `program` is a link to snap's launcher, which needs privileges and mounts.
fn is_snap(program: &Path) -> bool {
    program.canonicalize().is_ok_and(|it| it.ends_with("snap"))
}

fn resolve(dir: &Path, project: &Path) -> PathBuf {
    match (dir.strip_prefix("~"), env::home_dir()) {
        (Ok(rest), Some(home)) => home.join(rest),
        _ => project.join(dir),
    }
}
