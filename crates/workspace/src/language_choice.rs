//! Switches the language of the coding problems, of one exercise or of a project's starter.
//!
//! Each version of an exercise has its own files, so switching never replaces the learner's code.

use anyhow::Context as _;
use backlings_base::exit::{UsageError, bail_usage};

use backlings_course::{Course, Exercise, Language, unknown};
use backlings_study::{follow_languages, set_rust_exercises};

use super::Context;
use super::project::first_stages;

/// The languages that a learner asks for.
#[derive(Clone, Debug)]
pub struct LanguageChoice {
    /// The languages of the exercises, starting with the preferred one.
    pub accepted: Vec<Language>,
    /// The language of the coding problems.
    pub problems: Language,
    /// The language of the projects' starters.
    pub project: Language,
}

impl Default for LanguageChoice {
    fn default() -> Self {
        Self::new(vec![Language::default()], Language::default())
    }
}

impl LanguageChoice {
    /// Combines the languages of the exercises with that of the projects.
    pub fn new(accepted: Vec<Language>, project: Language) -> Self {
        let problems = Language::for_problems(&accepted).unwrap_or(project);
        Self {
            accepted,
            problems,
            project,
        }
    }

    /// Returns the languages that a course has coding problems in.
    pub fn for_problems(course: &Course) -> Vec<Language> {
        let has_exercises = |language: &Language| {
            let mut exercises = course.exercises().iter();
            *language == Language::default() || exercises.any(|it| it.has_version(*language))
        };
        Language::FOR_EXERCISES
            .into_iter()
            .filter(|it| it.has_coding_problems() && has_exercises(it))
            .collect()
    }

    /// Returns the languages that a course has coding exercises or starters in.
    pub fn all(course: &Course) -> Vec<Language> {
        let mut all = Self::for_problems(course);
        let versions = course.exercises().iter().flat_map(Exercise::versions);
        let starters = course.projects().iter().flat_map(|it| &it.languages);
        for language in starters
            .copied()
            .chain(versions.map(|it| it.runner().language()))
        {
            if !all.contains(&language) {
                all.push(language);
            }
        }
        all
    }
}

/// Finds the language that the user named among `known`, ignoring case.
pub fn find_language(name: &str, known: &[Language]) -> Result<Language, UsageError> {
    let found = Language::find(name, known);
    found.ok_or_else(|| unknown("language", name, known.iter().map(|it| it.name())))
}

impl Context {
    /// Applies the learner's languages to a workspace that has just been opened.
    pub fn open_in_languages(&mut self) -> anyhow::Result<()> {
        self.select_languages();
        if !self.workspace.tracks_old_answers() {
            // In a read-only workspace, every answer counts as old.
            let _ = self.workspace.mark_unselected_as_old(&self.course);
        }
        self.workspace.restore_kit(&self.course)?;
        self.workspace
            .add_languages(&self.course, self.store.progress())?;
        // The course may have gained a version of an exercise since the learner started another.
        let missing = self.workspace.missing_versions(&self.course);
        if !missing.is_empty() {
            let others = missing.iter().flat_map(|it| it.separate_versions().skip(1));
            self.keep(self.started(others))?;
        }
        self.decide_on_rust(self.store.progress().warm_up)
    }

    /// Applies languages that were added or removed. Work that the learner has started stays in its
    /// language, as long as they accept that.
    pub fn follow_languages(&mut self) -> anyhow::Result<()> {
        let languages = &self.store.progress().languages;
        let replaced = self.course.exercises().iter().filter(|it| {
            languages.accepts(it.language()) && languages.version_of(it) != Some(it.language())
        });
        self.keep(self.started(replaced))
    }

    /// Returns the versions that the learner has edited, unless they chose one for that exercise.
    fn started<'c>(&self, versions: impl Iterator<Item = &'c Exercise>) -> Vec<(String, Language)> {
        let languages = &self.store.progress().languages;
        versions
            .filter(|it| languages.switched(&it.name).is_none())
            .filter_map(|it| self.course.exercise(&it.name)?.in_language(it.language()))
            .filter(|it| self.workspace.is_started(&self.course, it))
            .map(|it| (it.name.clone(), it.language()))
            .collect()
    }

    /// Keeps some exercises in these versions, and then selects and installs the learner's versions.
    fn keep(&mut self, mut versions: Vec<(String, Language)>) -> anyhow::Result<()> {
        // If an exercise appears twice, the language that the learner prefers has to come last.
        let accepted = self.store.progress().languages.accepted();
        versions.sort_by_key(|(_, language)| accepted.iter().rev().position(|it| it == language));
        if !versions.is_empty() {
            self.store.update(|progress| {
                for (name, language) in &versions {
                    progress.languages.switch(name, *language);
                }
            })?;
        }
        self.select_languages();
        self.install_versions()
    }

    fn select_languages(&mut self) {
        let languages = &self.store.progress().languages;
        self.course.select_languages(|it| languages.version_of(it));
    }

    fn install_versions(&self) -> anyhow::Result<()> {
        let (workspace, course) = (&self.workspace, &self.course);
        let installed = (workspace.add_languages(course, self.store.progress()))
            .and_then(|()| workspace.install_selected_versions(course));
        installed.context("cannot install the exercises in your language")
    }

    /// Decides, once for each choice of language, whether the exercises that only exist in Rust
    /// stay on the roadmap. They do if the learner has asked for Rust or worked on any of them.
    fn decide_on_rust(&mut self, has_asked: bool) -> anyhow::Result<()> {
        if self.store.progress().languages.is_undecided_about_rust() {
            let (course, wanted) = (&self.course, has_asked || self.has_rust_work());
            // In a read-only workspace, they stay.
            let _ = (self.store).update(|progress| set_rust_exercises(course, progress, wanted));
            self.follow_languages()?;
            self.workspace.mark_unselected_as_old(&self.course)?;
        }
        Ok(())
    }

    fn has_rust_work(&self) -> bool {
        let progress = self.store.progress();
        let mut in_rust = self
            .course
            .exercises()
            .iter()
            .filter(|it| it.needs().writes_rust());
        in_rust.any(|it| progress.is_done(&it.name) || self.workspace.is_started(&self.course, it))
    }

    /// Saves the choice, and replaces the starters that the learner hasn't edited. Returns
    /// sentences about the projects. The caller rebuilds the interview plan.
    pub fn choose_languages(&mut self, choice: &LanguageChoice) -> anyhow::Result<Vec<String>> {
        self.require_no_coding_mock()?;
        let project = choice.project;
        let is_switch = choice.problems != self.store.progress().languages.problems();
        let before = self.store.progress().languages.accepted();
        self.store.update(|progress| {
            progress.languages.choose(&choice.accepted, project);
            if before.iter().any(|it| !progress.languages.accepts(*it)) {
                follow_languages(&self.course, progress);
            }
        })?;
        if is_switch {
            self.select_languages();
        }
        self.decide_on_rust(false)?;
        self.follow_languages()?;
        if before != self.store.progress().languages.accepted() {
            self.workspace.mark_unselected_as_old(&self.course)?;
        }
        let (course, workspace) = (&self.course, &self.workspace);
        let (mut switched, mut notes) = (Vec::new(), Vec::new());
        for first in first_stages(course) {
            if !course
                .project_of(first)
                .is_some_and(|it| it.languages.contains(&project))
            {
                continue;
            }
            if workspace.project_language(first) == Some(project)
                || workspace.switch_starter(course, first, project, &mut self.store)?
            {
                switched.push(first.code_dir());
            } else {
                notes.push(format!(
                    "The project in {} has your changes, so it was left as it is. To start it \
                     over, run `backlings reset {} --language {}`.",
                    first.code_dir(),
                    first.name,
                    project.name()
                ));
            }
        }
        notes.extend(match &switched[..] {
            [] => None,
            [dir] => Some(format!("The project in {dir} is in {project}.")),
            _ if notes.is_empty() => Some(format!("The projects are in {project}.")),
            _ => Some(format!("The other projects are in {project}.")),
        });
        Ok(notes)
    }

    /// Gives a Go learner from an earlier release the Go versions of what they haven't started.
    pub fn accept_go_exercises(&mut self) -> anyhow::Result<()> {
        self.require_no_coding_mock()?;
        self.store.update(|it| it.languages.accept_go_exercises())?;
        self.follow_languages()
    }

    /// Switches one exercise to its version in `language`.
    pub fn switch_exercise(
        &mut self,
        exercise: &Exercise,
        language: Language,
    ) -> anyhow::Result<()> {
        self.require_no_coding_mock()?;
        self.store
            .update(|progress| progress.languages.switch(&exercise.name, language))?;
        self.select_languages();
        self.install_versions()
    }

    /// An interview has prepared the files of one language, and the others may hold a solution.
    fn require_no_coding_mock(&self) -> anyhow::Result<()> {
        if self.mocks().live_coding().is_some() {
            bail_usage!(
                "the language can't change during a coding interview; run `backlings mock end` first"
            );
        }
        Ok(())
    }
}
