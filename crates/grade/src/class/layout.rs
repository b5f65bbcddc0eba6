//! Recognizes the file names that learning platforms use in their exports.

use std::fmt;

use serde::{Deserialize, Serialize};

use super::directory::{Directory, Item};
use super::label::{Label, Role, is_number};
use super::metadata::GRADESCOPE_FILE;
use super::{blackboard, canvas};
use crate::source::Kind;

/// How the submissions of a class are named and arranged. `Folders` is one directory, repository or
/// archive per student.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, clap::ValueEnum)]
#[serde(rename_all = "kebab-case")]
pub enum Layout {
    #[default]
    Folders,
    Canvas,
    Moodle,
    Blackboard,
    Gradescope,
    GithubClassroom,
}

impl Layout {
    /// Returns the platform that exported `dir`, if any.
    pub(super) fn detect(dir: &Directory) -> Option<Self> {
        [
            Self::Moodle,
            Self::Blackboard,
            Self::Gradescope,
            Self::GithubClassroom,
            Self::Canvas,
        ]
        .into_iter()
        .find(|layout| layout.matches(dir))
    }

    fn matches(self, dir: &Directory) -> bool {
        let labels: Vec<Label<'_>> = self.labels(dir).into_iter().flatten().collect();
        let most_match = labels.len() * 2 > dir.submissions().count();
        match self {
            Self::Folders | Self::Moodle => !labels.is_empty(),
            Self::Blackboard => {
                blackboard::is_english(dir) || (most_match && blackboard::is_plausible(&labels))
            }
            Self::Gradescope => !labels.is_empty() && dir.item(GRADESCOPE_FILE).is_some(),
            Self::GithubClassroom => most_match,
            Self::Canvas => most_match && canvas::has_ids(&labels),
        }
    }

    /// Parses the name of each entry in `dir`. The label is `None` if the platform doesn't use such
    /// names.
    pub(super) fn labels(self, dir: &Directory) -> Vec<Option<Label<'_>>> {
        let items = dir.items.iter();
        match self {
            Self::Folders => items.map(|_| None).collect(),
            Self::Canvas => canvas::labels(dir),
            Self::Moodle => items.map(|item| moodle(&item.name)).collect(),
            Self::Blackboard => blackboard::labels(dir),
            Self::Gradescope => items.map(|item| gradescope(&item.name)).collect(),
            Self::GithubClassroom => items.map(|item| github_classroom(dir, item)).collect(),
        }
    }
}

impl fmt::Display for Layout {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Folders => "one directory or archive per student",
            Self::Canvas => "Canvas",
            Self::Moodle => "Moodle",
            Self::Blackboard => "Blackboard",
            Self::Gradescope => "Gradescope",
            Self::GithubClassroom => "GitHub Classroom",
        })
    }
}

/// Parses `NAME_ID_assignsubmission_PLUGIN`, which is followed by `_FILE` in a flat export.
fn moodle(name: &str) -> Option<Label<'_>> {
    let (submission, rest) = name.split_once("_assignsubmission_")?;
    let with_id = submission.rsplit_once('_').filter(|(_, id)| is_number(id));
    let (student, id) = with_id.unwrap_or((submission, ""));
    let role = match rest.split_once('_') {
        None | Some((_, "")) => Role::Container,
        Some((_, file)) => Role::File(file),
    };
    Some(Label {
        submission: submission.into(),
        student,
        id,
        role,
        ..Label::default()
    })
}

/// Parses `submission_NUMBER`.
fn gradescope(name: &str) -> Option<Label<'_>> {
    if !is_number(name.strip_prefix("submission_")?) {
        return None;
    }

    Some(Label {
        submission: name.into(),
        student: name,
        ..Label::default()
    })
}

/// Parses `ASSIGNMENT-LOGIN` in the directory `ASSIGNMENT-submissions`.
fn github_classroom<'a>(dir: &Directory, item: &'a Item) -> Option<Label<'a>> {
    let assignment = dir.name.strip_suffix("-submissions")?;
    let login = item.name.strip_prefix(assignment)?.strip_prefix('-')?;
    if item.source.kind != Kind::Directory {
        return None;
    }

    Some(Label {
        submission: item.name.clone(),
        student: login,
        id: login,
        ..Label::default()
    })
}
