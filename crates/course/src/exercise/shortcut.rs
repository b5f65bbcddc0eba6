//! A stage's optional patch, which does routine work on the starting code for the learner.

use borsh::{BorshDeserialize, BorshSerialize};
use serde::Deserialize;

use super::Exercise;
use crate::Language;

/// The `patch` table in a stage's `exercise.toml`.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, BorshSerialize, BorshDeserialize)]
#[serde(deny_unknown_fields)]
pub struct Shortcut {
    /// The diffs are the provided files `NAME_LANGUAGE.diff`.
    pub name: String,
    /// The words that follow "a patch that".
    pub does: String,
}

impl Exercise {
    /// Returns the stage's patch and the name of its file, if it has one in `language`.
    pub fn shortcut(&self, language: Language) -> Option<(&Shortcut, String)> {
        let shortcut = self.stage()?.shortcut.as_ref()?;
        let file = format!("{}_{}.diff", shortcut.name, language.name());
        self.given.contains(&file).then_some((shortcut, file))
    }
}
