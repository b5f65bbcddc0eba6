//! Advice for the errors and symptoms that can come up in any exercise. The rules are in
//! `course/advice`, and a file is only parsed once a failure needs it.

mod error_help;
mod evidence;
mod rule;
#[cfg(test)]
mod tests;

use std::sync::OnceLock;

use backlings_base::logging::LogError;
use serde::Deserialize;

use crate::{Bundle, CourseError};

pub use error_help::{ErrorHelp, HelpSource};
pub use evidence::{Evidence, mentions};
pub use rule::{Rank, Remedy, Rule};

/// One file of rules.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RuleSet {
    Rustc,
    Rust,
    Python,
    Go,
    Sqlite,
    Sql,
    Jq,
    Passwords,
}

impl RuleSet {
    pub const ALL: [Self; 8] = [
        Self::Rustc,
        Self::Rust,
        Self::Python,
        Self::Go,
        Self::Sqlite,
        Self::Sql,
        Self::Jq,
        Self::Passwords,
    ];

    fn path(self) -> &'static str {
        match self {
            Self::Rustc => "course/advice/rustc.toml",
            Self::Rust => "course/advice/rust.toml",
            Self::Python => "course/advice/python.toml",
            Self::Go => "course/advice/go.toml",
            Self::Sqlite => "course/advice/sqlite.toml",
            Self::Sql => "course/advice/sql.toml",
            Self::Jq => "course/advice/jq.toml",
            Self::Passwords => "course/advice/passwords.toml",
        }
    }

    /// Returns whether the rules are about the code in a file with this name.
    fn covers(self, file: &str) -> bool {
        let extensions: &[&str] = match self {
            Self::Rustc | Self::Rust => &[".rs"],
            Self::Python => &[".py"],
            Self::Go => &[".go"],
            Self::Sqlite | Self::Passwords => &[".rs", ".py", ".go", ".js", ".ts"],
            Self::Sql => &[".sql"],
            Self::Jq => &[".sh"],
        };
        extensions.iter().any(|extension| file.ends_with(extension))
    }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct RuleFile {
    rule: Vec<Rule>,
}

/// Where a course's rules are, and those that have been parsed.
#[derive(Debug, Default)]
pub(crate) struct Advice {
    /// The files of another course, if the rules come from there.
    source: Option<Bundle>,
    parsed: [OnceLock<Vec<Rule>>; RuleSet::ALL.len()],
}

impl Advice {
    pub(crate) fn from_bundle(bundle: Bundle) -> Self {
        Self {
            source: Some(bundle),
            ..Self::default()
        }
    }

    pub(crate) fn read(&self, own_files: &Bundle, set: RuleSet) -> Result<Vec<Rule>, CourseError> {
        let bundle = self.source.as_ref().unwrap_or(own_files);
        let file: RuleFile = bundle.toml(set.path())?;
        Ok(file.rule)
    }

    pub(crate) fn remedy(
        &self,
        own_files: &Bundle,
        sets: &[RuleSet],
        rank: Rank,
        evidence: &Evidence<'_>,
    ) -> Option<Remedy> {
        sets.iter().find_map(|&set| {
            let code = evidence.code(|file| set.covers(file))?;
            let rules = self.parsed[set as usize].get_or_init(|| {
                self.read(own_files, set)
                    .log_error("reading the advice")
                    .unwrap_or_default()
            });
            rules
                .iter()
                .filter(|rule| rule.rank == rank)
                .find_map(|rule| rule.apply(evidence, &code))
        })
    }
}
