//! `backlings.toml`, the file in a project that says how to build and start it.

use std::path::PathBuf;

use backlings_base::encoding::decode;
use backlings_base::text::matches_name;
use serde::{Deserialize, Deserializer};

use crate::{File, LabServer, Language};

/// The file's name.
pub const CONFIG: &str = "backlings.toml";

/// The keys of the file with the same name in the workspace's root.
const WORKSPACE_SETTINGS: [&str; 3] = ["auto_open", "advance", "poll"];

/// The contents of a project's `backlings.toml`.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ProjectConfig {
    /// Selects the reference that `solution` shows. It can be any name.
    #[serde(default, deserialize_with = "unless_empty")]
    pub language: Option<Language>,
    /// The build command, or an empty list if there is nothing to build.
    #[serde(default)]
    pub build: Vec<String>,
    /// The command that starts the service.
    pub start: Vec<String>,
    /// The command that runs the learner's own tests, or an empty list if there is none.
    #[serde(default)]
    pub test: Vec<String>,
    /// The servers that the service can't run without, even in a stage that doesn't need them.
    #[serde(default)]
    pub servers: Vec<LabServer>,
    /// The directories that the service may write to in addition to its own. A path starts from the
    /// project's directory or, after `~`, from the home directory.
    #[serde(default)]
    pub writable: Vec<PathBuf>,
    /// The variables that the service inherits in addition to the toolchains'. A name that ends in
    /// `*` is a prefix.
    #[serde(default)]
    pub pass_env: Vec<String>,
}

fn unless_empty<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<Language>, D::Error> {
    let language = Language::deserialize(deserializer)?;
    Ok((!language.name().is_empty()).then_some(language))
}

/// Why a project's `backlings.toml` can't be used.
#[derive(Debug, thiserror::Error)]
pub enum ConfigError {
    #[error("{CONFIG} is missing")]
    Missing,
    #[error(
        "{CONFIG} is larger than the limit of {mebibytes} MiB for a project's file; shorten it"
    )]
    TooLarge { mebibytes: u64 },
    #[error("{CONFIG} is not a file, or is a link to a file that doesn't exist")]
    NotAFile,
    #[error("{CONFIG} is not valid UTF-8; save it as UTF-8")]
    NotUtf8,
    #[error("{CONFIG} is invalid: {0}")]
    Invalid(#[from] Box<toml::de::Error>),
    #[error("`start` in {CONFIG} must name a program, and no argument may contain a line break")]
    BadStart,
    #[error(
        "`{0}` is a setting of watch mode; move it from the project's {CONFIG} to the one in the \
         workspace's root, then restart backlings"
    )]
    WorkspaceSetting(&'static str),
}

impl ProjectConfig {
    /// Finds and parses the file among a project's files.
    pub fn among(files: &[File]) -> Result<Self, ConfigError> {
        let file = files.iter().find(|file| file.name == CONFIG);
        let bytes = &file.ok_or(ConfigError::Missing)?.bytes;
        let text = decode(bytes).map_err(|_| ConfigError::NotUtf8)?;

        let table: toml::Table = text.parse().map_err(Box::new)?;
        if let Some(key) = WORKSPACE_SETTINGS
            .iter()
            .find(|it| table.contains_key(**it))
        {
            return Err(ConfigError::WorkspaceSetting(key));
        }

        let config: Self = toml::from_str(&text).map_err(Box::new)?;
        if config.start.is_empty() || config.start.iter().any(|word| word.contains('\n')) {
            return Err(ConfigError::BadStart);
        }
        Ok(config)
    }

    /// Returns whether the learner wants the service to inherit the variable `name`.
    pub fn passes_variable(&self, name: &str) -> bool {
        matches_name(&self.pass_env, name)
    }

    /// Returns whether cargo builds the project.
    pub fn uses_cargo(&self) -> bool {
        matches!(&self.build[..], [program, command, ..] if program == "cargo" && command == "build")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_setting_of_watch_mode_is_recognized() {
        let config = ProjectConfig::among(&[File::new(CONFIG, "start = ['a']\npoll = true")]);
        assert!(matches!(config, Err(ConfigError::WorkspaceSetting("poll"))));
    }
}
