//! Stores mock interviews in `.backlings/mocks/`. Each has a TOML file, and design interviews also
//! have a directory for their results.

use std::collections::BTreeSet;
use std::io;
use std::path::{Path, PathBuf};

use jiff::{SignedDuration, Timestamp};
use serde::{Deserialize, Serialize};

use super::mock_timer::{Timer, last_entry_time};
use super::{DesignAttempt, Workspace};
use crate::course::{ComplexityAnswers, Course};
use crate::progress::{Progress, StateError, StateFile, Store};

/// The type of a mock interview.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum MockKind {
    /// Timed coding exercises.
    Coding,
    /// A written system design.
    Design,
}

impl MockKind {
    /// Returns the name used in files and output.
    pub fn name(self) -> &'static str {
        match self {
            Self::Coding => "coding",
            Self::Design => "design",
        }
    }
}

/// A mock interview.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Mock {
    /// The type of interview.
    pub kind: MockKind,
    /// The start time.
    pub started: Timestamp,
    /// The time limit in minutes.
    pub minutes: u32,
    /// The end time, or `None` while the interview is in progress.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ended: Option<Timestamp>,
    /// The company whose interview style it simulates.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub company: Option<String>,
    /// How its times relate to the system clock.
    #[serde(default)]
    pub(super) timer: Timer,
    /// The problems that were asked.
    #[serde(rename = "problem")]
    pub problems: Vec<Problem>,
    /// The path of its TOML file.
    #[serde(skip)]
    pub path: PathBuf,
}

/// A problem in a mock interview.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Problem {
    /// The name of the exercise or design problem.
    pub name: String,
    /// When it passed, if that was within the time limit.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub passed: Option<Timestamp>,
    /// The time spent on it, which is recorded when a coding interview ends.
    pub seconds: Option<u64>,
    /// The number of versions that were tested, which is recorded when a coding interview ends.
    pub attempts: Option<usize>,
    /// The help that the learner used before solving it.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub help: BTreeSet<Help>,
    /// The snapshot of the learner's code from before the interview, relative to the workspace.
    pub earlier_work: Option<PathBuf>,
    /// The learner's answers about its complexity, if they were asked.
    pub complexity: Option<ComplexityAnswers>,
}

impl Problem {
    /// Creates a problem that hasn't been attempted.
    pub fn new(name: &str) -> Self {
        Self {
            name: name.into(),
            ..Self::default()
        }
    }
}

/// A kind of help that is locked during a coding interview.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Help {
    /// One or more of the exercise's hints.
    Hint,
    /// The hint for a known mistake.
    KnownMistake,
    /// The exercise's chapter.
    Chapter,
    /// The reference solution.
    Solution,
}

impl Help {
    /// Returns the name used in messages.
    pub fn name(self) -> &'static str {
        match self {
            Self::Hint => "hint",
            Self::KnownMistake => "known-mistake hint",
            Self::Chapter => "chapter",
            Self::Solution => "solution",
        }
    }
}

impl Mock {
    /// Creates an interview that starts now. [`Workspace::begin_mock`] saves it.
    pub fn new(
        kind: MockKind,
        minutes: u32,
        company: Option<&str>,
        problems: Vec<Problem>,
    ) -> Self {
        Self {
            kind,
            started: Timestamp::now(),
            minutes,
            ended: None,
            company: company.map(str::to_string),
            timer: Timer::default(),
            problems,
            path: PathBuf::new(),
        }
    }

    /// Returns the directory next to the TOML file. It holds the results of a design interview and,
    /// if an earlier release started the interview, the written answers.
    pub fn folder(&self) -> PathBuf {
        self.path.with_extension("")
    }

    /// Reads the record again, or returns a copy of `self` if its file has become unreadable.
    pub fn reloaded(&self) -> Self {
        read(&self.path).unwrap_or_else(|| self.clone())
    }

    /// Returns the stem of its file name, which starts with a timestamp. A number is appended if
    /// the name is taken.
    fn file_stem(&self) -> String {
        let time = self.started.strftime("%Y%m%dT%H%M%SZ");
        match (self.kind, self.problems.first()) {
            (MockKind::Design, Some(problem)) => format!("{time}-design-{}", problem.name),
            (kind, _) => format!("{time}-{}", kind.name()),
        }
    }

    /// Returns the path of the original if this record is a conflict copy. The original may be
    /// missing.
    pub(super) fn original(&self) -> Option<PathBuf> {
        let (own, stem) = (self.path.file_stem()?.to_str()?, self.file_stem());
        let rest = own.strip_prefix(&stem)?;
        let first_part = rest.strip_prefix('-').unwrap_or_default();
        let first_part = first_part.split(|c: char| !c.is_alphanumeric()).next()?;
        let stem = match first_part.parse::<u8>() {
            Ok(number) => format!("{stem}-{number}"),
            Err(_) => stem,
        };
        (own != stem).then(|| self.path.with_file_name(format!("{stem}.toml")))
    }

    fn sort_time(&self) -> Timestamp {
        self.timer.sort_time.unwrap_or(self.started)
    }
}

impl Workspace {
    pub(super) fn mocks_dir(&self) -> PathBuf {
        self.state().join("mocks")
    }

    pub(super) fn mock_paths(&self) -> io::Result<Vec<PathBuf>> {
        let entries = match std::fs::read_dir(self.mocks_dir()) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(Vec::new()),
            entries => entries?,
        };
        let mut paths: Vec<PathBuf> = Vec::new();
        for entry in entries {
            paths.push(entry?.path());
        }
        paths.retain(|path| path.extension().is_some_and(|kind| kind == "toml"));
        Ok(paths)
    }

    /// Counts the stored mock interviews without reading them.
    pub fn mock_count(&self) -> usize {
        self.mock_paths().map_or(0, |paths| paths.len())
    }

    /// Returns all readable mock interviews, oldest first. Renamed exercises appear under their
    /// current names. [`Self::repair_state`] reports corrupted records and conflict copies, which
    /// are left out here.
    ///
    /// # Errors
    /// Fails if the directory is unreadable.
    pub fn mocks(&self, course: &Course) -> io::Result<Vec<Mock>> {
        let mut mocks = self.records()?;
        mocks
            .iter_mut()
            .for_each(|mock| rename_problems(mock, course));
        Ok(mocks)
    }

    fn records(&self) -> io::Result<Vec<Mock>> {
        let paths = self.mock_paths()?;
        let mut mocks: Vec<Mock> = paths.iter().filter_map(|path| read(path)).collect();
        mocks.retain(|mock| mock.original().is_none());
        mocks.sort_by_key(Mock::sort_time);
        Ok(mocks)
    }

    /// Returns the most recent interview that hasn't ended.
    ///
    /// # Errors
    /// Fails if the directory is unreadable.
    pub fn running_mock(&self, course: &Course) -> io::Result<Option<Mock>> {
        let mocks = self.mocks(course)?;
        Ok(mocks.into_iter().rev().find(|mock| mock.ended.is_none()))
    }

    /// Returns the coding interview that is in progress and has time left. An unreadable record
    /// counts as no interview, so that it can't break other commands.
    pub fn live_coding_mock(&self, course: &Course) -> Option<Mock> {
        let mock = self.running_mock(course).ok()??;
        let exists = |problem: &Problem| course.exercise(&problem.name).is_some();
        let is_live = mock.kind == MockKind::Coding && !mock.left().is_negative();
        (is_live && mock.problems.iter().any(exists)).then_some(mock)
    }

    /// Returns the problems that the learner failed in a coding interview and hasn't solved or
    /// skipped since, oldest first. A problem that they solved earlier is in review instead.
    pub fn failed_mock_problems(&self, course: &Course, progress: &Progress) -> Vec<String> {
        let mut mocks = self.mocks(course).unwrap_or_default();
        mocks.retain(|mock| mock.kind == MockKind::Coding && mock.ended.is_some());
        let problems = mocks.into_iter().flat_map(|mock| mock.problems);
        let mut seen = BTreeSet::new();
        problems
            .filter(|problem| problem.passed.is_none())
            .map(|problem| problem.name)
            .filter(|name| !progress.is_done(name) && !progress.is_skipped(name))
            .filter(|name| course.exercise(name).is_some() && seen.insert(name.clone()))
            .collect()
    }

    /// Reads an interview again to pick up changes from other processes. Returns a copy of `mock`
    /// if its file has become unreadable.
    pub fn reload_mock(&self, course: &Course, mock: &Mock) -> Mock {
        let mut mock = mock.reloaded();
        rename_problems(&mut mock, course);
        mock
    }

    /// Changes one problem in the latest stored version of an interview.
    ///
    /// # Errors
    /// Fails if the file can't be written.
    pub fn update_problem(
        &self,
        course: &Course,
        mock: &Mock,
        name: &str,
        change: impl FnOnce(&mut Problem),
    ) -> Result<(), StateError> {
        let updated = self.update_mock(course, mock, |mock| {
            if let Some(problem) = mock.problems.iter_mut().find(|one| one.name == name) {
                change(problem);
            }
            Ok(())
        });
        updated.map(drop)
    }

    /// Changes the latest stored version of an interview while holding the lock, and returns the
    /// result. `change` must not write any other state.
    ///
    /// # Errors
    /// Fails if `change` fails, or the file is corrupted or can't be written. The file is then left
    /// as it is.
    pub fn update_mock(
        &self,
        course: &Course,
        mock: &Mock,
        change: impl FnOnce(&mut Mock) -> Result<(), StateError>,
    ) -> Result<Mock, StateError> {
        self.update_record(mock, |mock| {
            rename_problems(mock, course);
            change(mock)
        })
    }

    pub(super) fn update_record(
        &self,
        mock: &Mock,
        change: impl FnOnce(&mut Mock) -> Result<(), StateError>,
    ) -> Result<Mock, StateError> {
        let (lock, file) = (self.state_dir().lock()?, StateFile::at(&mock.path));
        let mut latest = file.read()?.unwrap_or_else(|| mock.clone());
        latest.path.clone_from(&mock.path);
        change(&mut latest)?;
        file.write(&lock, &latest)?;
        Ok(latest)
    }

    /// Saves a new mock interview, along with the details of a design interview.
    ///
    /// # Errors
    /// Fails if another interview is in progress or a file can't be written.
    pub fn begin_mock(
        &self,
        store: &Store,
        mut mock: Mock,
        attempt: Option<&DesignAttempt>,
    ) -> Result<Mock, MockError> {
        let (lock, dir) = (self.state_dir().lock()?, self.mocks_dir());
        let earlier = std::fs::create_dir_all(&dir).and_then(|()| self.records());
        let earlier = earlier.map_err(|source| MockError::Folder {
            path: dir.clone(),
            source,
        })?;
        if earlier.iter().any(|other| other.ended.is_none()) {
            return Err(MockError::InProgress);
        }
        mock.timer.after = last_entry_time(store)?;
        let latest = earlier.last().map(Mock::sort_time);
        let latest = latest.filter(|latest| *latest >= mock.started);
        mock.timer.sort_time =
            latest.and_then(|latest| latest.checked_add(SignedDuration::from_nanos(1)).ok());
        let name = mock.file_stem();
        let free = |name: &String| !dir.join(format!("{name}.toml")).exists();
        let names = std::iter::once(name.clone()).chain((2..).map(|n| format!("{name}-{n}")));
        let name = names.into_iter().find(free).unwrap_or(name);
        mock.path = dir.join(format!("{name}.toml"));
        // The record goes last, so that a crash can't leave an interview without its details.
        if let Some(attempt) = attempt {
            mock.attempt_file().write(&lock, attempt)?;
        }
        StateFile::at(&mock.path).write(&lock, &mock)?;
        Ok(mock)
    }
}

/// Why a mock interview couldn't be saved.
#[derive(Debug, thiserror::Error)]
pub enum MockError {
    /// The directory couldn't be created.
    #[error("cannot create {}: {source}; check the path and its permissions", path.display())]
    Folder {
        /// The directory.
        path: PathBuf,
        source: io::Error,
    },
    /// Another process started an interview first.
    #[error("another mock interview was just started; run `backlings mock end` to end it")]
    InProgress,
    /// The file couldn't be written.
    #[error(transparent)]
    State(#[from] StateError),
}

/// Reads a mock interview, unless its file is missing or corrupted.
pub(super) fn read(path: &Path) -> Option<Mock> {
    let mut mock: Mock = StateFile::at(path).read().ok()??;
    mock.path = path.to_path_buf();
    Some(mock)
}

/// Replaces former exercise names with the current ones.
fn rename_problems(mock: &mut Mock, course: &Course) {
    if mock.kind == MockKind::Coding {
        for problem in &mut mock.problems {
            if let Some(exercise) = course.exercise(&problem.name) {
                problem.name.clone_from(&exercise.name);
            }
        }
    }
}
