//! Chooses what to show of a verdict.

use backlings_diagnosis::{Explained, ExplainedFailure, KnownMistake};
use backlings_judge::RunNote;
use backlings_study::note::{Audience, Note};

use super::notes::{file_note, run_note};
use crate::note;

/// A verdict as one reader sees it.
pub struct View<'a> {
    pub verdict: &'a Explained,
    /// What the workspace has to add.
    pub notes: &'a [Note],
    pub audience: Audience,
    pub options: ViewOptions,
}

/// How a view differs from the usual one.
#[derive(Clone, Debug, Default)]
pub struct ViewOptions {
    /// Shows the failures of all parts, as if the exercise had none.
    pub ignores_parts: bool,
    pub hides_warnings: bool,
    pub hides_mistake: bool,
    /// Hides the descriptions of the stub's steps, unless there are parts. A practical problem's steps
    /// only name the missing methods.
    pub hides_steps: bool,
    /// How many of the parts that had passed before the run are left after an undo.
    pub parts_still_passed: Option<usize>,
    /// The sentence to show instead of the measurement's own.
    pub measurement: Option<String>,
}

impl<'a> View<'a> {
    /// Returns the usual view, without notes from the workspace.
    pub fn of(verdict: &'a Explained) -> Self {
        Self {
            verdict,
            notes: &[],
            audience: Audience::CommandLine,
            options: ViewOptions::default(),
        }
    }

    /// Returns the number of the part that the view is about.
    pub fn failing_part(&self) -> Option<usize> {
        if self.options.ignores_parts {
            return None;
        }
        self.verdict.failing_part_after(self.parts_passed_before())
    }

    pub fn parts_passed_before(&self) -> usize {
        self.options
            .parts_still_passed
            .unwrap_or(self.verdict.parts_passed_before)
    }

    pub fn known_mistake(&self) -> Option<&'a KnownMistake> {
        if self.options.hides_mistake {
            return None;
        }
        self.verdict.known_mistake()
    }

    pub(super) fn failures(&self) -> Vec<&'a ExplainedFailure> {
        if self.options.ignores_parts {
            self.verdict.all_failures_in_order()
        } else {
            self.verdict.failures_in_order()
        }
    }

    pub(super) fn describes_steps(&self) -> bool {
        !self.options.hides_steps || !self.verdict.parts.is_empty()
    }

    /// Words the notes of the judge, the diagnosis and the workspace, in that order.
    pub fn note_texts(&self) -> Vec<String> {
        let mut texts = Vec::new();
        let mut has_measurement = false;
        for note in &self.verdict.notes {
            match (note, &self.options.measurement) {
                // Each part may have measured the code again.
                (RunNote::Measurement(_), Some(_)) if has_measurement => {}
                (RunNote::Measurement(text), Some(sentence)) => {
                    let table = &text[text.find('\n').unwrap_or(text.len())..];
                    texts.push(format!("{sentence}{table}"));
                    has_measurement = true;
                }
                _ => texts.push(run_note(note)),
            }
        }

        texts.extend(self.verdict.file_notes.iter().map(file_note));
        texts.extend(self.notes.iter().map(|it| note::render(it, self.audience)));
        texts
    }
}
