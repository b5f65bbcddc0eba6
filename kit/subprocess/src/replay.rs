//! What a failure report needs to tell the learner how to reproduce the failure.

use std::env;
use std::hash::{DefaultHasher, Hasher};
use std::path::{Path, PathBuf};

/// Returns the name of the stage that the tests belong to, or a placeholder without backlings.
pub fn stage() -> String {
    env::var("BACKLINGS_STAGE").unwrap_or_else(|_| "STAGE".into())
}

/// Returns the directory for files that outlast the run, if there is one. It may not exist yet.
pub fn dir() -> Option<PathBuf> {
    env::var_os("BACKLINGS_REPLAY_DIR").map(PathBuf::from)
}

/// Returns the name of the files that replay `test`, without an extension.
pub fn file_stem(test: &str) -> String {
    // The test's name would make the path too long for one line.
    let mut hasher = DefaultHasher::new();
    hasher.write(test.as_bytes());
    format!("{}-{:06x}", stage(), hasher.finish() >> 40)
}

/// Makes a path relative to the learner's workspace, like the other paths in a verdict.
pub fn in_workspace(path: &Path) -> &Path {
    let state = path.ancestors().find(|it| it.ends_with(".backlings"));
    let relative = state.and_then(|state| path.strip_prefix(state.parent()?).ok());
    relative.unwrap_or(path)
}

/// Quotes `text` for bash and zsh, if necessary.
pub fn quote(text: &str) -> String {
    let is_plain = |c: char| c.is_ascii_alphanumeric() || "-_./:%@".contains(c);
    if !text.is_empty() && text.chars().all(is_plain) {
        text.into()
    } else if text.contains(char::is_control) {
        format!("$'{}'", text.as_bytes().escape_ascii())
    } else {
        format!("'{}'", escape(text))
    }
}

/// Escapes `text` for use between single quotes.
pub fn escape(text: &str) -> String {
    text.replace('\'', r"'\''")
}
