//! Offers the course's code to a learner who joins a project midway, or is stuck in it.

use backlings_course::{Course, CourseError, Exercise, File, Language};
use backlings_judge::ProjectTree;
use backlings_progress::{Operation, OperationKind, Progress, Store};
use backlings_study::Sequence;
use backlings_study::catch_up::{bypass_stages_through, is_open_stage, stage_ahead};
use backlings_study::note::{CatchUp, JoinReason, StartingCode};

use super::error::ResetError;
use super::provenance::MAP;
use super::starts::StartsDir;
use super::{ProjectCode, project_language};
use crate::files::Saved;

impl ProjectCode<'_> {
    /// Returns the language of the reference to use for a stage: that of the learner's project, or
    /// else the first one that they accept, or else any that has a reference. A project in a language
    /// that the course doesn't have gets the default one.
    pub fn reference_language(&self, progress: &Progress) -> Language {
        let Some(project) = self.course.project_of(self.stage) else {
            return Language::default();
        };

        let first_choice = match project_language(self.workspace, self.stage) {
            Some(language) if project.languages.contains(&language) => language,
            _ => project.default_language(),
        };
        let mut fallbacks = project.languages.clone();
        // Someone who has declined Rust may not have its toolchain, so Rust comes last.
        fallbacks.sort_by_key(|it| it.is_rust());

        let candidates = [&[first_choice], progress.languages.accepted(), &fallbacks].concat();
        for language in candidates {
            if project.languages.contains(&language)
                && self.course.has_reference(self.stage, language)
            {
                return language;
            }
        }
        project.default_language()
    }

    /// Returns the language of the course's code that the stage starts from.
    pub fn starting_language(&self, progress: &Progress) -> Language {
        let previous = self.course.previous_stage(self.stage).unwrap_or(self.stage);
        ProjectCode::new(self.workspace, self.course, previous).reference_language(progress)
    }

    /// Returns the command that gets past an open stage without testing anything.
    pub fn skip_command(&self, progress: &Progress) -> Option<String> {
        let stage = self.stage;
        if !is_open_stage(progress, stage) {
            return None;
        }
        let Some(next) = stage_ahead(self.course, progress, stage) else {
            return Some(format!("backlings skip {}", stage.name));
        };

        let next_code = ProjectCode::new(self.workspace, self.course, next);
        let language = next_code.starting_language(progress).name();
        Some(format!(
            "backlings reset {} --language {language}",
            next.name
        ))
    }

    /// Returns the offer for a learner who lacks code that the stage needs, in its own project, in its
    /// companion's or in both.
    pub fn starting_code(&self, progress: &Progress) -> Option<StartingCode> {
        let companion = self.companion_code(progress);
        let Some(mut offer) = self.own_starting_code(progress) else {
            return companion;
        };

        if let Some(companion) = companion
            && let JoinReason::Companion { project, .. } = companion.reason
        {
            offer.replaces_work |= companion.replaces_work;
            offer.with_companion = Some(project);
        }
        Some(offer)
    }

    /// Installs everything that [`Self::starting_code`] has offered, so that one `undo` reverses it.
    ///
    /// # Errors
    /// See [`Self::take_reference`].
    pub fn take_offer(&self, offer: &StartingCode, store: &mut Store) -> Result<Saved, ResetError> {
        if matches!(offer.reason, JoinReason::Companion { .. }) {
            return self.take_companion(store);
        }

        let operation = Operation::new(OperationKind::Join, &[&self.stage.name]);
        store.in_operation(operation, |store| {
            let mut saved = self.reset_to_language(offer.language, OperationKind::Join, store)?;
            if offer.with_companion.is_some() {
                let companion = self.take_companion(store)?;
                saved.remarks.extend(companion.moved_notes(self.workspace));
            }
            Ok(saved)
        })
    }

    /// Replaces the companion with its reference. The stages that this covers are bypassed.
    fn take_companion(&self, store: &mut Store) -> Result<Saved, ResetError> {
        let course = self.course;
        let Some(stage) = course.companion_stage(self.stage) else {
            return Ok(Saved::default());
        };
        let companion = ProjectCode::new(self.workspace, course, stage);
        let language = companion.reference_language(store.progress());

        let operation = Operation::new(OperationKind::Take, &[&stage.name]);
        store.in_operation(operation, |store| {
            let saved = companion.take_reference(language, store)?;
            store.update(|progress| bypass_stages_through(course, progress, stage))?;
            Ok(saved)
        })
    }

    /// Offers the reference of the stage's companion, unless the learner has passed or taken it.
    fn companion_code(&self, progress: &Progress) -> Option<StartingCode> {
        let course = self.course;
        let stage = course.companion_stage(self.stage)?;
        if !is_open_stage(progress, stage) {
            return None;
        }

        let companion = ProjectCode::new(self.workspace, course, stage);
        let language = companion.reference_language(progress);
        let reference = course.reference_after(stage, language).ok()?;
        if companion.has_code(&reference.into()) {
            return None;
        }

        let stages = [course.earlier_stages(stage), vec![stage]].concat();
        let resume_at = companion.stage_to_resume(&stages, progress)?;
        Some(StartingCode {
            stage: stage.name.clone(),
            language,
            replaces_work: !companion.has_only_starter(),
            reason: JoinReason::Companion {
                project: stage.project()?.into(),
                resume_at: stages[resume_at].name.clone(),
            },
            with_companion: None,
        })
    }

    /// Offers the code that the stage builds on, unless the learner has it.
    fn own_starting_code(&self, progress: &Progress) -> Option<StartingCode> {
        let workspace = self.workspace;
        let course = self.course;
        let stage = self.stage;

        let previous = course.previous_stage(stage)?;
        if !self.lacks_code_of(previous, progress) {
            return None;
        }

        let language = self.starting_language(progress);
        let earlier_stages = course.earlier_stages(stage);
        let replaces_work =
            !ProjectCode::new(workspace, course, earlier_stages[0]).has_only_starter();
        let reason = if replaces_work {
            let resume_at = self.stage_to_resume(&earlier_stages, progress)?;
            let is_open = |earlier: &&&Exercise| is_open_stage(progress, earlier);
            JoinReason::NotPassed {
                previous: earlier_stages.iter().rfind(is_open)?.name.clone(),
                catch_up: catch_up(&earlier_stages, resume_at),
            }
        } else {
            self.reason_to_replace_starter(&earlier_stages, language)?
        };

        Some(StartingCode {
            stage: stage.name.clone(),
            language,
            replaces_work,
            reason,
            with_companion: None,
        })
    }

    /// Returns whether an open stage is blocked, or has never had the code of the `previous` one.
    fn lacks_code_of(&self, previous: &Exercise, progress: &Progress) -> bool {
        let stage = self.stage;
        let earlier_stages = self.course.earlier_stages(stage);
        let is_behind = earlier_stages.iter().any(|it| is_open_stage(progress, it));
        let would_undo_stages = stage.is_side_stage() && self.is_past(progress);
        if !is_open_stage(progress, stage) || !is_behind || would_undo_stages {
            return false;
        }

        let starts = StartsDir::of(self.workspace);
        let later_stages = super::side_stage::numbered_stages_after(self.course, stage);
        let has_joined_later =
            stage.is_side_stage() && later_stages.iter().any(|it| starts.has_begun(it));
        let has_had_code =
            progress.is_done(&previous.name) || starts.has_begun(stage) || has_joined_later;

        let sequence = Sequence::of_roadmap(self.course, progress);
        let is_blocked = sequence.blocked_by(&stage.name).is_some();
        is_blocked || !has_had_code
    }

    /// Returns the index of the latest pending stage that has begun, or else of the first pending one.
    fn stage_to_resume(&self, stages: &[&Exercise], progress: &Progress) -> Option<usize> {
        let is_pending = |stage: &&Exercise| !progress.is_done(&stage.name);
        let reached = stages
            .iter()
            .rposition(|stage| is_pending(stage) && StartsDir::of(self.workspace).has_begun(stage));

        reached.or(stages.iter().position(is_pending))
    }

    /// Says why code in `language` is offered to a learner who only has a starter.
    fn reason_to_replace_starter(
        &self,
        earlier: &[&Exercise],
        language: Language,
    ) -> Option<JoinReason> {
        let own = project_language(self.workspace, self.stage);
        let Some(own) = own.filter(|own| *own != language) else {
            return Some(JoinReason::NotStarted);
        };

        let first_without_reference = earlier
            .iter()
            .position(|stage| !self.course.has_reference(stage, own))?;
        Some(JoinReason::OtherLanguage {
            own,
            project: self.stage.project()?.into(),
            catch_up: catch_up(earlier, first_without_reference),
        })
    }
}

fn catch_up(stages: &[&Exercise], from: usize) -> CatchUp {
    CatchUp {
        first: stages[from].name.clone(),
        stages: stages.len() - from,
    }
}

/// Returns the course's code at the start of a stage, with its map.
pub(super) fn reference_start(
    course: &Course,
    stage: &Exercise,
    language: Language,
) -> Result<ProjectTree, CourseError> {
    let mut files = course.reference_before(stage, language)?;
    add_map(course, stage, language, &mut files)?;
    Ok(files.into())
}

/// Adds the nearest map, if there is one, to the `files` that a stage starts from.
pub(super) fn add_map(
    course: &Course,
    stage: &Exercise,
    language: Language,
    files: &mut Vec<File>,
) -> Result<(), CourseError> {
    if let Some(map) = course.nearest_map(stage, language)? {
        files.push(File::new(MAP, map));
        files.sort_by(|one, other| one.name.cmp(&other.name));
    }
    Ok(())
}
