//! Gives the starting code to a learner who joins a project midway, or skips ahead in it, and applies
//! a stage's patch.

use std::sync::Arc;

use backlings_base::paths;
use backlings_course::project::PROJECTS;
use backlings_course::{Exercise, Language};
use backlings_progress::OperationKind;
use backlings_study::catch_up::{is_open_stage, stage_ahead};
use backlings_study::note::{JoinReason, Note};
use backlings_workspace::projects::{MAP, ProjectCode};
use backlings_workspace::reading::parts_with_solution;
use backlings_workspace::setup;

use super::EffectRunner;
use super::undo::paragraph;
use crate::keybindings::Action;
use crate::session::{CodeOffers, Event, Notice, Outcome, Question, Reload, Source};

impl EffectRunner {
    pub(super) fn code_offers(&self, item: usize) -> CodeOffers {
        let course = self.course();
        let stage = self.exercise(item);
        let workspace = &self.workspace;
        let progress = self.store.progress();

        let project = ProjectCode::new(workspace, course, stage);
        CodeOffers {
            start: project.starting_code(progress),
            patch: project.patch_offer(progress),
            part_solutions: parts_with_solution(self.working_copy(item), progress),
            take_part: project.take_part_command(progress),
        }
    }

    /// Installs the code that an item lacks, or else offers to skip ahead. Asks first if a project has any
    /// work in it, which may have been saved since the offer was shown.
    pub(super) fn join(&mut self, item: usize, is_confirmed: bool) -> anyhow::Result<Vec<Event>> {
        let Some(offer) = self.code_offers(item).start else {
            return Ok(vec![self.offer_skip_ahead(item, is_confirmed)]);
        };
        if offer.replaces_work && !is_confirmed {
            return Ok(vec![Event::Ask(Question::Join(offer))]);
        }

        let list = Arc::clone(&self.exercise_list);
        let course = list.course();
        let stage = list.exercise(item);
        if let Some(companion) = course.companion_stage(stage) {
            setup::install_version(&self.workspace, course, companion)?;
        }
        let project = ProjectCode::new(&self.workspace, course, stage);
        let saved = project.take_offer(&offer, &mut self.store)?;
        let mut remarks = saved.moved_notes(&self.workspace);

        let dir_of = |project: &str| paths::shown(format!("{PROJECTS}/{project}"));
        if let Some(project) = &offer.with_companion {
            remarks.push(format!("{} now has its reference.", dir_of(project)));
        }
        if let JoinReason::Companion { project, .. } = &offer.reason {
            let dir = dir_of(project);
            let text = format!("{dir} now has the reference for {}.", offer.stage);
            let outcome = Event::Outcome(Outcome::undoable(text));
            return Ok(self.after_replacement(vec![Event::Replaced, outcome]));
        }
        Ok(self.after_joining(stage, offer.language, &remarks))
    }

    /// Installs the starting code of a later stage, which needn't be among the listed exercises.
    pub(super) fn skip_ahead(&mut self, name: &str) -> anyhow::Result<Vec<Event>> {
        let list = Arc::clone(&self.exercise_list);
        let course = list.course();
        let Some(stage) = course.exercise(name) else {
            return Ok(Vec::new());
        };

        setup::install_version(&self.workspace, course, stage)?;
        let project = ProjectCode::new(&self.workspace, course, stage);
        let language = project.starting_language(self.store.progress());
        let saved = project.reset_to_language(language, OperationKind::Join, &mut self.store)?;
        let remarks = saved.moved_notes(&self.workspace);
        Ok(self.after_joining(stage, language, &remarks))
    }

    /// Reports that the project has a stage's starting code, and shows its map.
    fn after_joining(
        &mut self,
        stage: &Exercise,
        language: Language,
        remarks: &[String],
    ) -> Vec<Event> {
        let dir = paths::shown(stage.code_dir());
        let notice = Notice::good(format!(
            "{dir} now has the starting code for {}.",
            stage.name
        ))
        .press(Action::Undo, "to undo")
        .and(&paragraph(remarks));

        let mut events = vec![Event::Replaced, Event::Notice(notice.clone())];
        if let Ok(Some(text)) = self.course().nearest_map(stage, language) {
            let map = Event::Show(Source::Map(text), format!("{dir}/{MAP}"));
            // Closing the map would dismiss the notice.
            events.extend([map, Event::DeferredNotice(notice)]);
        }
        self.after_replacement(events)
    }

    /// Offers a later stage's starting code, for an item that lacks none. A stage that no other builds on
    /// is skipped like any exercise.
    fn offer_skip_ahead(&self, item: usize, is_confirmed: bool) -> Event {
        let progress = self.progress();
        let exercise = self.exercise(item);
        let may_ask = !is_confirmed && self.mode.mock().is_none();
        let can_skip = is_open_stage(progress, exercise) && !progress.is_skipped(&exercise.name);

        match stage_ahead(self.course(), progress, exercise) {
            Some(stage) if may_ask => Event::Ask(Question::SkipAhead(stage.name.clone())),
            None if may_ask && can_skip => Event::Ask(Question::SkipLastStage),
            _ => Event::Notice(Notice::info("There is no starting code to get here.")),
        }
    }

    pub(super) fn apply_patch(&mut self, item: usize) -> Vec<Event> {
        let stage = self.exercise_list.exercise(item);
        let project = ProjectCode::new(&self.workspace, self.exercise_list.course(), stage);

        match project.apply_patch(&mut self.store) {
            Ok(Some(_)) => {
                let dir = paths::shown(stage.code_dir());
                let outcome = Outcome::undoable(format!("Applied the patch to {dir}."));
                self.after_replacement(vec![Event::Replaced, Event::Outcome(outcome)])
            }
            // The learner has edited the code since the offer was shown.
            Ok(None) => {
                let offer = project.patch_offer(self.store.progress());
                let notice = offer.map(|it| Event::Notice(Notice::note(&Note::Patch(it))));
                notice.into_iter().chain([self.details()]).collect()
            }
            Err(error) => vec![Event::warning(error)],
        }
    }

    /// Reports that the learner's files were replaced. If that changed which stages they bypass, the
    /// exercises are listed again first, because a new list clears the screen.
    pub(super) fn after_replacement(&mut self, events: Vec<Event>) -> Vec<Event> {
        self.files.ignore_writes_so_far();
        if self.progress().bypassed == self.last_progress.bypassed {
            return self.progress_events().into_iter().chain(events).collect();
        }
        self.events_after_reload = events;
        vec![Event::Outdated(Reload::Place)]
    }
}
