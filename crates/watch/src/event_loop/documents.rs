//! Opens the pager's text in the editor: prose as Markdown, and a solution as a diff.

use std::path::PathBuf;

use anyhow::Result;
use backlings_ui::editor::Location;
use backlings_ui::markdown;
use backlings_workspace::{incidents, reading};

use super::Watch;
use crate::effects::EffectRunner;
use crate::session::{Document, Event};

/// A file that was written for the editor to show.
struct ReadingCopy {
    path: PathBuf,
    /// The learner's file to compare it with.
    answer: Option<PathBuf>,
}

impl Watch {
    pub(super) fn open_document(&mut self, document: &Document) {
        // Otherwise the exercise could open on top of the text.
        self.arrivals.settle(&self.session);

        match self.runner.write_copies(document) {
            Ok(copies) => copies.iter().for_each(|copy| self.open_copy(copy)),
            Err(error) => self.event(Event::warning(format!("{error:#}"))),
        }
    }

    fn open_copy(&mut self, copy: &ReadingCopy) {
        let editor = match self.runner.editor() {
            Ok(editor) => editor,
            Err(error) => {
                return self.event(Event::Notice(self.runner.no_editor(&copy.path, &error)));
            }
        };

        let answer = copy.answer.as_ref();
        let diff = answer.and_then(|answer| editor.diff(&copy.path, answer));
        let command = diff.unwrap_or_else(|| editor.open(&Location::start(copy.path.clone())));

        let (warning, back) = self.runner.launch(&editor, command, &copy.path);
        self.events(warning.map(Event::Notice));
        if let Some(back) = back {
            self.resumed(back);
        }
    }
}

impl EffectRunner {
    fn write_copies(&self, document: &Document) -> Result<Vec<ReadingCopy>> {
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
