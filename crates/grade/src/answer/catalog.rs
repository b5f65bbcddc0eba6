//! Tells from a path in a submission which exercises the file may belong to.

use std::collections::{HashMap, HashSet};

use backlings_base::logging::LogError as _;
use backlings_course::{Course, CourseError, Exercise, Runner};
use backlings_workspace::STATE;
use backlings_workspace::files::LAYOUT_FILE;
use backlings_workspace::files::PYTHON_KIT;
use backlings_workspace::git::packed::{OBJECTS, PACKED};
use backlings_workspace::setup::GO_KIT;

use super::names::{canonical, directories, extension, is_topic, is_under_topic, names, split};
use super::target::Target;
use super::text::normalize;
use crate::extract::{Need, PROGRESS};

/// The assigned exercises, and the names and files of the rest of the course.
pub(super) struct Catalog<'a> {
    pub(super) targets: Vec<Target<'a>>,
    /// Every exercise in the course, keyed by its current and former names.
    pub(super) exercises: HashMap<&'a str, &'a Exercise>,
    /// Indexes into `targets`, keyed by exercise name and by the canonical name of the main file.
    by_name: HashMap<&'a str, usize>,
    pub(super) by_main: HashMap<String, Vec<usize>>,
    /// The extensions of the files that students edit.
    extensions: HashSet<String>,
    /// The normalized contents of the files that the course provides.
    pub(super) provided: HashSet<Vec<u8>>,
    /// The directories of the projects and tickets in a workspace, between slashes.
    projects: HashSet<String>,
}

impl<'a> Catalog<'a> {
    /// Indexes the course's exercises by name, and adds a target for each `assigned` one.
    pub(super) fn new(course: &'a Course, assigned: &[&'a Exercise]) -> Result<Self, CourseError> {
        let mut exercises = HashMap::new();
        for exercise in course.exercises() {
            exercises.extend(names(exercise).map(|name| (name, exercise)));
        }

        let versions = course.exercises().iter().flat_map(Exercise::versions);
        let projects = versions
            .filter(|version| version.edits_project())
            .map(|version| format!("/{}/", version.code_dir()));

        let mut catalog = Self {
            targets: Vec::new(),
            exercises,
            by_name: HashMap::new(),
            by_main: HashMap::new(),
            extensions: HashSet::from(["txt".into()]),
            provided: provided_files(course),
            projects: projects.collect(),
        };
        for &exercise in assigned {
            catalog.add(Target::new(course, exercise)?);
        }

        Ok(catalog)
    }

    fn add(&mut self, target: Target<'a>) {
        let index = self.targets.len();
        for name in names(target.exercise) {
            self.by_name.insert(name, index);
        }
        for main in target.main_names() {
            self.by_main
                .entry(canonical(&main))
                .or_default()
                .push(index);
        }
        for file in &target.exercise.files {
            self.extensions.insert(extension(file).to_lowercase());
        }

        self.targets.push(target);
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

    /// Decides whether the file at `path` should be read.
    pub(super) fn need(&self, path: &str) -> Need {
        let path = path.to_lowercase();
        let owners = self.owners(&path);
        if owners
            .iter()
            .any(|&index| !self.targets[index].may_be_stray(&path))
        {
            return Need::Required;
        }

        let may_be_useful = !owners.is_empty()
            || self.is_useful_state(&path)
            || self.is_in_an_equivalent(&path)
            || self.is_unclaimed_source(&path);
        if may_be_useful {
            Need::Optional
        } else {
            Need::No
        }
    }

    /// Returns the assigned exercises that a lowercase path points to, either through a directory
    /// or through the file name.
    pub(super) fn owners(&self, path: &str) -> Vec<usize> {
        let (_, name) = split(path);
        let parent = directories(path).next().unwrap_or_default();

        // Only the course's tests count.
        let is_tests = name == "tests.rs" && self.by_name.contains_key(parent);
        if is_tests || is_not_student_work(path) {
            return Vec::new();
        }

        let mut owners: Vec<usize> = directories(path)
            .filter_map(|dir| self.by_name.get(dir).copied())
            .filter(|&index| !self.targets[index].is_in_other_language(path))
            .collect();

        // A file that belongs in its directory's exercise isn't a misplaced answer to another one.
        if !self.has_file(parent, name)
            && let Some(indexes) = self.by_main.get(&canonical(name))
        {
            for &index in indexes {
                // A common name such as `queries.sql` only counts outside the exercises' directories.
                if self.targets[index].has_unique_main() || !self.is_in_an_exercise(path) {
                    owners.push(index);
                }
            }
        }

        owners.sort_unstable();
        owners.dedup();
        owners
    }

    /// Returns whether the course has an exercise with this name that comes with such a file.
    fn has_file(&self, exercise: &str, name: &str) -> bool {
        let Some(exercise) = self.exercises.get(exercise) else {
            return false;
        };

        let mut files = exercise.files.iter().chain(&exercise.given);
        files.any(|file| file.eq_ignore_ascii_case(name))
    }

    /// Returns whether `path` is a workspace's progress or layout, or a snapshot of an assigned exercise.
    fn is_useful_state(&self, path: &str) -> bool {
        directories(path).any(|dir| dir == STATE)
            && ([PROGRESS, LAYOUT_FILE].contains(&split(path).1)
                || directories(path).take(3).eq([OBJECTS, PACKED, STATE])
                || directories(path).any(|dir| self.has_snapshots_in(dir)))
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
            || (is_under_topic(path, "exercises")
                && !directories(path).next().is_some_and(is_topic))
    }

    /// Returns whether a lowercase path names no exercise, but could be an answer or a part of one.
    pub(super) fn is_unclaimed_source(&self, path: &str) -> bool {
        let (_, name) = split(path);
        let is_known = |runner: &Runner| {
            let stem = name.strip_suffix(&format!(".{}", runner.extension()));
            runner.is_tests_file(name) || self.exercises.contains_key(stem.unwrap_or(name))
        };

        self.extensions.contains(extension(name))
            && name != "cargo.toml"
            && !Runner::ALL.iter().any(is_known)
            && !is_not_student_work(path)
            && !self.is_in_an_exercise(path)
            && !self.is_in_a_project(path)
    }

    fn is_in_a_project(&self, path: &str) -> bool {
        let path = format!("/{path}");
        self.projects.iter().any(|dir| path.contains(dir))
    }
}

/// Returns the normalized contents of all provided files and kit sources. An exported project has
/// copies of them, and some contain the course's solution to another exercise.
fn provided_files(course: &Course) -> HashSet<Vec<u8>> {
    let mut files = HashSet::new();
    for exercise in course.exercises() {
        for name in &exercise.given {
            if let Some(file) = course
                .given(exercise, name)
                .log_error("reading a provided file")
            {
                files.insert(normalize(&file.bytes));
            }
        }
    }

    let bundle = course.bundle();
    for path in bundle.list("kit").unwrap_or_default() {
        if (path.ends_with(".rs") || path.ends_with(".go"))
            && let Some(bytes) = bundle.read(&path).log_error("reading a file of the kit")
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
