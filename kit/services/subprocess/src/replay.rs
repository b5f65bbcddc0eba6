//! What a failure report needs to tell the learner how to reproduce the failure.

use std::hash::{DefaultHasher, Hasher};
use std::path::{Path, PathBuf};
use std::{env, thread};

/// Returns the name of the stage that the tests belong to, or a placeholder without backlings.
pub fn stage() -> String {
    env::var("BACKLINGS_STAGE").unwrap_or_else(|_| "STAGE".into())
}

/// Returns the command with which the learner starts the stage's service from their terminal.
pub fn serve_command() -> String {
    env::var("BACKLINGS_SERVE_COMMAND").unwrap_or_else(|_| format!("backlings serve {}", stage()))
}

/// Returns the name of the test that runs on this thread, which is the same whether or not the tests
/// are prebuilt. A thread that a test has started usually has none.
pub fn test_name() -> Option<String> {
    // libtest names each test's thread after the test's path.
    let thread = thread::current();
    let path = thread.name()?;
    Some(match path.split_once("::") {
        Some((module, name)) if module.starts_with("prebuilt_") => name.into(),
        _ => path.into(),
    })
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

/// Returns the path of a file in [`dir`] as the learner has to type it in their terminal.
pub fn shell_path(path: &Path) -> String {
    let name = dir().and_then(|dir| path.strip_prefix(dir).ok());
    let shown = match env::var_os("BACKLINGS_REPLAY_DIR_SHOWN").zip(name) {
        Some((dir, name)) => Path::new(&dir).join(name),
        None => in_workspace(path).into(),
    };
    quote(&shown.to_string_lossy())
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_prebuilt_test_has_its_usual_name() {
        for (path, name) in [
            ("prebuilt_1f::login::works", "login::works"),
            ("login::works", "login::works"),
            ("prebuilt_images_work", "prebuilt_images_work"),
        ] {
            let test = thread::Builder::new().name(path.into()).spawn(test_name);
            assert_eq!(test.unwrap().join().unwrap().unwrap(), name);
        }
    }
}
