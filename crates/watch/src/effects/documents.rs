//! Writes the pager's text to files that an editor can show.

use std::path::PathBuf;

use anyhow::Result;
use backlings_ui::markdown;
use backlings_workspace::{incidents, reading};

use super::EffectRunner;
use crate::session::Document;

/// A file that was written for the editor to show.
pub(crate) struct ReadingCopy {
    pub(crate) path: PathBuf,
    /// The learner's file to compare it with.
    pub(crate) answer: Option<PathBuf>,
}

impl EffectRunner {
    pub(crate) fn write_copies(&self, document: &Document) -> Result<Vec<ReadingCopy>> {
        match document {
            Document::Text { name, text } => {
                // An editor in a window wraps Markdown itself, and would break each line twice.
                let has_window = self.editor().is_ok_and(|it| !it.needs_terminal());
                let text = if has_window && name.ends_with(".md") {
                    markdown::unwrap_paragraphs(text)
                } else {
                    text.clone()
                };

                let path = reading::write_reading_copy(&self.workspace, name, text.as_bytes())?;
                Ok(vec![ReadingCopy { path, answer: None }])
            }
            Document::Solution(item) => self.write_solution(*item),
        }
    }

    fn write_solution(&self, item: usize) -> Result<Vec<ReadingCopy>> {
        let exercise = self.exercise(item);
        let variant = incidents::variant(&self.workspace, exercise)?;
        let dir = self.workspace.root().join(exercise.dir());

        let mut copies = Vec::new();
        for file in self.course().changed_by_solution(&variant)? {
            // With the answer's own name, the learner could edit the wrong tab.
            let name = format!("{}/solution-{}", exercise.name, file.name.replace('/', "-"));
            let answer = dir.join(&file.name);
            copies.push(ReadingCopy {
                path: reading::write_reading_copy(&self.workspace, &name, &file.bytes)?,
                answer: answer.is_file().then_some(answer),
            });
        }
        Ok(copies)
    }
}
