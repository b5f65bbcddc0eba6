//! The toolchains of the projects.

pub(crate) mod cargo;
pub(crate) mod go;
pub(crate) mod pip;
pub(crate) mod python;
#[cfg(test)]
mod tests;
pub(crate) mod uv;
pub(crate) mod venv;

use shellsim::{among, path};
use sim_common::note;

use crate::Texts;

/// Resolves a path that may be relative to `dir`, or start with `~`.
pub(crate) fn absolute(dir: &str, file: &str, env: &Texts) -> String {
    match file.strip_prefix("~/") {
        Some(rest) => path::join(env.get("HOME").map_or("/root", String::as_str), rest),
        None => path::join(dir, file),
    }
}

/// Explains a version of `python`, `golang` or `rust` that has lost its trailing zero in YAML.
pub(crate) fn truncated_version(language: &str, version: &str) -> Option<String> {
    let (major, minor) = version.split_once('.')?;
    let is_ancient = match (language, major) {
        ("python", "3") => among(minor, "1 2"),
        ("golang" | "rust", "1") => among(minor, "1 2 3 4 5 6 7 8 9"),
        _ => false,
    };

    is_ancient.then(|| {
        format!(
            "version {version} is far too old. YAML reads {version}0 as the number {version}, so \
             put the version in quotes"
        )
    })
}

/// Notes the first of a test command's `args` that is among the options that select some tests.
fn note_test_filter(args: &[&str], filters: &str) {
    let mut names = args.iter().filter_map(|arg| arg.split('=').next());
    if let Some(name) = names.find(|name| among(name, filters)) {
        note::ignored(format!("`{name}` and assumes that all the tests run"));
    }
}
