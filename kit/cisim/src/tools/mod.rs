//! The toolchains of the Python and Go projects.

pub(crate) mod go;
pub(crate) mod python;
#[cfg(test)]
mod tests;

use shellsim::path;

use crate::Texts;

/// Resolves a path that may be relative to `dir`, or start with `~`.
pub(crate) fn absolute(dir: &str, file: &str, env: &Texts) -> String {
    match file.strip_prefix("~/") {
        Some(rest) => path::join(env.get("HOME").map_or("/root", String::as_str), rest),
        None => path::join(dir, file),
    }
}
