//! Replaces the code of a learner's project, and remembers what each stage started from.
//!
//! A stage begins when the previous one first passes, or when the learner takes the reference's
//! code. A copy of the project at that moment is kept in `.backlings/starts/STAGE`.

use std::path::{Path, PathBuf};
use std::{fs, io};

use backlings_base::fs_util::write;
use backlings_course::project::config::ProjectConfig;
use backlings_course::{Course, CourseError, Exercise, File};
use backlings_judge::{Sources, Unreadable, read_project};
use backlings_progress::{Progress, StateError, Store};

use super::Workspace;
use super::formatting::is_equivalent;
use super::overwrite::{Overwrite, Saved};
use super::reset::ResetError;

impl Workspace {
    /// Returns the starters of the projects that the workspace doesn't have, with names relative to
    /// its root.
    pub(super) fn missing_starters(&self, course: &Course) -> Result<Vec<File>, CourseError> {
        let mut files = Vec::new();
        for project in course.projects() {
            let Some(first) = course.stages(&project.name).into_iter().next() else {
                continue;
            };
            let dir = first.code_dir();
            if self.root.join(&dir).symlink_metadata().is_err() {
                let starter = course.starter(first, project.default_language())?;
                files.extend(starter.into_iter().map(|file| File {
                    name: format!("{dir}/{}", file.name),
                    ..file
                }));
            }
        }
        Ok(files)
    }

    /// Returns the language that the learner's `backlings.toml` names, if it can be read.
    pub fn project_language(&self, stage: &Exercise) -> Option<String> {
        let config = ProjectConfig::among(&self.project_files(stage).ok()?).ok()?;
        Some(config.language).filter(|language| !language.is_empty())
    }

    /// Returns the language of the reference to show for a stage: the learner's own if there is
    /// such a reference, and otherwise the project's default.
    pub fn reference_language(&self, course: &Course, stage: &Exercise) -> String {
        let project = course.project_of(stage);
        let is_known = |name: &String| project.is_some_and(|it| it.languages.contains(name));
        let own = self.project_language(stage).filter(is_known);
        own.filter(|language| course.has_reference(stage, language))
            .or_else(|| project.map(|it| it.default_language().into()))
            .unwrap_or_default()
    }

    /// Returns the file to open in the editor, relative to the workspace root. For a stage, that is
    /// the project's `main` file, or the statement if there is none.
    pub fn file_to_open(&self, exercise: &Exercise) -> String {
        let files = exercise.is_stage().then(|| self.project_files(exercise));
        let files = files.and_then(Result::ok).unwrap_or_default();
        let is_main = |file: &&File| Path::new(&file.name).file_stem() == Some("main".as_ref());
        match files.iter().find(is_main) {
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
        course: &Course,
        stage: &Exercise,
        language: &str,
        store: &mut Store,
    ) -> Result<Saved, ResetError> {
        let files = course.reference_after(stage, language)?;
        let saved = self.replace_project(course, stage, &files, "reference", store)?;
        if let Some(next) = course.next_stage(stage) {
            self.begin_stage(next, &files)?;
        }
        Ok(saved)
    }

    /// Returns [`backlings_study::joining_note`], unless the learner already has the code to begin from.
    pub fn joining_note(
        &self,
        course: &Course,
        progress: &Progress,
        stage: &Exercise,
    ) -> Option<String> {
        let note = backlings_study::joining_note(course, progress, stage);
        note.filter(|_| !self.starts_dir().join(&stage.name).exists())
    }

    /// Resets a stage like [`Self::reset`], but to the starter or reference in `language`.
    ///
    /// # Errors
    /// See [`Self::take_reference`].
    pub fn reset_to_language(
        &self,
        course: &Course,
        stage: &Exercise,
        language: &str,
        store: &mut Store,
    ) -> Result<Saved, ResetError> {
        self.begin_stage(stage, &course.reference_before(stage, language)?)?;
        self.reset(course, stage, store)
    }

    /// Replaces the project with the starter in `language`, unless the learner has edited it.
    /// Returns whether it was replaced.
    pub(super) fn switch_starter(
        &self,
        course: &Course,
        first: &Exercise,
        language: &str,
        store: &mut Store,
    ) -> Result<bool, ResetError> {
        // A project that can't be read may well hold the learner's work.
        let Ok(current) = self.project_files(first) else {
            return Ok(false);
        };
        let is_starter = |language: &String| {
            let starter = course.starter(first, language);
            starter.is_ok_and(|starter| is_same_code(&starter, &current))
        };
        let languages = course.project_of(first).into_iter();
        if !current.is_empty() && !languages.flat_map(|it| &it.languages).any(is_starter) {
            return Ok(false);
        }
        let starter = course.starter(first, language)?;
        self.begin_stage(first, &starter)?;
        self.replace_project(course, first, &starter, "reset", store)?;
        Ok(true)
    }

    /// Records `files` as the code that a stage begins from.
    pub(super) fn begin_stage(&self, stage: &Exercise, files: &[File]) -> Result<(), StateError> {
        let (starts, dir) = (self.starts_dir(), self.starts_dir().join(&stage.name));
        let replace = || -> io::Result<()> {
            fs::create_dir_all(&starts)?;
            let new = tempfile::TempDir::with_prefix_in(".tmp-", &starts)?;
            for file in files {
                write(&new.path().join("new").join(&file.name), &file.bytes)?;
            }
            // The old copy is also in a snapshot or in the course, so it can be discarded.
            let _ = fs::rename(&dir, new.path().join("old"));
            fs::rename(new.path().join("new"), &dir)
        };
        replace().map_err(|source| StateError::Io {
            action: "write",
            path: dir.clone(),
            source,
        })
    }

    /// Returns the code that a stage began from. For a stage that hasn't begun, that is the start
    /// of the latest one that has, or else the starter.
    pub(super) fn stage_start(
        &self,
        course: &Course,
        stage: &Exercise,
    ) -> Result<Vec<File>, ResetError> {
        let earlier = course.earlier_stages(stage).into_iter().rev();
        for stage in [stage].into_iter().chain(earlier) {
            let files = read_project(&self.starts_dir().join(&stage.name))?;
            if !files.is_empty() {
                return Ok(files);
            }
        }
        let language = course.project_of(stage).map(|it| it.default_language());
        Ok(course.starter(stage, language.unwrap_or_default())?)
    }

    /// Returns whether `sources` is what the stage began from, apart from formatting.
    pub(super) fn is_stage_untouched(
        &self,
        course: &Course,
        stage: &Exercise,
        sources: &Sources,
    ) -> bool {
        let start = self.stage_start(course, stage);
        start.is_ok_and(|start| is_same_code(&start, &sources.files))
    }

    /// Makes the project consist of `files`, after saving all of it in one snapshot. Build output
    /// and whatever else isn't part of a project stays in place.
    pub(super) fn replace_project(
        &self,
        course: &Course,
        stage: &Exercise,
        files: &[File],
        why: &str,
        store: &mut Store,
    ) -> Result<Saved, ResetError> {
        let current = self.project_files(stage)?;
        let is_starter = |language: &String| {
            let starter = course.starter(stage, language);
            starter.is_ok_and(|starter| starter == current)
        };
        let languages = course.project_of(stage).into_iter();
        let has_work = current != files && !languages.flat_map(|it| &it.languages).any(is_starter);
        let names = current.iter().map(|file| file.name.clone());
        let delete: Vec<String> = names
            .filter(|name| files.iter().all(|file| file.name != *name))
            .collect();
        let change = Overwrite {
            dir: &stage.code_dir(),
            folder: &stage.code_dir(),
            why,
            write: files,
            delete: &delete,
            also_save: if has_work { &current } else { &[] },
            is_untouched: &|name, now| {
                let is_unchanged = |file: &File| file.name == name && now.is(&file.bytes);
                !has_work && current.iter().any(is_unchanged)
            },
        };
        Ok(self.overwrite(&change, store)?)
    }

    /// Reads the project's files. A missing project has none.
    pub(super) fn project_files(&self, stage: &Exercise) -> Result<Vec<File>, Unreadable> {
        read_project(&self.root.join(stage.code_dir()))
    }

    /// Returns the directory that holds the code that each stage began from.
    pub(crate) fn starts_dir(&self) -> PathBuf {
        self.state().join("starts")
    }
}

/// Compares two sorted lists of files.
fn is_same_code(one: &[File], other: &[File]) -> bool {
    let is_same = |(one, other): (&File, &File)| {
        one.name == other.name && is_equivalent(&one.name, &one.bytes, &other.bytes)
    };
    one.len() == other.len() && one.iter().zip(other).all(is_same)
}
