//! The learner's settings for watch mode, in `backlings.toml`.
//!
//! No setting may name a command, because a workspace may be someone else's.

use std::io;

use backlings_base::fs_util::replace;
use toml::Value;

use crate::Workspace;
use crate::files::Contents;

const FILE: &str = "backlings.toml";

/// When watch mode opens an exercise in the editor by itself.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum AutoOpen {
    #[default]
    Never,
    /// Only in an editor's own terminal.
    InEditor,
    Always,
}

/// The settings. The defaults apply to a workspace without the file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Settings {
    pub auto_open: AutoOpen,
    /// Whether to go to the next exercise after a pass.
    pub advance: bool,
    /// Whether to poll for saves instead of relying on file system events.
    pub poll: bool,
}

impl Default for Settings {
    fn default() -> Self {
        Self {
            auto_open: AutoOpen::Never,
            advance: true,
            poll: false,
        }
    }
}

/// Why some or all of the settings were ignored.
#[derive(Debug, thiserror::Error, PartialEq, Eq)]
pub enum SettingsError {
    #[error("{FILE} was ignored, because it can't be read as text. Save it as UTF-8.")]
    Unreadable,
    #[error("{FILE} was ignored, because line {0} isn't valid TOML.")]
    Syntax(usize),
    #[error("`{name}` in {FILE} was ignored. Set it to {expected}.")]
    Value {
        name: String,
        expected: &'static str,
    },
    #[error(
        "`{0}` in {FILE} was ignored. The settings are auto_open, advance and poll. For the \
         editor's command, set BACKLINGS_EDIT_CMD."
    )]
    Unknown(String),
}

impl Settings {
    /// Returns the settings that are valid, and the problems with the others.
    fn parse(text: &str) -> (Self, Vec<SettingsError>) {
        let mut settings = Self::default();
        let table = match text.parse::<toml::Table>() {
            Ok(table) => table,
            Err(error) => {
                let offset = error.span().map_or(0, |span| span.start);
                let line = 1 + text.bytes().take(offset).filter(|it| *it == b'\n').count();
                return (settings, vec![SettingsError::Syntax(line)]);
            }
        };

        let mut problems = Vec::new();
        for (name, value) in &table {
            problems.extend(settings.set(name, value).err());
        }
        (settings, problems)
    }

    fn set(&mut self, name: &str, value: &Value) -> Result<(), SettingsError> {
        let invalid = |expected| SettingsError::Value {
            name: name.into(),
            expected,
        };
        match (name, value) {
            ("auto_open", Value::Boolean(true)) => self.auto_open = AutoOpen::Always,
            ("auto_open", Value::Boolean(false)) => self.auto_open = AutoOpen::Never,
            ("auto_open", Value::String(word)) if word == "in-editor" => {
                self.auto_open = AutoOpen::InEditor;
            }
            ("auto_open", _) => return Err(invalid("true, false or \"in-editor\"")),
            ("advance", Value::Boolean(advance)) => self.advance = *advance,
            ("poll", Value::Boolean(poll)) => self.poll = *poll,
            ("advance" | "poll", _) => return Err(invalid("true or false")),
            _ => return Err(SettingsError::Unknown(name.into())),
        }
        Ok(())
    }
}

/// Returns the learner's settings, and why any of them were ignored.
pub fn read_settings(workspace: &Workspace) -> (Settings, Vec<SettingsError>) {
    let contents = Contents::of(&workspace.root().join(FILE));
    match (&contents, contents.text()) {
        (Contents::Missing, _) => (Settings::default(), Vec::new()),
        (_, Some(text)) => Settings::parse(&text),
        _ => (Settings::default(), vec![SettingsError::Unreadable]),
    }
}

/// Writes the settings of a new workspace.
///
/// # Errors
/// Fails if the file can't be written.
pub fn create_settings(workspace: &Workspace) -> io::Result<()> {
    replace(
        &workspace.root().join(FILE),
        include_str!("../templates/settings.toml.txt"),
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(bytes: &[u8]) -> (Settings, Vec<SettingsError>) {
        let root = tempfile::tempdir().unwrap();
        replace(&root.path().join(FILE), bytes).unwrap();
        read_settings(&Workspace::at(root.path()))
    }

    #[test]
    fn only_a_new_workspace_opens_files_by_default() {
        let root = tempfile::tempdir().unwrap();
        let workspace = Workspace::at(root.path());
        assert_eq!(read_settings(&workspace), (Settings::default(), Vec::new()));

        create_settings(&workspace).unwrap();
        let expected = Settings {
            auto_open: AutoOpen::InEditor,
            ..Settings::default()
        };
        assert_eq!(read_settings(&workspace), (expected, Vec::new()));
    }

    #[test]
    fn a_bad_setting_is_named_and_the_others_still_apply() {
        let (settings, problems) = read(b"edit_cmd = 'rm'\npoll = true");
        assert!(settings.poll);
        assert_eq!(problems, [SettingsError::Unknown("edit_cmd".into())]);

        let (settings, problems) = read(b"advance = 'no'\npoll = true");
        assert!(settings.advance && settings.poll);
        assert!(problems[0].to_string().contains("`advance`"));

        assert_eq!(read(b"advance = 'no'\npol = true").1.len(), 2);
    }

    #[test]
    fn a_file_that_is_not_toml_is_reported() {
        assert_eq!(read(b"\npoll = yes").1, [SettingsError::Syntax(2)]);
        assert_eq!(read(b"# caf\xe9").1, [SettingsError::Unreadable]);
    }
}
