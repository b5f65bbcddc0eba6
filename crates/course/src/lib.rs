//! The course model: topics, exercises, roadmaps and the original exercise files.

pub mod advice;
mod afterword;
mod bundle;
mod calendar;
mod complexity;
mod embedded;
mod error;
mod escape;
mod exercise;
mod figure;
mod filter;
mod flashcards;
mod glossary;
mod group;
mod guide;
mod hash;
mod house_rules;
mod language;
pub mod language_tabs;
mod lookups;
mod manifest;
pub mod merge;
pub mod names;
mod placement;
mod plan_guide;
pub mod project;
pub mod questions;
mod record;
mod roadmap;
mod section;
mod skills;
pub mod standard_names;
mod term_search;
mod toml_reader;
mod topic;
mod verdict_name;

pub use afterword::Afterword;
pub use bundle::{Bundle, File};
pub use calendar::{Calendar, DaysOff, Hours};
pub use complexity::{Complexity, MAX_COMPLEXITY_LENGTH, NotationError, Resource};
pub use embedded::Embedded;
pub use error::CourseError;
pub use escape::escape_controls;
pub use exercise::container_check::{ContainerCheck, HttpCheck};
pub use exercise::expected_failures::{ExpectedFailure, ExpectedFailures};
pub use exercise::lab::LabServer;
pub use exercise::load::BrokenExercise;
pub use exercise::real_check::{RealCheck, TerraformPlan};
pub use exercise::server::{PORT_VARIABLE, ServerTest};
pub use exercise::sql_files::is_schema_file;
pub use exercise::test_names::apparent_tests;
pub(crate) use exercise::wrong_answer::NamedWrongAnswer;
pub use exercise::wrong_answer::{WrongAnswer, WrongAnswerError};
pub use exercise::{
    Difficulty, Divisions, Exercise, ExerciseKind, ExerciseLimits, Hint, Needs, Part, Parts,
    ProjectTests, Runner, Stage, Ticket, Utility, causes, go, hint_steps, hints, incident,
    problem_text, python, steps,
};
pub use figure::Figure;
pub use filter::{COMPANIES, Filter, FilterError, Status, no_match};
pub use flashcards::{Flashcard, FlashcardKind};
pub use glossary::bare_term;
pub use group::Group;
pub use guide::{Countdown, Design, Guide, Metric, Scope, Step, Term};
pub use hash::ContentHash;
pub use house_rules::HouseRule;
pub use language::Language;
pub(crate) use manifest::Messages;
pub use names::{did_you_mean, is_name, unknown};
pub use placement::{Question, Subject};
pub use plan_guide::{Level, PlanGuide, Syllabus};
pub use record::{LEGACY_RECORD_FILES, RECORD_FILE, Record};
pub use roadmap::former::FormerRoadmaps;
pub use roadmap::steps::BlockStep;
pub use roadmap::{Block, BlockExercises, Phase, Practice, Roadmap};
pub use skills::{Skill, SkillSet};
pub use topic::{Section, Topic};
pub use verdict_name::VerdictName;

use std::borrow::Cow;
use std::collections::HashMap;
use std::path::Path;

use backlings_base::exit::UsageError;
use backlings_base::logging::LogError;

use exercise::cache::ExerciseCache;
use lookups::Lookups;
use manifest::Manifest;

/// The name of the roadmap that includes every topic.
pub const FULL_ROADMAP: &str = "full";

/// A loaded and validated course.
#[derive(Debug)]
pub struct Course {
    bundle: Bundle,
    manifest: Manifest,
    exercises: Vec<Exercise>,
    by_name: HashMap<String, usize>,
    /// The index of each section's topic, and its index within that topic, by id.
    section_places: HashMap<String, (usize, usize)>,
    faults: Vec<BrokenExercise>,
    advice: advice::Advice,
    lookups: Lookups,
}

impl Course {
    /// Loads a course whose exercises must all be valid.
    ///
    /// # Errors
    /// Reports every error with its file, its line and a suggested fix.
    pub fn from_bundle(bundle: Bundle) -> Result<Self, CourseError> {
        Self::read(bundle)?.reject_broken()
    }

    /// Like [`Self::from_bundle`], but keeps an embedded course's exercises in `cache_dir`.
    ///
    /// # Errors
    /// See [`Self::from_bundle`]. A cache that can't be read or written only costs time.
    pub fn from_bundle_cached(bundle: Bundle, cache_dir: &Path) -> Result<Self, CourseError> {
        let Some(cache) = ExerciseCache::new(cache_dir, &bundle) else {
            return Self::from_bundle(bundle);
        };

        let (manifest, cached) = std::thread::scope(|scope| {
            let reader = scope.spawn(|| cache.read());
            (Manifest::read(&bundle), reader.join())
        });
        if let Ok(Some(exercises)) = cached {
            log::debug!("the course's exercises: cache hit");
            return Self::new(bundle, manifest?, exercises, Vec::new());
        }

        log::debug!("the course's exercises: cache miss");
        let course = Self::read_exercises(bundle, manifest?)?.reject_broken()?;
        cache
            .write(&course.exercises)
            .log_error("caching the course's exercises");
        Ok(course)
    }

    /// Loads the official course from the repository that this crate was built in. It is meant for
    /// the unit tests of the crates that can't reach the embedded course.
    #[doc(hidden)]
    pub fn in_repository() -> Self {
        let root = concat!(env!("CARGO_MANIFEST_DIR"), "/../..");
        Self::from_dir(Path::new(root)).expect("the repository should contain a valid course")
    }

    /// Loads the course in `dir`.
    ///
    /// # Errors
    /// Reports every error with its file, its line and a suggested fix.
    pub fn from_dir(dir: &Path) -> Result<Self, CourseError> {
        Self::from_bundle(Bundle::folder(dir)?)
    }

    /// Loads the course in `dir`, skipping any exercises that fail to load.
    /// [`Self::broken_exercises`] lists them.
    ///
    /// # Errors
    /// Fails if `info.toml` is invalid, because nothing can be loaded without it.
    pub fn from_dir_lenient(dir: &Path) -> Result<Self, CourseError> {
        Self::read(Bundle::folder(dir)?)
    }

    fn read(bundle: Bundle) -> Result<Self, CourseError> {
        let manifest = Manifest::read(&bundle)?;
        Self::read_exercises(bundle, manifest)
    }

    fn read_exercises(bundle: Bundle, manifest: Manifest) -> Result<Self, CourseError> {
        let mut exercises = Vec::new();
        let mut faults = Vec::new();
        for loaded in exercise::load::read_each(&bundle, &manifest) {
            match loaded {
                Ok(exercise) => exercises.push(exercise),
                Err(fault) => faults.push(fault),
            }
        }

        project::stages::inherit_servers(&mut exercises);
        Self::new(bundle, manifest, exercises, faults)
    }

    fn new(
        bundle: Bundle,
        manifest: Manifest,
        exercises: Vec<Exercise>,
        faults: Vec<BrokenExercise>,
    ) -> Result<Self, CourseError> {
        let by_name = exercise::load::index(&manifest, &exercises)?;
        Ok(Self {
            section_places: section::places(&manifest.topics),
            bundle,
            manifest,
            exercises,
            by_name,
            faults,
            advice: advice::Advice::default(),
            lookups: Lookups::default(),
        })
    }

    fn reject_broken(self) -> Result<Self, CourseError> {
        if self.faults.is_empty() {
            return Ok(self);
        }
        let errors = self.faults.into_iter().map(|fault| fault.error);
        Err(CourseError::All(errors.collect()))
    }

    /// Drops the exercises that have an unreadable file and returns them. This reads every file, so
    /// it is meant for commands that do so anyway.
    pub fn drop_broken(&mut self) -> &[BrokenExercise] {
        let earlier_fault_count = self.faults.len();
        // Restart the search each time, because an exercise may include the solution of one that
        // was just dropped.
        while let Some((removed_index, error)) = self.first_unreadable() {
            let Exercise {
                name, topic_index, ..
            } = self.exercises.remove(removed_index);
            self.faults.push(BrokenExercise {
                name,
                topic_index,
                error,
            });

            // The exercises after the removed one have moved down by one.
            self.lookups = Lookups::default();
            self.by_name.retain(|_, index| *index != removed_index);
            for index in self.by_name.values_mut() {
                if *index > removed_index {
                    *index -= 1;
                }
            }
        }
        &self.faults[earlier_fault_count..]
    }

    /// Returns the index of the first exercise that has an unreadable file in any version.
    fn first_unreadable(&self) -> Option<(usize, CourseError)> {
        for (index, exercise) in self.exercises.iter().enumerate() {
            for version in exercise.versions() {
                if let Err(error) = self.original_files(version) {
                    return Some((index, error));
                }
            }
        }
        None
    }

    /// Returns the exercises that were skipped because they failed to load.
    pub fn broken_exercises(&self) -> &[BrokenExercise] {
        &self.faults
    }

    /// Finds a skipped exercise by name.
    pub fn broken_exercise(&self, name: &str) -> Option<&BrokenExercise> {
        self.faults.iter().find(|fault| fault.name == name)
    }

    /// Fails if any argument names a broken exercise. The course is at fault, so this is an environment
    /// error rather than a usage error.
    pub fn require_intact(&self, args: &[impl AsRef<str>]) -> anyhow::Result<()> {
        match args
            .iter()
            .find_map(|arg| self.broken_exercise(arg.as_ref()))
        {
            Some(broken) => anyhow::bail!(
                "the course's files for {} are broken; other exercises are not affected",
                broken.name
            ),
            None => Ok(()),
        }
    }

    /// Returns the course's name.
    pub fn name(&self) -> &str {
        &self.manifest.name
    }

    /// Returns the source of the course's files.
    pub fn bundle(&self) -> &Bundle {
        &self.bundle
    }

    /// Returns the welcome and farewell messages.
    pub fn messages(&self) -> &Messages {
        &self.manifest.messages
    }

    /// Returns the rustc lints that are allowed in exercises.
    pub fn allowed_lints(&self) -> &[String] {
        &self.manifest.lints.allow
    }

    /// Returns all topics in order.
    pub fn topics(&self) -> &[Topic] {
        &self.manifest.topics
    }

    /// Finds a topic by id.
    pub fn topic_of_id(&self, id: &str) -> Option<&Topic> {
        self.manifest.topics.iter().find(|topic| topic.id == id)
    }

    /// Finds a topic by its ID, directory or number.
    pub fn find_topic(&self, word: &str) -> Option<&Topic> {
        let mut topics = self.topics().iter();
        topics.find(|topic| {
            topic.id == word || topic.dir() == word || topic.number.to_string() == word
        })
    }

    /// Returns an exercise's topic.
    pub fn topic(&self, exercise: &Exercise) -> &Topic {
        &self.manifest.topics[exercise.topic_index]
    }

    /// Returns all dependency groups.
    pub fn groups(&self) -> &[Group] {
        &self.manifest.groups
    }

    /// Returns an exercise's dependency group.
    pub fn group(&self, exercise: &Exercise) -> &Group {
        &self.manifest.groups[exercise.group_index]
    }

    /// Returns the roadmaps, starting with [`FULL_ROADMAP`].
    pub fn roadmaps(&self) -> &[Roadmap] {
        &self.manifest.roadmaps
    }

    /// Finds a roadmap by name.
    pub fn roadmap(&self, name: &str) -> Option<&Roadmap> {
        self.manifest
            .roadmaps
            .iter()
            .find(|roadmap| roadmap.name == name)
    }

    /// Finds the roadmap that the user named.
    pub fn require_roadmap(&self, name: &str) -> Result<&Roadmap, UsageError> {
        let known = self.roadmaps().iter().map(|roadmap| roadmap.name.as_str());
        self.roadmap(name)
            .ok_or_else(|| unknown("roadmap", name, known))
    }

    /// Returns all exercises in course order.
    pub fn exercises(&self) -> &[Exercise] {
        &self.exercises
    }

    fn exercises_at(&self, indices: &[usize]) -> Vec<&Exercise> {
        let exercises = self.exercises();
        indices.iter().map(|&index| &exercises[index]).collect()
    }

    /// Finds an exercise by its current or former name.
    pub fn exercise(&self, name: &str) -> Option<&Exercise> {
        self.by_name.get(name).map(|&index| &self.exercises[index])
    }

    /// Returns an exercise's unmodified files: the stub, the provided files and the tests.
    ///
    /// # Errors
    /// Fails if a course file is unreadable.
    pub fn original_files(&self, exercise: &Exercise) -> Result<Vec<File>, CourseError> {
        let read = |name: &str| self.own_file(exercise, &exercise.dir(), name);
        let own = exercise.files.iter().map(|name| read(name));
        let given = exercise.given.iter().map(|name| self.given(exercise, name));
        let mut files: Vec<File> = own.chain(given).collect::<Result<_, _>>()?;
        files.iter_mut().for_each(|file| exercise.add_outline(file));

        files.push(self.tests(exercise)?);
        Ok(files)
    }

    /// Reads the file that holds an exercise's tests.
    pub fn tests(&self, exercise: &Exercise) -> Result<File, CourseError> {
        let name = exercise.tests_file();
        self.bundle.file(&self.source_dir(exercise, &name), &name)
    }

    /// Returns the code that the learner starts from. For a stage, that is the reference as of the
    /// previous stage.
    pub fn stub(&self, exercise: &Exercise) -> Result<Vec<File>, CourseError> {
        if let Some(project) = self.project_of(exercise) {
            return self.reference_before(exercise, project.language_of(exercise));
        }
        let read = |name: &String| self.own_file(exercise, &exercise.dir(), name);
        let mut files: Vec<File> = exercise.files.iter().map(read).collect::<Result<_, _>>()?;
        files.iter_mut().for_each(|file| exercise.add_outline(file));
        Ok(files)
    }

    /// Returns an exercise's test names in source order, for display only. The judge gets the
    /// authoritative list from the test binary.
    ///
    /// # Errors
    /// Fails if the tests are unreadable.
    pub fn apparent_tests(&self, exercise: &Exercise) -> Result<Vec<String>, CourseError> {
        let find = match exercise.runner() {
            Runner::Rust => apparent_tests,
            Runner::Python => python::apparent_tests,
            Runner::Go => go::apparent_tests,
        };
        Ok(find(&escape_controls(&self.tests(exercise)?.text())))
    }

    /// Returns the solution's copy of each file that the learner edits, including the problem
    /// statement. For a stage, that is the whole reference in the project's default language.
    ///
    /// # Errors
    /// Fails if a course file is unreadable.
    pub fn solution(&self, exercise: &Exercise) -> Result<Vec<File>, CourseError> {
        if let Some(project) = self.project_of(exercise) {
            return self.reference_after(exercise, project.language_of(exercise));
        }
        let files = exercise.files.iter();
        let mut files: Vec<File> = files
            .map(|name| self.own_file(exercise, &self.solution_dir_of(exercise, name), name))
            .collect::<Result<_, _>>()?;
        let mut stub = self.bundle.file(&exercise.dir(), &exercise.files[0])?;
        exercise.add_outline(&mut stub);
        problem_text::copy_header(&stub, &mut files[0]);
        Ok(files)
    }

    /// Like [`Self::solution`], but leaves out the files that an incident's fix doesn't change.
    pub fn changed_by_solution(&self, exercise: &Exercise) -> Result<Vec<File>, CourseError> {
        let mut files = self.solution(exercise)?;
        files.retain(|file| self.solution_dir_of(exercise, &file.name) != exercise.dir());
        Ok(files)
    }

    /// Returns the directory that holds the solution's copy of a file.
    pub fn solution_dir_of(&self, exercise: &Exercise, file: &str) -> String {
        if exercise.is_seed(file) {
            return exercise.dir();
        }
        let mut dirs = exercise.solution_dirs().into_iter();
        dirs.find(|dir| self.bundle.contains(&format!("{dir}/{file}")))
            .unwrap_or_else(|| exercise.solution_dir())
    }

    /// Returns an exercise's wrong answers, sorted by name. Each has its own parse result.
    ///
    /// # Errors
    /// Fails if a course file is unreadable.
    pub fn wrong_answers(&self, exercise: &Exercise) -> Result<Vec<NamedWrongAnswer>, CourseError> {
        let folder = format!("{}/wrong", exercise.solution_dir());
        let mut found = Vec::new();
        for path in self.bundle.list(&folder)? {
            let file = path.rsplit('/').next().unwrap_or_default();
            if let Some(name) = file.strip_suffix(".diff") {
                let text = self.bundle.text(&path)?;
                found.push((name.to_string(), WrongAnswer::parse(name, &text)));
            }
        }
        Ok(found)
    }

    /// Returns the files that the wrong answer `name` is a diff against.
    ///
    /// # Errors
    /// Fails if a course file is unreadable.
    pub fn wrong_answer_base<'f>(
        &self,
        exercise: &Exercise,
        name: &str,
        solution: &'f [File],
    ) -> Result<Cow<'f, [File]>, CourseError> {
        match WrongAnswer::language(name) {
            Some(language) if exercise.is_stage() => {
                Ok(self.reference_after(exercise, language)?.into())
            }
            _ => Ok(solution.into()),
        }
    }

    /// Loads one wrong answer. The inner result is an error if it is malformed.
    ///
    /// # Errors
    /// Fails if its file is unreadable.
    pub fn wrong_answer(
        &self,
        exercise: &Exercise,
        name: &str,
    ) -> Result<Result<WrongAnswer, WrongAnswerError>, CourseError> {
        let path = format!("{}/wrong/{name}.diff", exercise.solution_dir());
        Ok(WrongAnswer::parse(name, &self.bundle.text(&path)?))
    }

    /// Returns the text to show after an exercise passes, or an empty string if there is none.
    pub fn after(&self, exercise: &Exercise) -> String {
        self.bundle
            .file(&exercise.afterword_dir(), "after.md")
            .map(|file| String::from_utf8_lossy(&file.bytes).into_owned())
            .unwrap_or_default()
    }
}
