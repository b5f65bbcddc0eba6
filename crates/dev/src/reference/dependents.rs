//! Rebases the diffs that build on a reference but aren't in its repository: tickets, optional
//! stages, wrong answers and the patches that a stage provides.

use std::path::{Path, PathBuf};
use std::slice;

use backlings_base::fs_util::save;
use backlings_base::supervise::git;
use backlings_course::project::patch;
use backlings_course::{Course, Exercise, File, Language, WrongAnswer};

use super::{AUTHOR, Commit, Reference, changes, commit, ticket};
use crate::rebase::{self, RebaseError, merge_files};

/// The tags in the repository of a conflict. The commits after the first belong after the second.
pub const OLD_BASE: &str = "old-base";
pub const NEW_BASE: &str = "new-base";

/// What happened to a diff, unless it still applies as it is.
pub struct Outcome<'a> {
    pub exercise: &'a Exercise,
    /// The diff's path, or the name of a ticket or a stage.
    pub name: String,
    pub result: Result<(), Failure>,
}

/// A diff that was left as it is, and what the author can do about it.
pub struct Failure {
    pub error: RebaseError,
    pub remedy: Remedy,
}

pub enum Remedy {
    /// Rebase the commits in this repository with Git, and write them to the course.
    ResolveIn(PathBuf),
    /// Restore the code that the commits applied to.
    RestoreBase,
    /// Create the wrong answer with this name again.
    RecreateAnswer(String),
    RecreatePatch,
}

/// A project's stages and tickets in one language, as they were before new diffs were written.
pub struct Dependents<'a> {
    course: &'a Course,
    course_dir: &'a Path,
    language: Language,
    exercises: Vec<Dependent<'a>>,
}

struct Dependent<'a> {
    exercise: &'a Exercise,
    /// Whether its own commits have to be rebased, because they aren't being written.
    has_own_commits: bool,
    /// The code that it built on, followed by its commits. This is empty if they didn't apply.
    old_commits: Vec<Commit>,
}

impl<'a> Dependents<'a> {
    /// Reads what builds on `written`, which is one ticket or the stages of a [`Reference`].
    pub fn read(
        course: &'a Course,
        course_dir: &'a Path,
        written: &[&'a Exercise],
        language: Language,
    ) -> Self {
        let mut dependents = Self {
            course,
            course_dir,
            language,
            exercises: Vec::new(),
        };

        for exercise in course.exercises().iter().flat_map(Exercise::versions) {
            let is_written = written.iter().any(|it| it.name == exercise.name);
            let builds_on = |it: &&Exercise| it.is_stage() && it.project() == exercise.project();
            let is_affected = is_written || written.iter().any(builds_on);
            let is_in_language = exercise.ticket().is_none_or(|it| it.language == language);

            if is_affected && is_in_language && course.has_reference(exercise, language) {
                let is_separate = exercise.is_ticket() || exercise.is_optional_stage();
                dependents.exercises.push(Dependent {
                    exercise,
                    has_own_commits: is_separate && !is_written,
                    old_commits: dependents.commits(exercise).unwrap_or_default(),
                });
            }
        }
        dependents
    }

    /// Rebases everything onto the diffs that the course has now. The repositories in which to resolve
    /// conflicts are created in `conflicts_dir`.
    pub fn rebase(&self, conflicts_dir: &Path) -> anyhow::Result<Vec<Outcome<'a>>> {
        let mut outcomes = Vec::new();
        for dependent in &self.exercises {
            // `dev check` reports the stage that doesn't apply.
            let Ok(base) = self.base(dependent.exercise) else {
                continue;
            };

            if dependent.has_own_commits {
                outcomes.extend(self.rebase_commits(dependent, &base, conflicts_dir)?);
            }
            outcomes.extend(self.rebase_patches(dependent, &base)?);
            outcomes.extend(self.rebase_wrong_answers(dependent)?);
        }
        Ok(outcomes)
    }

    /// Returns the code that an exercise's commits build on.
    fn base(&self, exercise: &Exercise) -> anyhow::Result<Vec<File>> {
        if exercise.is_ticket() {
            return Ok(self.course.ticket_base(exercise, self.language)?);
        }
        Ok(self.course.reference_before(exercise, self.language)?)
    }

    /// Returns an exercise's base and its commits, as the course has them now.
    fn commits(&self, exercise: &Exercise) -> anyhow::Result<Vec<Commit>> {
        if exercise.is_ticket() {
            return ticket::commits(self.course, exercise, self.language);
        }

        let mut commits = vec![Commit::new(OLD_BASE, self.base(exercise)?)];
        commits.extend(self.reference_before(exercise).commits_of(exercise)?);
        Ok(commits)
    }

    /// Returns the reference up to the stage before `stage`.
    fn reference_before(&self, stage: &Exercise) -> Reference<'a> {
        let mut stages = self.course.all_stages(stage.project().unwrap_or_default());
        let position = stages.iter().position(|it| it.name == stage.name);
        stages.truncate(position.unwrap_or_default());
        stages.retain(|it| !it.is_optional_stage());

        Reference {
            course: self.course,
            stages,
            language: self.language,
        }
    }

    fn rebase_commits(
        &self,
        dependent: &Dependent<'a>,
        base: &[File],
        conflicts_dir: &Path,
    ) -> anyhow::Result<Option<Outcome<'a>>> {
        let exercise = dependent.exercise;
        let outcome = |result| Some(dependent.outcome(&exercise.name, result));
        let applied = self.commits(exercise).ok();

        let commits = match rebased(&dependent.old_commits, base) {
            Ok(commits) => commits,
            Err(_) if applied.is_some() => return Ok(None),
            Err(error @ RebaseError::AlreadyBroken) => {
                let remedy = Remedy::RestoreBase;
                return Ok(outcome(Err(Failure { error, remedy })));
            }
            Err(error) => {
                let dir = unused_dir(conflicts_dir, &exercise.name, self.language);
                self.check_out_conflict(dependent, base, &dir)?;
                let remedy = Remedy::ResolveIn(dir);
                return Ok(outcome(Err(Failure { error, remedy })));
            }
        };

        // It isn't enough that the diffs apply, because a hunk may match in the wrong place.
        if applied.is_some_and(|applied| applied == commits) {
            return Ok(None);
        }

        if exercise.is_ticket() {
            ticket::save_commits(exercise, self.language, &commits, self.course_dir)?;
        } else {
            let path = Course::changes_path(exercise, self.language);
            let diff = changes(&exercise.name, base, &commits[1..])?;
            save(&self.course_dir.join(path), diff)?;
        }
        Ok(outcome(Ok(())))
    }

    /// Creates the repository that `dev reference` would, with the old base between the new one and the
    /// exercise's own commits.
    fn check_out_conflict(
        &self,
        dependent: &Dependent<'a>,
        base: &[File],
        dir: &Path,
    ) -> anyhow::Result<()> {
        if dependent.exercise.is_ticket() {
            ticket::create(dir, &[Commit::new(ticket::BASE, base.to_vec())])?;
        } else {
            self.reference_before(dependent.exercise).check_out(dir)?;
        }
        git::run(dir, &["tag", "--no-sign", NEW_BASE])?;

        commit(dir, AUTHOR, OLD_BASE, &dependent.old_commits[0].files)?;
        git::run(dir, &["tag", "--no-sign", OLD_BASE])?;

        for own in &dependent.old_commits[1..] {
            commit(dir, &own.author, &own.message, &own.files)?;
        }
        Ok(())
    }

    /// Rebases the provided patches that applied to the code that the stage began from.
    fn rebase_patches(
        &self,
        dependent: &Dependent<'a>,
        base: &[File],
    ) -> anyhow::Result<Vec<Outcome<'a>>> {
        let exercise = dependent.exercise;
        let Some(old_base) = dependent.old_commits.first() else {
            return Ok(Vec::new());
        };

        let mut outcomes = Vec::new();
        for name in exercise.given.iter().filter(|it| it.ends_with(".diff")) {
            let path = format!("{}/{name}", exercise.dir());
            let diff = self.course.bundle().text(&path)?;
            let mut patched = old_base.files.clone();
            let applied_before = patch::apply(&diff, &mut patched).is_ok();
            if !applied_before || patch::apply(&diff, &mut base.to_vec()).is_ok() {
                continue;
            }

            let merged = merge_files(&old_base.files, &patched, base);
            let new_diff = merged.map(|files| patch::diff(base, &files));
            outcomes.push(self.save(dependent, &path, new_diff, Remedy::RecreatePatch)?);
        }
        Ok(outcomes)
    }

    fn rebase_wrong_answers(&self, dependent: &Dependent<'a>) -> anyhow::Result<Vec<Outcome<'a>>> {
        let exercise = dependent.exercise;
        // A ticket that has a conflict gets here again when its commits are written.
        let Ok(solution) = self.course.reference_after(exercise, self.language) else {
            return Ok(Vec::new());
        };
        let project = self.course.project_of(exercise);
        let default_language = project.map(|project| project.language_of(exercise));

        let mut outcomes = Vec::new();
        for (name, answer) in self.course.wrong_answers(exercise)? {
            let language = WrongAnswer::language(&name).or(default_language);
            // `dev check` reports a malformed diff.
            let Ok(answer) = answer else { continue };
            if language != Some(self.language) || answer.apply(&solution).is_ok() {
                continue;
            }

            let new_diff = match dependent.old_commits.last() {
                Some(old) if answer.apply(&old.files).is_ok() => {
                    rebase::rebase(&answer, slice::from_ref(&old.files), &solution)
                }
                _ => Err(RebaseError::AlreadyBroken),
            };
            let path = format!("{}/wrong/{name}.diff", exercise.solution_dir());
            outcomes.push(self.save(dependent, &path, new_diff, Remedy::RecreateAnswer(name))?);
        }
        Ok(outcomes)
    }

    /// Writes the diff at `path`, if it could be rebased.
    fn save(
        &self,
        dependent: &Dependent<'a>,
        path: &str,
        diff: Result<String, RebaseError>,
        remedy: Remedy,
    ) -> anyhow::Result<Outcome<'a>> {
        if let Ok(diff) = &diff {
            save(&self.course_dir.join(path), diff)?;
        }
        let result = diff.map(drop).map_err(|error| Failure { error, remedy });
        Ok(dependent.outcome(path, result))
    }
}

impl<'a> Dependent<'a> {
    fn outcome(&self, name: &str, result: Result<(), Failure>) -> Outcome<'a> {
        Outcome {
            exercise: self.exercise,
            name: name.into(),
            result,
        }
    }
}

/// Replaces the files of the first commit with `base`, and makes the others' changes on top of it.
fn rebased(commits: &[Commit], base: &[File]) -> Result<Vec<Commit>, RebaseError> {
    let mut rebased = commits.to_vec();
    let first = rebased.first_mut().ok_or(RebaseError::AlreadyBroken)?;
    first.files = base.to_vec();

    for index in 1..commits.len() {
        let old_parent = &commits[index - 1].files;
        let new_parent = &rebased[index - 1].files;
        let files = merge_files(old_parent, &commits[index].files, new_parent)?;

        let has_become_empty = files == *new_parent && commits[index].files != *old_parent;
        if has_become_empty {
            return Err(RebaseError::NoChange);
        }
        rebased[index].files = files;
    }
    Ok(rebased)
}

/// Returns a new directory's path, because an earlier one may hold the author's work.
fn unused_dir(parent: &Path, exercise: &str, language: Language) -> PathBuf {
    let name = format!("{exercise}-{}", language.name());
    let mut dir = parent.join(&name);
    let mut number = 1;
    while dir.exists() {
        number += 1;
        dir = parent.join(format!("{name}-{number}"));
    }
    dir
}
