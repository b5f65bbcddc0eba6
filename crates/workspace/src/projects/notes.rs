//! Recognizes the learner's notes among their code, and keeps them when a project is replaced.

use std::collections::HashSet;
use std::path::Path;

use backlings_course::{Course, Exercise, File};
use backlings_judge::ProjectTree;

const PROSE_EXTENSIONS: [&str; 5] = ["md", "markdown", "org", "rst", "adoc"];

/// The prose that backlings puts in every project.
const PROVIDED: [&str; 2] = ["README.md", "MAP.md"];

/// What new code does to the notes in a project.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Notes {
    /// They stay as they are.
    Keep,
    /// Those that the new code also has are replaced, and the others stay.
    KeepExtra,
    /// They are treated like code.
    Replace,
}

/// Returns whether a file is prose, or plain text with a name such as `notes.txt` or `TODO`.
pub(crate) fn is_note(name: &str) -> bool {
    if PROVIDED.contains(&name) {
        return false;
    }

    let name = name.to_lowercase();
    match Path::new(&name).extension().and_then(|it| it.to_str()) {
        Some("txt") | None => name.contains("notes") || name.contains("todo"),
        Some(extension) => PROSE_EXTENSIONS.contains(&extension),
    }
}

impl Notes {
    /// Returns `new` with the notes that it must leave in the `current` project.
    pub(super) fn carry_over(
        self,
        course: &Course,
        stage: &Exercise,
        current: &ProjectTree,
        mut new: ProjectTree,
    ) -> ProjectTree {
        let mut notes = Vec::from_iter(current.files.iter().filter(|file| is_note(&file.name)));
        match self {
            Self::Keep => {}
            Self::KeepExtra => notes.retain(|note| new.contents(&note.name).is_none()),
            Self::Replace => notes.clear(),
        }
        if notes.is_empty() {
            return new;
        }

        let provided = provided_names(course, stage);
        for note in notes {
            if !provided.contains(&note.name) {
                new.retain(|name| name != note.name);
                new.attributes.modes.remove(&note.name);
                new.files.push(note.clone());
            }
        }
        ProjectTree::new(new.files, new.attributes)
    }
}

/// Splits a project's files into the learner's own notes and the rest.
pub(crate) fn split_notes(
    course: &Course,
    stage: &Exercise,
    files: Vec<File>,
) -> (Vec<File>, Vec<File>) {
    let provided = provided_names(course, stage);
    let is_own_note = |file: &File| is_note(&file.name) && !provided.contains(&file.name);
    files.into_iter().partition(is_own_note)
}

/// Returns the names of the files in the course's own code for a project or a ticket.
fn provided_names(course: &Course, stage: &Exercise) -> HashSet<String> {
    let mut files = Vec::new();
    if stage.is_stage() {
        for language in course.project_languages(stage) {
            let revisions = course
                .project_versions(stage, *language)
                .unwrap_or_default();
            files.extend(revisions.iter().flatten().map(|file| file.name.clone()));
        }
    } else {
        let stub = course.stub(stage).unwrap_or_default();
        files.extend(stub.into_iter().map(|file| file.name));
    }
    files.into_iter().collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn prose_is_a_note_and_code_is_not() {
        for name in [
            "NOTES.md",
            "docs/design.MD",
            "my_notes.txt",
            "notes/day1.txt",
            "TODO",
        ] {
            assert!(is_note(name), "{name}");
        }
        for name in [
            "README.md",
            "MAP.md",
            "notes.py",
            "requirements.txt",
            "Dockerfile",
        ] {
            assert!(!is_note(name), "{name}");
        }
    }
}
