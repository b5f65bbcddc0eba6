//! Builds the commands that reproduce a failure, so that they work in the learner's terminal.

use std::path::{Path, PathBuf};

use backlings_base::paths;
use backlings_course::Exercise;

use crate::Failure;
use crate::verdict::markers::{SCENARIO_HEADING, SEED_COMMAND};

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

    /// Turns the seed or the scenario that a failed test reported into a command.
    pub(crate) fn add_commands(&self, failure: &mut Failure, exercise: &Exercise) {
        let name = exercise.name.as_str();
        let scenario_marker = format!("{SCENARIO_HEADING}backlings inspect {name} --scenario ");
        failure.output = expand(&failure.output, &scenario_marker, |scenario| {
            SCENARIO_HEADING.to_owned() + &self.command(&["inspect", name, "--scenario", scenario])
        });
        for text in [
            &mut failure.message,
            &mut failure.output,
            &mut failure.details,
        ] {
            *text = expand(text, SEED_COMMAND, |seed| {
                format!("`{}", self.command(&["run", name, "--seed", seed]))
            });
        }
    }
}

/// Replaces each `marker` and the value after it with what `build` returns for that value.
fn expand(text: &str, marker: &str, build: impl Fn(&str) -> String) -> String {
    let mut parts = text.split(marker);
    let first = parts.next().unwrap_or_default().to_owned();
    parts.fold(first, |text, part| {
        let (value, rest) = part.split_at(part.find(['`', '\n']).unwrap_or(part.len()));
        text + &build(value) + rest
    })
}
