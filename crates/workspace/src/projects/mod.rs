//! Manages the code of projects and tickets: what it starts from, what it takes from the reference,
//! and how it is replaced in a way that survives a crash.

mod build_script;
mod bypass;
mod changes;
mod error;
mod files_to_edit;
mod ignored;
mod joining;
mod journal;
mod notes;
mod provenance;
mod replace;
mod shortcut;
mod side_stage;
mod snapshot;
mod start_recovery;
mod starter;
mod starts;
mod take_part;
mod ticket;
mod waits;

use std::path::{Path, PathBuf};

use backlings_course::project::Stack;
use backlings_course::project::config::ProjectConfig;
use backlings_course::{Course, Exercise, File, Language};
use backlings_judge::formatting::is_equivalent;
use backlings_judge::gitignore::GITIGNORE;
use backlings_judge::project::is_lock_file;
use backlings_judge::{ProjectTree, Sources, Unreadable, list_project, read_project};
use backlings_progress::{Operation, OperationKind, Store};
use backlings_study::note::Note;
use backlings_study::return_to_needed_stage;
use jiff::Timestamp;

use crate::files::{self, Saved};
use crate::{Context, WorkingCopy, Workspace};

pub use build_script::{OutdatedScript, outdated_scripts};
pub use bypass::recover_bypassed_stages;
pub use files_to_edit::FilesToEdit;
pub use provenance::{MAP, code_hash};
pub use replace::recover_projects;
pub use start_recovery::repair_mixed_starts;
pub use ticket::{TicketRepository, exercise_to_open, sources_without_opening};

pub(crate) use changes::Current;
pub(crate) use error::ResetError;
pub(crate) use notes::{Notes, is_note, split_notes};
pub(crate) use provenance::{Provided, has_later_reference, has_unedited_reference};
pub(crate) use replace::Replacement;
pub(crate) use snapshot::{left_behind_remark, load_to_restore, load_tree, snapshot_contents};
pub(crate) use starter::{Starter, is_left_out};
pub(crate) use starts::{Starts, StartsDir};
pub(crate) use ticket::sync_tickets;
pub(crate) use waits::end_wait;

/// The learner's code for a stage or a ticket, and the course's code that can replace it.
#[derive(Clone, Copy)]
pub struct ProjectCode<'a> {
    workspace: &'a Workspace,
    course: &'a Course,
    stage: &'a Exercise,
}

/// Returns the first stage of each project.
pub(crate) fn first_stages(course: &Course) -> impl Iterator<Item = &Exercise> {
    let projects = course.projects().iter();
    projects.filter_map(|it| course.stages(&it.name).into_iter().next())
}

fn starter_language(course: &Course, stage: &Exercise, wanted: Option<Language>) -> Language {
    let project = course.project_of(stage);
    project.map_or_else(Language::default, |it| it.starter_language(wanted))
}

impl<'a> ProjectCode<'a> {
    pub fn new(workspace: &'a Workspace, course: &'a Course, stage: &'a Exercise) -> Self {
        Self {
            workspace,
            course,
            stage,
        }
    }

    pub fn of(context: &'a Context, stage: &'a Exercise) -> Self {
        Self::new(&context.workspace, &context.course, stage)
    }

    /// Returns `None` unless the exercise is a stage or a ticket.
    pub fn edited_in(copy: WorkingCopy<'a>) -> Option<Self> {
        let project = Self::new(copy.workspace, copy.course, copy.exercise);
        copy.exercise.edits_project().then_some(project)
    }

    /// Returns a note if the reference in `language` uses a framework, and the learner's project in
    /// the same language doesn't.
    pub fn framework_note(&self, language: Language) -> Option<Note> {
        let framework = self
            .course
            .project_of(self.stage)?
            .frameworks
            .get(&language)?;
        let files = project_files(self.workspace, self.stage).ok()?;
        if ProjectConfig::among(&files).ok()?.language != Some(language) {
            return None;
        }

        let uses_framework = files.iter().any(|file| {
            let text = file.text().to_lowercase();
            !file.name.ends_with(".md") && text.contains(&framework.to_lowercase())
        });
        if uses_framework {
            return None;
        }

        Some(Note::Framework(framework.clone()))
    }

    /// Returns the file to open in the editor, relative to the workspace root. For a stage, that is
    /// the project's `main` file, or the statement if there is none.
    pub fn file_to_open(&self) -> String {
        let exercise = self.stage;
        if !exercise.edits_project() {
            return exercise.main_path();
        }

        let files = project_files(self.workspace, exercise).unwrap_or_default();
        let file_with_stem = |stem: &str| {
            files
                .iter()
                .find(|it| Path::new(&it.name).file_stem() == Some(stem.as_ref()))
        };

        // `node` comes first, because the Raft project's `main` needs no edits. A Flask project
        // only has `app`.
        match ["node", "main", "app"].into_iter().find_map(file_with_stem) {
            Some(main) => format!("{}/{}", exercise.code_dir(), main.name),
            None => exercise.main_path(),
        }
    }

    /// Replaces the project with the reference as it is when `stage` is done, after saving a
    /// snapshot. The next stage then begins from that code.
    ///
    /// # Errors
    /// Fails if a file can't be read or written. No file is replaced without a snapshot.
    pub fn take_reference(
        &self,
        language: Language,
        store: &mut Store,
    ) -> Result<Saved, ResetError> {
        let course = self.course;
        let stage = self.stage;

        let mut files = course.reference_after(stage, language)?;
        if let Some(next) = course.next_stage(stage) {
            joining::add_map(course, next, language, &mut files)?;
        }
        let code = ProjectTree::from(files);

        // A side stage's reference is also the start of the stages that branch off at the same point.
        let numbered_stage = if stage.is_side_stage() {
            course.previous_stage(stage).unwrap_or(stage)
        } else {
            stage
        };
        let mut starts = self.abandoned_starts(store.progress());
        for next in course.following_stages(numbered_stage) {
            if next.name != stage.name {
                starts.push((next, code.clone()));
            }
        }

        let hash = provenance::code_hash(&code.files);
        let mut replacement = Replacement::new(code, starts, "reference");
        if self.undoes_bypass(store.progress()) {
            replacement.joins_at = Some(stage);
        }

        let operation = Operation::new(OperationKind::Take, &[&stage.name]);
        store.in_operation(operation, |store| {
            let saved = self.replace(replacement, store)?;
            provenance::record_take(stage, Some(hash), store)?;
            Ok(saved)
        })
    }

    /// Resets a stage like [`crate::rewind::reset`], but to the starter or reference in `language`.
    ///
    /// # Errors
    /// See [`Self::take_reference`].
    pub fn reset_to_language(
        &self,
        language: Language,
        kind: OperationKind,
        store: &mut Store,
    ) -> Result<Saved, ResetError> {
        let was_reset = files::as_reset(self.working_copy());
        store.in_operation(Operation::new(kind, &[&self.stage.name]), |store| {
            let saved = self.start_in_language(language, store)?;
            let name = &self.stage.name;
            let progress = store.progress();
            if store.operation_has_steps()
                || progress.has_passed_own_tests(name)
                || progress.has_passed_parts(name)
            {
                store.reset(&[was_reset], Timestamp::now())?;
                store.update(|progress| return_to_needed_stage(self.course, progress, &[name]))?;
            }
            Ok(saved)
        })
    }

    /// Resets the project to the code that it began from, and forgets the starts of the later stages. This
    /// must be its first stage. Returns `None` if the project has never got further than that.
    pub(crate) fn start_over(&self, store: &mut Store) -> Result<Option<Saved>, ResetError> {
        let names = self.working_copy().answered().into_iter();
        let mut later = Vec::from_iter(names.filter_map(|name| self.course.exercise(&name)));
        later
            .retain(|it| it.name != self.stage.name && StartsDir::of(self.workspace).has_begun(it));
        if later.is_empty() && self.has_only_starter() {
            return Ok(None);
        }

        let starts = later.into_iter().map(|it| (it, ProjectTree::default()));
        let new = Replacement::new(self.start_to_restore(store)?, starts.collect(), "reset");
        self.replace(new, store).map(Some)
    }

    fn working_copy(&self) -> WorkingCopy<'_> {
        WorkingCopy::new(self.workspace, self.course, self.stage)
    }

    fn start_in_language(
        &self,
        language: Language,
        store: &mut Store,
    ) -> Result<Saved, ResetError> {
        let course = self.course;
        let stage = self.stage;

        let code = joining::reference_start(course, stage, language)?;

        let mut starts = self.abandoned_starts(store.progress());
        starts.push((stage, code.clone()));

        // The numbered stage after a side stage builds on the same code.
        if stage.is_side_stage()
            && let Some(&next) = side_stage::numbered_stages_after(course, stage).first()
            && !StartsDir::of(self.workspace).has_begun(next)
        {
            starts.push((next, code.clone()));
        }

        let mut new = Replacement::new(code, starts, "reset");
        new.joins_at = Some(stage);
        self.replace(new, store)
    }

    /// Replaces the project with the starter in `language`, unless the learner has edited it.
    pub(crate) fn switch_starter(
        &self,
        language: Language,
        store: &mut Store,
    ) -> Result<(), ResetError> {
        if self.has_only_starter() {
            self.start_in_language(language, store)?;
        }
        Ok(())
    }

    /// Returns whether a project is missing, or is a starter that the learner hasn't edited.
    pub(crate) fn has_only_starter(&self) -> bool {
        // A project that can't be read may well hold the learner's work.
        let current = project_files(self.workspace, self.stage);
        current.is_ok_and(|files| files.is_empty() || self.is_starter(&files))
    }

    /// Returns whether `files` are the project's starter in any language, apart from formatting.
    pub(crate) fn is_starter(&self, files: &[File]) -> bool {
        let is_same = |language: &Language| {
            let starter = self.course.starter(self.stage, *language);
            starter.is_ok_and(|starter| self.is_same_code(&starter.into(), files))
        };
        let languages = self.course.project_languages(self.stage);
        languages.iter().any(is_same) || self.is_former_starter(files)
    }

    /// Returns whether the project differs from what the stage began from. A missing project doesn't.
    pub(crate) fn has_edits(&self) -> bool {
        let current = project_files(self.workspace, self.stage);
        !current.is_ok_and(|it| it.is_empty() || self.is_untouched(&Sources::from_files(it)))
    }

    /// Returns whether the project is `code`, apart from its notes and what tools change.
    pub(crate) fn has_code(&self, code: &ProjectTree) -> bool {
        project_files(self.workspace, self.stage).is_ok_and(|files| self.is_same_code(code, &files))
    }

    /// Returns the code that a stage began from. For a stage that hasn't begun, that is the start
    /// of the latest one that has, or else the starter.
    pub(crate) fn start(&self) -> Result<ProjectTree, ResetError> {
        let course = self.course;
        let stage = self.stage;
        if !stage.is_stage() {
            return Ok(course.stub(stage)?.into());
        }

        let earlier = course.earlier_stages(stage).into_iter().rev();
        for stage in [stage].into_iter().chain(earlier) {
            let start = StartsDir::of(self.workspace).read(stage)?;
            if !start.files.is_empty() {
                return Ok(start);
            }
        }

        let language = starter_language(course, stage, None);
        Ok(course.starter(stage, language)?.into())
    }

    /// Returns whether `sources` is what the stage began from, apart from formatting.
    pub(crate) fn is_untouched(&self, sources: &Sources) -> bool {
        if let Ok(mut start) = self.start() {
            // `update` may have replaced the build script since the stage began.
            let mut files = sources.files.clone();
            build_script::update(self.course, self.stage, &mut start.files);
            build_script::update(self.course, self.stage, &mut files);
            if self.is_same_code(&start, &files) {
                return true;
            }
        }

        self.is_former_starter(&sources.files)
    }

    fn is_former_starter(&self, files: &[File]) -> bool {
        let mut starters = self
            .course
            .former_starters(self.stage)
            .into_iter()
            .flatten();
        starters.any(|starter| self.is_same_code(&starter.into(), files))
    }

    /// Returns whether the project's `files` are `original`, apart from what tools change.
    fn is_same_code(&self, original: &ProjectTree, files: &[File]) -> bool {
        let is_unedited = |File { name, bytes }: &File| match original.contents(name) {
            Some(original_bytes) => is_equivalent(name, original_bytes, bytes),
            None => original.attributes.links.contains_key(name),
        };

        let mut code_files = files.iter().filter(|file| is_code(&file.name));
        if !code_files.all(is_unedited) {
            return false;
        }

        // A file that seems to be missing may only be ignored.
        let Ok(project) = list_project(&self.workspace.project_dir(self.stage)) else {
            return false;
        };
        let is_missing = |name: &str| files.iter().all(|file| file.name != name);
        let has_deletion = original.files.iter().any(|File { name, .. }| {
            is_code(name) && is_missing(name) && !project.leaves_out(name)
        });
        !has_deletion
    }

    /// Adds the project's current modes and links to the files that were tested.
    pub(crate) fn tested_tree(&self, sources: &Sources) -> ProjectTree {
        let listing = list_project(&self.workspace.project_dir(self.stage)).unwrap_or_default();
        ProjectTree::new(sources.files.clone(), listing.attributes)
    }
}

/// Returns whether a project's file is code, rather than prose or something that tools change.
pub(crate) fn is_code(name: &str) -> bool {
    !is_lock_file(name) && !is_note(name) && ![GITIGNORE, ".vscode/settings.json"].contains(&name)
}

/// Returns a ticket's language, or else the one that the learner's `backlings.toml` names.
pub fn project_language(workspace: &Workspace, stage: &Exercise) -> Option<Language> {
    if let Some(language) = stage.needs().writes {
        return Some(language);
    }

    let files = project_files(workspace, stage).ok()?;
    ProjectConfig::among(&files).ok()?.language
}

/// Returns the language of the learner's code for an exercise. A project may not name one.
pub fn language_of(workspace: &Workspace, exercise: &Exercise) -> Option<Language> {
    if exercise.edits_project() {
        project_language(workspace, exercise)
    } else {
        Some(exercise.language())
    }
}

/// Returns what the learner's code for an exercise is built with.
pub fn stack_of(workspace: &Workspace, exercise: &Exercise) -> Stack {
    if exercise.is_stage() {
        let files = project_files(workspace, exercise).unwrap_or_default();
        Stack::of_project(&files)
    } else {
        language_of(workspace, exercise).map_or(Stack::Unknown, Stack::Language)
    }
}

/// Returns the first stage of each project, and the tickets that are open.
fn working_copies(workspace: &Workspace, course: &Course) -> Vec<Exercise> {
    let open = course
        .exercises()
        .iter()
        .filter(|it| it.is_ticket())
        .flat_map(|ticket| ticket.variants_in(&Language::KNOWN))
        .filter(|ticket| {
            TicketRepository::new(workspace, course, ticket).is_some_and(|it| it.is_open())
        });

    first_stages(course).cloned().chain(open).collect()
}

/// Reads the project's files. A missing project has none.
fn project_files(workspace: &Workspace, stage: &Exercise) -> Result<Vec<File>, Unreadable> {
    read_project(&workspace.project_dir(stage))
}

/// Returns the directory that has the code now. A ticket's may have been put aside.
pub(crate) fn code_location(copy: WorkingCopy<'_>) -> PathBuf {
    match TicketRepository::new(copy.workspace, copy.course, copy.exercise) {
        Some(ticket) => ticket.location(),
        None => copy.workspace.project_dir(copy.exercise),
    }
}
