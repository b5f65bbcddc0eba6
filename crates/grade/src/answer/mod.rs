//! Finds a student's answer to each exercise in a submission.
//!
//! A submission may be a whole workspace, an exercise directory, a cargo project or a single file,
//! nested at any depth. Names are matched case-insensitively.

mod choice;
mod names;
mod snapshot;
mod target;
mod text;

use std::collections::{HashMap, HashSet};

use backlings_base::supervise::Supervisor;
use backlings_course::{Course, CourseError, Exercise, Language, Runner};
use backlings_judge::Sources;
use backlings_workspace::{GO_KIT, PYTHON_KIT, STATE};

use self::choice::Attempt;
use self::names::{canonical, directories, extension, is_topic, is_under_topic, names, split};
use self::target::Target;
pub(crate) use self::target::equivalents;
use self::text::normalize;
use super::Submission;
use super::extract::{self, Contents, Need, PROGRESS, Part};
use super::verdict::GradeVerdict;

/// The code to grade for one exercise.
pub struct Answer {
    /// The path of the main file in the submission.
    pub path: String,
    pub(super) version: Language,
    pub(super) sources: Sources,
}

/// The result of looking for one answer.
pub struct Finding {
    /// The answer, or the verdict and reason if there is nothing to judge.
    pub answer: Result<Answer, (GradeVerdict, String)>,
    /// How the answer was chosen, if that isn't obvious.
    pub notes: Vec<String>,
    pub flag: ReviewFlag,
}

/// When the teacher should check a finding.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum ReviewFlag {
    Never,
    /// A pass proves that the right file was chosen.
    UnlessPassed,
    Always,
}

impl Finding {
    fn new(answer: Result<Answer, (GradeVerdict, String)>) -> Self {
        Self {
            answer,
            notes: Vec::new(),
            flag: ReviewFlag::Never,
        }
    }

    fn unreadable(reason: String) -> Self {
        Self {
            flag: ReviewFlag::Always,
            ..Self::new(Err((GradeVerdict::Unreadable, reason)))
        }
    }

    fn note(&mut self, flag: ReviewFlag, note: String) {
        self.flag = self.flag.max(flag);
        self.notes.push(note);
    }

    fn is_missing(&self) -> bool {
        matches!(self.answer, Err((GradeVerdict::Missing, _)))
    }
}

/// Finds the answers to the assigned exercises.
pub struct Finder<'a> {
    targets: Vec<Target<'a>>,
    /// Every exercise in the course, keyed by its current and former names.
    exercises: HashMap<&'a str, &'a Exercise>,
    /// Indexes into `targets`, keyed by exercise name and by the canonical name of the main file.
    by_name: HashMap<&'a str, usize>,
    by_main: HashMap<String, Vec<usize>>,
    /// The extensions of the files that students edit.
    extensions: HashSet<String>,
    /// The normalized contents of the files that the course provides.
    provided: HashSet<Vec<u8>>,
    /// The directories of the projects and tickets in a workspace, between slashes.
    projects: HashSet<String>,
    supervisor: &'a Supervisor,
    sandboxed: bool,
}

impl<'a> Finder<'a> {
    /// Prepares to look for answers to `assigned`. The supervisor runs Git.
    pub fn new(
        course: &'a Course,
        assigned: &[&'a Exercise],
        supervisor: &'a Supervisor,
        sandboxed: bool,
    ) -> Result<Self, CourseError> {
        let all = course.exercises().iter();
        let mut finder = Self {
            targets: Vec::new(),
            exercises: all
                .flat_map(|it| names(it).map(move |name| (name, it)))
                .collect(),
            by_name: HashMap::new(),
            by_main: HashMap::new(),
            extensions: HashSet::from(["txt".into()]),
            provided: provided_files(course),
            projects: (course.exercises().iter().flat_map(Exercise::versions))
                .filter(|it| it.edits_project())
                .map(|it| format!("/{}/", it.code_dir()))
                .collect(),
            supervisor,
            sandboxed,
        };
        for (index, &exercise) in assigned.iter().enumerate() {
            let target = Target::new(course, exercise)?;
            finder
                .by_name
                .extend(names(exercise).map(|name| (name, index)));
            for main in target.main_names() {
                finder
                    .by_main
                    .entry(canonical(&main))
                    .or_default()
                    .push(index);
            }
            let extensions = exercise
                .files
                .iter()
                .map(|file| extension(file).to_lowercase());
            finder.extensions.extend(extensions);
            finder.targets.push(target);
        }
        Ok(finder)
    }

    /// Returns one finding per assigned exercise. The latest attempt counts, unless it has no file
    /// for an exercise.
    pub fn find(&self, submission: &Submission) -> Vec<Finding> {
        let mut attempts = submission.attempts.iter().map(|parts| self.find_in(parts));
        let mut findings = attempts.next().unwrap_or_default();
        while findings.iter().any(Finding::is_missing)
            && let Some(earlier) = attempts.next()
        {
            for (finding, earlier) in findings.iter_mut().zip(earlier) {
                if finding.is_missing() && !earlier.is_missing() {
                    *finding = earlier;
                    let note = "the latest attempt has no answer, so an earlier attempt was used";
                    finding.note(ReviewFlag::Always, note.into());
                }
            }
        }
        findings
    }

    fn find_in(&self, parts: &[Part]) -> Vec<Finding> {
        let indexes = 0..self.targets.len();
        match self.read(parts) {
            Ok(contents) => {
                let attempt = Attempt::new(self, &contents);
                indexes.map(|index| attempt.find(index)).collect()
            }
            Err(error) if extract::is_environment_error(&error) => indexes
                .map(|_| Finding::new(Err((GradeVerdict::ENVIRONMENT, format!("{error:#}")))))
                .collect(),
            Err(error) => indexes
                .map(|_| Finding::unreadable(format!("{error:#}")))
                .collect(),
        }
    }

    /// Returns the indexes of the assigned exercises for which `parts` has code, edited or not.
    pub(super) fn attempted(&self, parts: &[Part]) -> Vec<usize> {
        let findings = self.find_in(parts).into_iter().enumerate();
        findings
            .filter(|(_, it)| matches!(it.answer, Ok(_) | Err((GradeVerdict::NotStarted, _))))
            .map(|(index, _)| index)
            .collect()
    }

    /// Returns whether an entry with this name belongs in a submission, rather than in a class.
    pub(super) fn is_part_of_an_answer(&self, name: &str) -> bool {
        let name = name.to_lowercase();
        let mut topics = self.targets.iter().map(|target| &target.exercise.topic_dir);
        ["exercises", "src", "cargo.toml"].contains(&name.as_str())
            || self.by_name.contains_key(name.as_str())
            || self.by_main.contains_key(&canonical(&name))
            || topics.any(|topic| *topic == name)
    }

    fn read(&self, parts: &[Part]) -> anyhow::Result<Contents> {
        let need = |path: &str| {
            let path = path.to_lowercase();
            let is_state = directories(&path).any(|dir| dir == STATE)
                && (split(&path).1 == PROGRESS
                    || directories(&path).any(|dir| self.has_snapshots_in(dir)));
            let owners = self.owners(&path);
            if owners
                .iter()
                .any(|&it| !self.targets[it].may_be_stray(&path))
            {
                Need::Required
            } else if !owners.is_empty()
                || is_state
                || self.is_in_an_equivalent(&path)
                || self.is_unclaimed_source(&path)
            {
                Need::Optional
            } else {
                Need::No
            }
        };
        extract::read(parts, &need, self.supervisor, self.sandboxed)
    }

    /// Returns the assigned exercises that a lowercase path points to, either through a directory
    /// or through the file name.
    fn owners(&self, path: &str) -> Vec<usize> {
        let (name, parent) = (split(path).1, directories(path).next().unwrap_or_default());
        // Only the course's tests count.
        if is_not_student_work(path) || name == "tests.rs" && self.by_name.contains_key(parent) {
            return Vec::new();
        }
        let mut owners: Vec<usize> = directories(path)
            .filter_map(|dir| self.by_name.get(dir).copied())
            .filter(|&index| !self.targets[index].is_in_other_language(path))
            .collect();
        let is_provided = self.exercises.get(parent).is_some_and(|exercise| {
            exercise
                .files
                .iter()
                .chain(&exercise.given)
                .any(|file| file.eq_ignore_ascii_case(name))
        });
        let named = self.by_main.get(&canonical(name)).into_iter().flatten();
        owners.extend(named.filter(|&&index| {
            !is_provided && (self.targets[index].has_unique_main() || !self.is_in_an_exercise(path))
        }));
        owners.sort_unstable();
        owners.dedup();
        owners
    }

    /// Returns whether a directory with this name holds the snapshots of an assigned version.
    fn has_snapshots_in(&self, dir: &str) -> bool {
        let name = dir.split('-').next().unwrap_or(dir);
        let target = self.by_name.get(name).map(|&index| &self.targets[index]);
        let others = target.into_iter().flat_map(|it| &it.equivalents);
        others
            .chain(target)
            .any(|it| it.exercise.version_key_for(name) == dir)
    }

    fn is_in_an_equivalent(&self, path: &str) -> bool {
        let assigned = directories(path).filter_map(|dir| self.by_name.get(dir));
        let mut versions = assigned.flat_map(|&index| &self.targets[index].equivalents);
        versions.any(|it| it.is_in_subdirectory(path)) && !is_not_student_work(path)
    }

    fn is_in_an_exercise(&self, path: &str) -> bool {
        directories(path).any(|dir| self.exercises.contains_key(dir))
            || is_under_topic(path, "exercises") && !directories(path).next().is_some_and(is_topic)
    }

    /// Returns whether a lowercase path names no exercise, but could be an answer or a part of one.
    fn is_unclaimed_source(&self, path: &str) -> bool {
        let name = split(path).1;
        let is_known = |runner: &Runner| {
            let stem = name.strip_suffix(&format!(".{}", runner.extension()));
            runner.is_tests_file(name) || self.exercises.contains_key(stem.unwrap_or(name))
        };
        self.extensions.contains(extension(name))
            && name != "cargo.toml"
            && !Runner::ALL.iter().any(is_known)
            && !is_not_student_work(path)
            && !self.is_in_an_exercise(path)
            && !self
                .projects
                .iter()
                .any(|dir| format!("/{path}").contains(dir))
    }
}

/// Returns the normalized contents of all provided files and kit sources. An exported project has
/// copies of them, and some contain the course's solution to another exercise.
fn provided_files(course: &Course) -> HashSet<Vec<u8>> {
    let mut files = HashSet::new();
    for exercise in course.exercises() {
        for name in &exercise.given {
            if let Ok(file) = course.given(exercise, name) {
                files.insert(normalize(&file.bytes));
            }
        }
    }
    let bundle = course.bundle();
    for path in bundle.list("kit").unwrap_or_default() {
        if (path.ends_with(".rs") || path.ends_with(".go"))
            && let Ok(bytes) = bundle.read(&path)
        {
            files.insert(normalize(&bytes));
        }
    }
    files
}

/// Returns whether `path` is in a workspace's state directory or a kit, or is one of the
/// reference solutions that a workspace contains for completed exercises.
fn is_not_student_work(path: &str) -> bool {
    is_under_topic(path, "solutions")
        || directories(path).any(|dir| [STATE, PYTHON_KIT, GO_KIT].contains(&dir))
}
