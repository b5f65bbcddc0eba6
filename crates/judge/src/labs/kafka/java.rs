//! Finds a Java runtime for Kafka.

use std::env;
use std::path::{Path, PathBuf};

use crate::EnvironmentError;
use crate::external::known_versions;
use crate::external::tool::{Program, Tool, Version, tool};
use crate::labs::probe;

const JAVA: Tool = tool(&["java"], Version(17, 0, 0));

/// Returns the first Java that can run the Kafka whose start script is `launcher`.
pub(in crate::labs) fn find_java(launcher: &Path) -> Result<Program, EnvironmentError> {
    let candidates = JAVA.candidates_in(search_dirs(launcher).into_iter());
    let probe = |java: &Program| known_versions::of(&java.path, || ask_for_version(&java.path));

    JAVA.first_usable("`java`", candidates, probe)
        .map_err(|error| {
            EnvironmentError::new(format!("Kafka needs Java: {}", error.what), error.help)
        })
}

/// Prefers the Java that was installed along with Kafka.
fn search_dirs(launcher: &Path) -> Vec<PathBuf> {
    let java_home = env::var_os("JAVA_HOME").map(PathBuf::from);
    let path = env::var_os("PATH").unwrap_or_default();

    let mut dirs = Vec::new();
    dirs.extend(homebrew_java_dir(launcher));
    dirs.extend(launcher.parent().map(PathBuf::from));
    dirs.extend(java_home.map(|home| home.join("bin")));
    dirs.extend(env::split_paths(&path));
    dirs.retain(|dir| dir.is_absolute());
    dirs
}

/// Homebrew's `kafka` depends on its `openjdk`, which isn't on the `PATH` on macOS.
fn homebrew_java_dir(launcher: &Path) -> Option<PathBuf> {
    let resolved = launcher.canonicalize().ok()?;
    let cellar = resolved.ancestors().find(|dir| dir.ends_with("Cellar"))?;
    Some(cellar.parent()?.join("opt/openjdk/bin"))
}

fn ask_for_version(java: &Path) -> Result<Option<Version>, String> {
    // Java 8 doesn't have `--version`.
    let output = probe::run(java, &["-version"], &[], None)?;
    Ok(parse_version(&String::from_utf8_lossy(&output.stderr)))
}

fn parse_version(output: &str) -> Option<Version> {
    let (_, quoted) = output.split_once("version \"")?;
    let number = quoted.split(['"', '-']).next()?;

    // The first release of each major version has only one number.
    match number.parse() {
        Ok(major) => Some(Version(major, 0, 0)),
        Err(_) => Version::find(number),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_style_of_version_number_is_parsed() {
        for (output, expected) in [
            ("openjdk version \"17.0.15\" 2025-04-15", Version(17, 0, 15)),
            ("openjdk version \"16\" 2021-03-16", Version(16, 0, 0)),
            ("openjdk version \"26-ea\" 2026-03-17", Version(26, 0, 0)),
            ("A warning\njava version \"1.8.0_402\"", Version(1, 8, 0)),
        ] {
            assert_eq!(parse_version(output), Some(expected), "{output}");
        }
    }
}
