//! Works out which of the project's files reach a Docker build.

use dockersim::Context;

use crate::docker::absolute;

/// Returns whether a `.dockerignore` with these patterns excludes the file.
pub fn is_excluded(patterns: &str, file: &str) -> bool {
    let mut context = Context::default();
    context.add_data(file, 0);
    context.write(".dockerignore", patterns, 0);
    !context.visible().iter().any(|path| path == file)
}

/// Returns whether the source of a `COPY` matches the file, or a directory that contains it.
pub fn matches(source: &str, file: &str) -> bool {
    // A source uses the same patterns as `.dockerignore`.
    let pattern = absolute("/", source);
    pattern == "/" || is_excluded(&pattern, file)
}
