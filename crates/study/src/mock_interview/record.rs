//! The record of a mock interview, which is stored as a TOML file.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use backlings_base::logging::LogError;
use backlings_progress::{Progress, StateData, StateDir, StateError, StateFile};
use jiff::{SignedDuration, Timestamp};
use serde::{Deserialize, Serialize};

use super::ComplexityAnswers;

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
    pub ended: Option<Timestamp>,
    /// The company whose interview style it simulates.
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

/// What an interview's record needs in order to survive changes of the system clock.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Timer {
    /// The time of the last history entry before the interview.
    pub(super) after: Option<Timestamp>,
    /// The time to sort by, if an earlier interview has a later start time.
    pub(super) sort_time: Option<Timestamp>,
    #[serde(rename = "correction", skip_serializing_if = "Vec::is_empty")]
    pub(super) corrections: Vec<Correction>,
}

/// The time that had been used when the system clock showed `at`.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct Correction {
    pub(super) at: Timestamp,
    pub(super) used: SignedDuration,
    /// The time of the last history entry before the correction.
    pub(super) after: Option<Timestamp>,
}

/// A problem in a mock interview.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Problem {
    /// The name of the exercise or design problem.
    pub name: String,
    /// When it passed, if that was within the time limit.
    pub passed: Option<Timestamp>,
    /// The time spent on it, which is recorded when a coding interview ends.
    pub seconds: Option<u64>,
    /// The number of distinct saves that were tested, which is recorded when a coding interview ends.
    pub attempts: Option<usize>,
    /// For a practical problem that wasn't solved, the number of parts that passed in time.
    pub parts: Option<usize>,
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

    /// Returns whether it didn't pass within the time limit.
    pub fn is_unsolved(&self) -> bool {
        self.passed.is_none()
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
    /// Returns the problems for which help is locked.
    pub fn locked_problems(&self, progress: &Progress) -> Vec<&Problem> {
        let is_unsolved = |name| !progress.is_done(name) || progress.in_review(name);
        let problems = self.problems.iter();
        problems.filter(|one| is_unsolved(&one.name)).collect()
    }

    /// Creates an interview that starts now, without saving it.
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

    /// Reads a record, unless its file is missing or corrupted.
    pub fn read(path: &Path) -> Option<Self> {
        let stored = StateFile::at(path)
            .read()
            .log_error("reading a mock interview's record")?;
        let mut mock: Self = stored?;
        mock.path = path.to_path_buf();
        Some(mock)
    }

    /// Changes the latest stored copy of the record while holding the lock, and returns it.
    pub fn update(
        &self,
        state: &StateDir,
        change: impl FnOnce(&mut Self) -> Result<(), StateError>,
    ) -> Result<Self, StateError> {
        let lock = state.lock()?;
        let file = StateFile::at(&self.path);

        let mut latest = file.read()?.unwrap_or_else(|| self.clone());
        latest.path.clone_from(&self.path);
        change(&mut latest)?;
        file.write(&lock, &latest)?;
        Ok(latest)
    }

    /// Reads the record again, or returns a copy of `self` if its file has become unreadable.
    pub fn reloaded(&self) -> Self {
        Self::read(&self.path).unwrap_or_else(|| self.clone())
    }

    /// Returns the stem of its file name, which starts with a timestamp. A number is appended if
    /// the name is taken.
    pub fn file_stem(&self) -> String {
        let time = self.started.strftime("%Y%m%dT%H%M%SZ");
        match (self.kind, self.problems.first()) {
            (MockKind::Design, Some(problem)) => format!("{time}-design-{}", problem.name),
            (kind, _) => format!("{time}-{}", kind.name()),
        }
    }

    /// Returns the path of the original if this record is a conflict copy. The original may be
    /// missing.
    pub fn original(&self) -> Option<PathBuf> {
        let own = self.path.file_stem()?.to_str()?;
        let stem = self.file_stem();
        let rest = own.strip_prefix(&stem)?;
        let first_part = rest.strip_prefix('-').unwrap_or_default();
        let first_part = first_part.split(|c: char| !c.is_alphanumeric()).next()?;
        let stem = match first_part.parse::<u8>() {
            Ok(number) => format!("{stem}-{number}"),
            Err(_) => stem,
        };

        if own == stem {
            return None;
        }
        Some(self.path.with_file_name(format!("{stem}.toml")))
    }

    /// Returns the time by which interviews are ordered.
    pub fn sort_time(&self) -> Timestamp {
        self.timer.sort_time.unwrap_or(self.started)
    }
}

impl StateData for Mock {
    const IS_JSON: bool = false;

    fn merge(&mut self, mut copy: Self) {
        if self.ended.is_none() && copy.ended.is_some() {
            std::mem::swap(self, &mut copy);
        }
        for (ours, theirs) in self.problems.iter_mut().zip(copy.problems) {
            if ours.passed.is_none() && theirs.passed.is_some() {
                ours.passed = theirs.passed;
                (ours.seconds, ours.attempts) = (theirs.seconds, theirs.attempts);
            }
            ours.help.extend(theirs.help);
            ours.complexity = ours.complexity.take().or(theirs.complexity);
        }
    }
}
