//! Projects. A project is one codebase that the learner owns, and its stages are exercises that
//! test it from outside.
//!
//! A course stores a project's code as diffs: one that creates the starter, and one for each stage.
//!
//! A *side stage* builds on the numbered stage before it, but nothing builds on it. Its diff only
//! adds files, which the later references include.

pub mod config;
pub mod export;
pub mod history;
pub mod patch;
pub mod serving;
pub mod ticket;

use std::collections::BTreeMap;

use serde::Deserialize;

use super::{Course, CourseError, Exercise, File, LabServer};

/// The workspace directory that holds the learner's projects.
pub const PROJECTS: &str = "projects";
/// The workspace directory that holds the tickets' working copies.
pub const TICKETS: &str = "tickets";
/// The name of the provided file that holds a stage's problem statement.
pub const STATEMENT: &str = "README.md";

/// A `[[project]]` in `info.toml`.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Project {
    /// The identifier, which is also the name of the project's directory.
    pub name: String,
    /// The languages that have a starter. The first is the default, and has a reference for every
    /// stage.
    pub languages: Vec<String>,
    /// The framework that a language's reference uses, for learners whose project doesn't.
    #[serde(default)]
    pub frameworks: BTreeMap<String, String>,
    /// The environment variables that the service gets from the tests and from `serve`.
    #[serde(default)]
    pub env: BTreeMap<String, String>,
    /// The other variables that the stages define, which the tests don't take from the learner's
    /// shell. A name that ends in `*` is a prefix.
    #[serde(default)]
    pub variables: Vec<String>,
    pub web_client: Option<serving::WebClient>,
    pub monitoring: Option<serving::Monitoring>,
}

impl Project {
    /// Returns whether the environment variable `name` configures the project's service.
    pub fn defines(&self, name: &str) -> bool {
        let matches = |pattern: &String| match pattern.strip_suffix('*') {
            Some(prefix) => name.starts_with(prefix),
            None => name == pattern,
        };
        self.env.contains_key(name) || self.variables.iter().any(matches)
    }

    /// Returns the language of a new workspace's starter.
    pub fn default_language(&self) -> &str {
        &self.languages[0]
    }

    /// Returns the language of an exercise's stub and solution.
    pub fn language_of(&self, exercise: &Exercise) -> &str {
        exercise
            .ticket_language()
            .unwrap_or(self.default_language())
    }
}

impl Exercise {
    /// Returns whether the exercise is a stage of a project, or a ticket, which is judged like one.
    pub fn is_stage(&self) -> bool {
        self.project.is_some()
    }

    /// Returns whether the exercise is a stage of the learner's own project.
    pub fn is_own_stage(&self) -> bool {
        self.is_stage() && !self.is_ticket()
    }

    /// Returns the directory that holds the learner's code, relative to the workspace root.
    pub fn code_dir(&self) -> String {
        match (&self.project, self.ticket_language()) {
            (Some(project), Some(language)) => format!("{TICKETS}/{project}-{language}"),
            (Some(project), None) => format!("{PROJECTS}/{project}"),
            (None, _) => self.dir(),
        }
    }

    /// Returns what the learner edits: the main file or, for a stage, the project's directory.
    pub fn edit_path(&self) -> String {
        if self.is_stage() {
            self.code_dir()
        } else {
            self.main_path()
        }
    }
}

/// Adds the servers of each numbered stage to all later stages of its project, and to its tickets.
pub(super) fn inherit_servers(exercises: &mut [Exercise]) {
    let mut by_project: BTreeMap<String, Vec<LabServer>> = BTreeMap::new();
    let mut by_stage: BTreeMap<String, Vec<LabServer>> = BTreeMap::new();
    for exercise in exercises {
        if let Some(ticket) = &exercise.ticket {
            let servers = by_stage.get(&ticket.after).map_or(&[][..], Vec::as_slice);
            exercise.servers = LabServer::union(servers, &exercise.servers);
        } else if let Some(project) = &exercise.project {
            let servers = by_project.entry(project.clone()).or_default();
            exercise.servers = LabServer::union(servers, &exercise.servers);
            by_stage.insert(exercise.name.clone(), exercise.servers.clone());
            if !exercise.side {
                servers.clone_from(&exercise.servers);
            }
        }
    }
}

impl Course {
    /// Returns all projects.
    pub fn projects(&self) -> &[Project] {
        &self.manifest.projects
    }

    /// Returns the project that an exercise is a stage of.
    pub fn project_of(&self, exercise: &Exercise) -> Option<&Project> {
        let name = exercise.project.as_ref()?;
        self.projects().iter().find(|it| it.name == *name)
    }

    /// Returns a project's stages in order, including the side stages.
    pub fn all_stages(&self, project: &str) -> Vec<&Exercise> {
        let all = self.exercises().iter();
        all.filter(|it| it.project.as_deref() == Some(project) && !it.is_ticket())
            .collect()
    }

    /// Returns a project's numbered stages in order.
    pub fn stages(&self, project: &str) -> Vec<&Exercise> {
        let mut stages = self.all_stages(project);
        stages.retain(|it| !it.side);
        stages
    }

    /// Returns the numbered stages that come before `exercise` in its project. A ticket has none,
    /// because it doesn't build on the learner's code.
    pub fn earlier_stages(&self, exercise: &Exercise) -> Vec<&Exercise> {
        let mut stages = self.all_stages_before(exercise);
        stages.retain(|it| !it.side);
        stages
    }

    fn all_stages_before(&self, exercise: &Exercise) -> Vec<&Exercise> {
        let stages = exercise
            .project
            .iter()
            .flat_map(|name| self.all_stages(name));
        stages
            .take_while(|it| it.name != exercise.name && !exercise.is_ticket())
            .collect()
    }

    /// Returns the stages whose tests follow those of `exercise` as regression tests.
    pub fn regression_stages(&self, exercise: &Exercise) -> Vec<&Exercise> {
        if !exercise.is_ticket() {
            return self.earlier_stages(exercise);
        }
        let mut stages = self.base_stages(exercise).unwrap_or_default();
        stages.retain(|it| !it.side);
        stages
    }

    /// Returns the stage that `exercise` builds on.
    pub fn previous_stage(&self, exercise: &Exercise) -> Option<&Exercise> {
        self.earlier_stages(exercise).pop()
    }

    /// Returns the numbered stage that builds on `exercise`.
    pub fn next_stage(&self, exercise: &Exercise) -> Option<&Exercise> {
        let stages = self.stages(exercise.project.as_ref()?).into_iter();
        stages.skip_while(|it| it.name != exercise.name).nth(1)
    }

    /// Returns the stages that build directly on `stage`: its side stages and the next stage.
    pub fn following_stages(&self, stage: &Exercise) -> Vec<&Exercise> {
        let stages = stage.project.iter().flat_map(|name| self.all_stages(name));
        let follows = |it: &&Exercise| {
            self.previous_stage(it)
                .is_some_and(|it| it.name == stage.name)
        };
        stages.filter(follows).collect()
    }

    /// Returns a stage's problem statement as Markdown.
    pub fn statement(&self, stage: &Exercise) -> Result<String, CourseError> {
        let text = self.bundle.text(&stage.main_path())?;
        Ok(super::escape_controls(&text).into_owned())
    }

    /// Returns the path of the diff that creates the starter. It belongs to the first stage.
    pub fn starter_path(&self, stage: &Exercise, language: &str) -> String {
        let first = self.regression_stages(stage).first().copied();
        format!("{}/starter/{language}.diff", first.unwrap_or(stage).dir())
    }

    /// Returns the path of the diff with the reference's changes for a stage.
    pub fn changes_path(stage: &Exercise, language: &str) -> String {
        if stage.is_ticket() {
            return format!("{}/{language}/{}", stage.solution_root(), ticket::FIX);
        }
        format!("{}/{language}.diff", stage.solution_dir())
    }

    /// Returns whether there is a reference for a stage in this language.
    pub fn has_reference(&self, stage: &Exercise, language: &str) -> bool {
        self.bundle.contains(&Self::changes_path(stage, language))
    }

    /// Returns the reference's changes for a stage, as a diff.
    pub fn changes(&self, stage: &Exercise, language: &str) -> Result<String, CourseError> {
        let diff = self.bundle.text(&Self::changes_path(stage, language))?;
        Ok(diff.into_owned())
    }

    /// Returns the reference's files as they are when a stage begins.
    pub fn reference_before(
        &self,
        stage: &Exercise,
        language: &str,
    ) -> Result<Vec<File>, CourseError> {
        if stage.is_ticket() {
            return self.ticket_code(stage, language);
        }
        let mut files = Vec::new();
        self.apply(&self.starter_path(stage, language), &mut files)?;
        for earlier in self.all_stages_before(stage) {
            if !earlier.side || self.has_reference(earlier, language) {
                self.apply(&Self::changes_path(earlier, language), &mut files)?;
            }
        }
        Ok(files)
    }

    /// Returns the reference's files as they are when a stage is done.
    pub fn reference_after(
        &self,
        stage: &Exercise,
        language: &str,
    ) -> Result<Vec<File>, CourseError> {
        let mut files = self.reference_before(stage, language)?;
        self.apply(&Self::changes_path(stage, language), &mut files)?;
        Ok(files)
    }

    /// Returns the files that the reference adds in a side stage.
    ///
    /// # Errors
    /// Fails if the diff also changes or deletes a file.
    pub fn added_files(&self, stage: &Exercise, language: &str) -> Result<Vec<File>, CourseError> {
        let (path, mut files) = (Self::changes_path(stage, language), Vec::new());
        let what = "the reference of a side stage may only add files";
        patch::apply(&self.bundle.text(&path)?, &mut files)
            .map_err(|_| self.bundle.wrong(&path, what.to_string()))?;
        Ok(files)
    }

    /// Returns the starter of the project that `stage` belongs to.
    pub fn starter(&self, stage: &Exercise, language: &str) -> Result<Vec<File>, CourseError> {
        let mut files = Vec::new();
        self.apply(&self.starter_path(stage, language), &mut files)?;
        Ok(files)
    }

    /// Returns the starters of the course's earlier releases, which workspaces may still have.
    pub fn former_starters(&self, stage: &Exercise) -> Result<Vec<Vec<File>>, CourseError> {
        let read = |path: &String| {
            let mut files = Vec::new();
            self.apply(path, &mut files).map(|()| files)
        };
        self.former_starter_paths(stage)?.iter().map(read).collect()
    }

    /// Returns the paths of the diffs that create the [former starters](Self::former_starters).
    pub fn former_starter_paths(&self, stage: &Exercise) -> Result<Vec<String>, CourseError> {
        let first = self.earlier_stages(stage).first().copied().unwrap_or(stage);
        self.bundle.list(&format!("{}/starter/former", first.dir()))
    }

    fn apply(&self, path: &str, files: &mut Vec<File>) -> Result<(), CourseError> {
        patch::apply(&self.bundle.text(path)?, files)
            .map_err(|error| self.bundle.wrong(path, error.to_string()))
    }
}
