//! Explains why the build script of a downloaded crate failed, which is never the learner's fault.

use std::path::Path;

use crate::EnvironmentError;
use crate::verdict::environment_error::INSTALL_C_TOOLCHAIN;

const FAILURE: &str = "error: failed to run custom build command for `";

/// A script's output can have hundreds of lines. These phrases mark the one about what it lacks.
const MISSING: [&str; 6] = [
    "not found",
    "no such file",
    "cannot find",
    "could not find",
    "couldn't find",
    "failed to find",
];

/// Returns the error if cargo's `output` reports such a failure. `dir` is where cargo was building.
pub(crate) fn failure(output: &str, dir: &Path) -> Option<EnvironmentError> {
    let (_, rest) = output.split_once(FAILURE)?;
    let (package, script_output) = rest.split_once('`')?;
    // Cargo adds the directory of a local package, whose script is the learner's own.
    let is_local = package.ends_with(')') && !package.contains("://");
    if is_local {
        return None;
    }

    let what = format!(
        "the build script of {package} failed: {}",
        cause(script_output)
    );
    let help = if dir.to_string_lossy().contains(' ') {
        "move the workspace to a path without spaces, which many build scripts can't handle".into()
    } else {
        format!(
            "install what it is missing, then save again. Such scripts usually need `make`, and often \
             a C++ compiler. If you have no compiler, {INSTALL_C_TOOLCHAIN}"
        )
    };
    Some(EnvironmentError::new(what, help))
}

fn cause(output: &str) -> &str {
    let is_cargos = |line: &&str| line.starts_with("note: ") || line.starts_with("warning: build");
    let lines = output.lines().map(str::trim);
    let lines = Vec::from_iter(lines.filter(|line| !line.is_empty() && !is_cargos(line)));

    let names_missing = |line: &&&str| MISSING.iter().any(|it| line.to_lowercase().contains(it));
    let missing = lines.iter().rfind(names_missing);
    missing.or(lines.last()).copied().unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn error(package: &str, dir: &str) -> Option<EnvironmentError> {
        let output = format!(
            "{FAILURE}{package}`\n\nCaused by:\n  --- stdout\n  checking for cc... ok\n  \
             configure: line 9: c++: command not found\n  --- stderr\n  the command failed\n"
        );
        failure(&output, Path::new(dir))
    }

    #[test]
    fn names_the_crate_and_what_its_script_lacks() {
        let error = error("zstd-sys v2.0.1", "/ws").unwrap();

        assert!(error.what.contains("zstd-sys v2.0.1"), "{error:?}");
        assert!(error.what.ends_with("c++: command not found"), "{error:?}");
        assert!(!error.help.contains("spaces"), "{error:?}");
    }

    #[test]
    fn points_to_a_space_in_the_path() {
        let error = error("zstd-sys v2.0.1", "/My Projects/ws").unwrap();
        assert!(error.help.contains("without spaces"), "{error:?}");
    }

    #[test]
    fn the_learners_own_script_is_not_the_machines_fault() {
        assert_eq!(error("chat v0.1.0 (/ws/projects/chat)", "/ws"), None);
    }
}
