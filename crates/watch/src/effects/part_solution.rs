//! Loads the solution to one part for the pager.

use anyhow::Context as _;
use backlings_progress::PartNumber;
use backlings_study::note::Audience;
use backlings_ui::diff::part_caption;
use backlings_ui::note;
use backlings_workspace::projects::ProjectCode;
use backlings_workspace::reading::{PartSolution, part_solution, record_solution_use};

use super::EffectRunner;
use crate::session::{Event, Source};

impl EffectRunner {
    /// Loads a part's solution, and records that the learner has seen it.
    pub(super) fn reveal_part_solution(
        &mut self,
        item: usize,
        part: PartNumber,
    ) -> anyhow::Result<Event> {
        let exercise = self.exercise_list.exercise(item);
        let project = ProjectCode::edited_in(self.working_copy(item));
        let reference = project.map(|it| it.reference_language(self.progress()));

        let number = part.number;
        let solution =
            part_solution(self.course(), exercise, reference, part)?.with_context(|| {
                format!("part {number} has no solution of its own in this language")
            })?;
        let source = match solution {
            PartSolution::Code(files) => {
                let texts = files.iter().map(|it| (it.name.clone(), it.text().into()));
                Source::PartSolution(texts.collect())
            }
            PartSolution::Changes { language, diff } => {
                let mut notes = vec![part_caption(number, language, &diff)];
                if let Some(framework_note) = project.and_then(|it| it.framework_note(language)) {
                    notes.push(note::render(&framework_note, Audience::Watch));
                }
                Source::Reference { notes, diff }
            }
        };

        record_solution_use(exercise, Some(part), &mut self.store)?;
        let title = format!("Solution to part {number} of {}", exercise.name);
        Ok(Event::Show(source, title))
    }
}
