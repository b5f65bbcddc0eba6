//! The project's `.env` file, from which a service may fill in the variables that a test leaves unset.

use std::{env, fs};

use blackbox::{Launch, project_dir};

/// Returns whether the project has a `.env` file that sets the variable `name`.
pub fn dotenv_sets(name: &str) -> bool {
    fs::read(project_dir().join(".env")).is_ok_and(|contents| sets(&contents, name))
}

/// Gives a variable its default value.
pub trait EnvDefault {
    /// Keeps the service from inheriting the variable, so that it has to supply `default` itself. If
    /// `.env` would supply a value instead, this sets the variable to `default`.
    #[must_use]
    fn env_default(self, name: &str, default: &str) -> Self;
}

impl EnvDefault for Launch {
    fn env_default(self, name: &str, default: &str) -> Self {
        if dotenv_sets(name) {
            self.env(name, default)
        } else if env::var_os(name).is_some() {
            self.env_remove(name)
        } else {
            // An unchanged configuration can use the shared service.
            self
        }
    }
}

fn sets(contents: &[u8], name: &str) -> bool {
    // Names are ASCII, so dropping all other bytes takes care of a byte order mark and of UTF-16.
    let ascii = contents.iter().filter(|byte| matches!(byte, 1..128));
    let text: String = ascii.map(|&byte| char::from(byte)).collect();
    text.lines()
        .filter_map(|line| line.trim().trim_start_matches("export ").split_once('='))
        // pydantic-settings ignores case.
        .any(|(key, _)| key.trim().eq_ignore_ascii_case(name))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_an_assignment_to_the_whole_name_counts() {
        assert!(sets(b"A=1\r\nexport host = x\r\n", "HOST"));
        assert!(sets(b"\xff\xfeA\0=\0x\0", "A"));
        assert!(!sets(b"# HOST=x\nDB_HOST=x\nA=HOST", "HOST"));
    }
}
