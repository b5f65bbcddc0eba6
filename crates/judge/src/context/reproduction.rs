//! Builds the commands that reproduce a failure, so that they work in the learner's terminal.

use std::path::{Path, PathBuf};

use backlings_base::paths;

/// How and where the learner runs backlings.
#[derive(Clone, Debug)]
pub struct Invocation {
    /// What precedes a subcommand, such as `backlings` or `cargo run --`.
    pub program: String,
    /// The options that select the workspace and the course, quoted for the shell.
    pub options: Vec<String>,
    /// The learner's working directory, if it is known.
    pub dir: Option<PathBuf>,
}

impl Default for Invocation {
    fn default() -> Self {
        Self {
            program: "backlings".into(),
            options: Vec::new(),
            dir: None,
        }
    }
}

impl Invocation {
    /// Returns the command line that runs backlings with `args`, which must not need quotes.
    pub(crate) fn command(&self, args: &[&str]) -> String {
        let mut words = vec![self.program.as_str()];
        words.extend(args);
        words.extend(self.options.iter().map(String::as_str));
        words.join(" ")
    }

    /// Returns the path from the learner's directory to `target`, unless the absolute one is shorter.
    pub fn path_to(&self, target: &Path) -> Option<PathBuf> {
        Some(paths::between(self.dir.as_ref()?, target))
    }
}
