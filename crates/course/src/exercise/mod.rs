//! An exercise's metadata from `exercise.toml`, and the paths of its files.

pub mod causes;
pub(crate) mod container_check;
pub(super) mod expected_failures;
pub mod hint_steps;
pub mod incident;
mod includes;
pub(super) mod lab;
mod language;
mod problem_markdown;
pub mod problem_text;
pub mod python;
pub(super) mod real_check;
pub(super) mod server;
pub mod steps;
pub(super) mod test_names;
pub(super) mod wrong_answer;

use std::collections::HashMap;
use std::time::Duration;

use serde::Deserialize;

pub use language::Language;

use super::error::CourseError;
use super::manifest::Manifest;
use super::project::STATEMENT;
use super::project::ticket::{self, Ticket};
use super::{Bundle, Complexity, LabServer, RealCheck, names};

/// An exercise's difficulty level.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Difficulty {
    /// A warm-up.
    Easy,
    /// The typical difficulty.
    Medium,
    /// A challenging exercise that may take a whole evening.
    Hard,
}

impl Difficulty {
    /// All levels, from easiest to hardest.
    pub const ALL: [Self; 3] = [Self::Easy, Self::Medium, Self::Hard];

    /// Returns the name used in files, filters and output.
    pub fn name(self) -> &'static str {
        match self {
            Self::Easy => "easy",
            Self::Medium => "medium",
            Self::Hard => "hard",
        }
    }
}

/// The kind of files that the learner edits.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum ExerciseKind {
    /// `NAME.rs`, which is the crate root.
    #[default]
    Rust,
    /// Non-Rust files. `tests.rs` is the crate root.
    Files,
    /// A complete Rust service with a fault to find. `NAME.rs` is the crate root.
    Incident,
    /// A stage of a project. The learner edits the project, and `tests.rs` is the crate root.
    Stage,
    /// Like a stage, but the learner edits a copy of the reference that has something wrong with it.
    Ticket,
}

impl ExerciseKind {
    /// Returns the name used in files, filters and output.
    pub fn name(self) -> &'static str {
        match self {
            Self::Rust => "rust",
            Self::Files => "files",
            Self::Incident => "incident",
            Self::Stage => "stage",
            Self::Ticket => "ticket",
        }
    }
}

/// Resource limits for an exercise's tests.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct ExerciseLimits {
    /// The CPU time limit for all tests combined, in seconds. It is also the idle timeout.
    pub seconds: u32,
    /// The memory limit, in units of 2^20 bytes.
    pub memory_mb: u32,
}

impl Default for ExerciseLimits {
    fn default() -> Self {
        Self {
            seconds: 10,
            memory_mb: 2048,
        }
    }
}

impl ExerciseLimits {
    /// Returns the CPU time limit for the whole run.
    pub fn cpu(self) -> Duration {
        Duration::from_secs(u64::from(self.seconds))
    }

    /// Returns the wall-clock limit, which stops code that loops forever but mostly sleeps. It is
    /// two minutes longer than the CPU limit, so that correct code rarely hits it on a busy
    /// machine.
    pub fn wall(self) -> Duration {
        self.cpu() + Duration::from_secs(120)
    }

    /// Returns the memory limit in bytes.
    pub fn memory(self) -> u64 {
        u64::from(self.memory_mb) << 20
    }
}

/// A mutant that behaves exactly like the solution, so no test can catch it.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct EquivalentMutant {
    /// The mutant's name in cargo-mutants.
    pub mutant: String,
    /// Why the mutant is equivalent.
    pub reason: String,
}

/// An exercise in a course.
#[derive(Clone, Debug)]
pub struct Exercise {
    /// The name, which is unique in the course and matches `[a-z][a-z0-9_]*`.
    pub name: String,
    /// An index into [`super::Course::topics`].
    pub topic_index: usize,
    /// An index into [`super::Course::groups`].
    pub group_index: usize,
    /// The name of the topic's directory, such as `01_data_structures`.
    pub topic_dir: String,
    /// The display title.
    pub title: String,
    /// The difficulty level.
    pub difficulty: Difficulty,
    /// The estimated time to solve it, in minutes.
    pub minutes: u32,
    /// The concepts it teaches.
    pub concepts: Vec<String>,
    /// The companies whose interview emphasis it fits. This doesn't mean that they ask it.
    pub companies: Vec<String>,
    /// The guide items that it covers.
    pub covers: Vec<String>,
    /// The names of the exercises to do first.
    pub prerequisites: Vec<String>,
    /// The kind of files that the learner edits.
    pub kind: ExerciseKind,
    /// The files that the learner edits, starting with the main one. A stage has none, because the
    /// learner edits its project.
    pub files: Vec<String>,
    /// Provided files that the tests rely on and the learner doesn't edit.
    pub given: Vec<String>,
    /// The provided files that the tests read from their working directory. Paths use `/`.
    pub data: Vec<String>,
    /// The cargo features it is compiled with.
    pub features: Vec<String>,
    /// The hints, from least to most explicit.
    pub hints: Vec<String>,
    /// For each hint, the steps that it is about. If empty, they are inferred from the hints' text.
    pub hint_steps: Vec<Vec<u32>>,
    /// The compiler errors that it teaches, as codes such as `E0382`.
    pub teaches_errors: Vec<String>,
    /// The resource limits for a test run.
    pub limits: ExerciseLimits,
    /// Whether each test runs in its own process.
    pub isolate: bool,
    /// Whether the set of tests that a wrong answer fails depends on thread or network timing.
    pub varies: bool,
    /// Former names of the exercise.
    pub aliases: Vec<String>,
    /// Other names for the problem, such as "Valid Parentheses" (`also_known_as` in
    /// `exercise.toml`).
    pub other_titles: Vec<String>,
    /// Mutants that are expected to survive because they don't change the solution's behavior.
    pub equivalent_mutants: Vec<EquivalentMutant>,
    /// The solution's time and space complexity, which mock interviews ask about.
    pub complexity: Option<Complexity>,
    /// How `run --real` checks the exercise, if a real tool can.
    pub real: Option<RealCheck>,
    /// The server that the tests need, if the exercise is a lab.
    pub server: Option<LabServer>,
    /// Every server that the tests need: a lab's, or those of a stage and the stages before it.
    pub servers: Vec<LabServer>,
    /// The name of the project, if the exercise is a stage.
    pub project: Option<String>,
    /// Whether this is a side stage, which has no number and which no other stage builds on.
    pub side: bool,
    /// What is specific to a ticket, if the exercise is one.
    pub ticket: Option<Ticket>,
    /// Whether the stage's tests run the project's `test` command.
    pub learner_tests: bool,
    /// Whether the stage's tests also start the version of the project that the stage began from.
    pub previous_version: bool,
    /// If set, only the tests whose names contain this string start the previous version.
    pub previous_version_tests: Option<String>,
    /// The names of an incident's possible causes, if a seed selects one of them.
    pub causes: Vec<String>,
    /// An index into [`Self::causes`], if this is one of the exercise's [`Self::variants`].
    pub cause: Option<usize>,
    /// The language of this version.
    pub language: Language,
    /// The same exercise in the other language. Use [`Self::in_language`] to switch to it.
    pub other_version: Option<Box<Self>>,
}

impl Exercise {
    /// Returns the directory of this version's files, such as
    /// `exercises/01_data_structures/two_sum`. The path is the same in the course and in a
    /// workspace. A Python version has a subdirectory.
    pub fn dir(&self) -> String {
        match self.language {
            Language::Rust => self.shared_dir(),
            Language::Python => format!("{}/{}", self.shared_dir(), python::DIR),
        }
    }

    /// Returns the directory that contains the versions in all languages.
    pub fn shared_dir(&self) -> String {
        format!("exercises/{}/{}", self.topic_dir, self.name)
    }

    /// Returns the solution directory, such as `solutions/01_data_structures/two_sum`. The path is
    /// the same in the course and in a workspace. Each of an incident's causes has a subdirectory,
    /// and so do a Python version and each of a ticket's languages.
    pub fn solution_dir(&self) -> String {
        let python = self.is_python().then_some(python::DIR);
        match self.cause_name().or(python).or(self.ticket_language()) {
            Some(variant) => format!("{}/{variant}", self.solution_root()),
            None => self.solution_root(),
        }
    }

    /// Returns the directory that contains the solutions for all causes and languages.
    pub fn solution_root(&self) -> String {
        format!("solutions/{}", self.short_dir())
    }

    /// Returns the course directory that contains `after.md`, which the languages share.
    pub fn afterword_dir(&self) -> String {
        match self.language {
            Language::Rust if !self.is_ticket() => self.solution_dir(),
            _ => self.solution_root(),
        }
    }

    /// Returns the path of the solution's main file or, for a stage, of the solution directory.
    pub fn solution_path(&self) -> String {
        match self.files.first() {
            Some(main) => format!("{}/{main}", self.solution_dir()),
            None => self.solution_dir(),
        }
    }

    /// Returns the directories to search for a solution file, in order. An incident's solution
    /// omits the files that the fix doesn't change.
    pub fn solution_dirs(&self) -> Vec<String> {
        let unchanged = self.is_incident().then(|| self.dir());
        [self.solution_dir()].into_iter().chain(unchanged).collect()
    }

    /// Returns whether the exercise can be done on its own, without a server or a project. Only
    /// these exercises are used in interview plans and mock interviews.
    pub fn is_self_contained(&self) -> bool {
        self.server.is_none() && !self.is_stage()
    }

    /// Returns whether any hint mentions one of rustc's error codes.
    pub fn has_hints_for_errors(&self) -> bool {
        let hints = self.hints.iter();
        let mut words = hints.flat_map(|hint| hint.split(|each: char| !each.is_alphanumeric()));
        words.any(is_error_code)
    }

    /// Returns the topic directory and the name, such as `01_data_structures/two_sum`.
    pub fn short_dir(&self) -> String {
        format!("{}/{}", self.topic_dir, self.name)
    }

    /// Returns the directory that holds this version's snapshots, relative to all snapshots.
    pub fn snapshot_dir(&self) -> String {
        format!("{}/{}", self.topic_dir, self.version_key())
    }

    /// Returns the name of the file that holds the problem statement.
    pub fn main_file(&self) -> &str {
        self.files.first().map_or(STATEMENT, String::as_str)
    }

    /// Returns the file to open first, relative to the workspace root.
    pub fn main_path(&self) -> String {
        format!("{}/{}", self.dir(), self.main_file())
    }

    /// Returns the crate root, relative to the workspace root.
    pub fn root_path(&self) -> String {
        format!("{}/{}", self.dir(), self.root_file())
    }

    /// Returns the name of the crate root within the exercise's directory.
    pub fn root_file(&self) -> &str {
        match self.kind {
            ExerciseKind::Rust | ExerciseKind::Incident => &self.files[0],
            ExerciseKind::Files | ExerciseKind::Stage | ExerciseKind::Ticket => "tests.rs",
        }
    }

    /// Returns the name of the file that holds the tests.
    pub fn tests_file(&self) -> String {
        match self.language {
            Language::Rust => "tests.rs".into(),
            Language::Python => format!("test_{}.py", self.name),
        }
    }

    /// Returns the prefix that the test harness adds to the names of the exercise's tests.
    pub fn test_prefix(&self) -> &'static str {
        match self.kind {
            _ if self.is_python() => "test_",
            ExerciseKind::Rust | ExerciseKind::Incident => "tests::",
            ExerciseKind::Files | ExerciseKind::Stage | ExerciseKind::Ticket => "",
        }
    }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Spec {
    title: String,
    difficulty: Difficulty,
    minutes: u32,
    #[serde(default)]
    concepts: Vec<String>,
    #[serde(default)]
    companies: Vec<String>,
    #[serde(default)]
    covers: Vec<String>,
    #[serde(default)]
    prerequisites: Vec<String>,
    #[serde(default)]
    kind: ExerciseKind,
    #[serde(default)]
    files: Vec<String>,
    #[serde(default)]
    given: Vec<String>,
    #[serde(default)]
    data: Vec<String>,
    #[serde(default)]
    features: Vec<String>,
    group: Option<String>,
    #[serde(default)]
    hints: Vec<String>,
    #[serde(default)]
    hint_steps: Vec<Vec<u32>>,
    #[serde(default)]
    teaches_errors: Vec<String>,
    #[serde(default)]
    limits: ExerciseLimits,
    #[serde(default)]
    isolate: bool,
    #[serde(default)]
    varies: bool,
    #[serde(default)]
    aliases: Vec<String>,
    #[serde(default)]
    also_known_as: Vec<String>,
    #[serde(default)]
    equivalent_mutants: Vec<EquivalentMutant>,
    complexity: Option<Complexity>,
    real: Option<RealCheck>,
    server: Option<LabServer>,
    project: Option<String>,
    #[serde(default)]
    side: bool,
    after: Option<String>,
    #[serde(default)]
    learner_tests: bool,
    #[serde(default)]
    previous_version: bool,
    previous_version_tests: Option<String>,
    #[serde(default)]
    causes: Vec<String>,
}

/// An exercise that is listed in the manifest but failed to load.
#[derive(Debug, thiserror::Error)]
#[error("{name} is skipped until the course author fixes it: {error}")]
pub struct BrokenExercise {
    /// The exercise's name.
    pub name: String,
    /// An index into [`super::Course::topics`].
    pub topic_index: usize,
    /// Why it failed to load.
    pub error: CourseError,
}

/// Loads every exercise in the manifest. An error in one doesn't affect the others.
pub(super) fn read_each(
    bundle: &Bundle,
    manifest: &Manifest,
) -> Vec<Result<Exercise, BrokenExercise>> {
    let mut wanted = Vec::new();
    for (topic_index, topic) in manifest.topics.iter().enumerate() {
        wanted.extend(
            topic
                .exercises
                .iter()
                .map(|name| (topic_index, name.as_str())),
        );
    }
    in_parallel(&wanted, |&(topic_index, name)| {
        read(bundle, manifest, topic_index, name).map_err(|error| BrokenExercise {
            name: name.to_string(),
            topic_index,
            error,
        })
    })
}

/// Maps `items` on several threads. Loading a course mostly consists of opening and parsing many
/// small files, which parallelizes well.
fn in_parallel<T: Sync, R: Send>(items: &[T], work: impl Fn(&T) -> R + Sync) -> Vec<R> {
    const MIN_ITEMS_PER_THREAD: usize = 64;
    let cores = backlings_base::supervise::cores().min(8);
    let part = items.len().div_ceil(cores).max(MIN_ITEMS_PER_THREAD);
    let (first, rest) = items.split_at(part.min(items.len()));
    std::thread::scope(|scope| {
        let others: Vec<_> = rest
            .chunks(part)
            .map(|chunk| scope.spawn(|| chunk.iter().map(&work).collect::<Vec<_>>()))
            .collect();
        let mut results: Vec<R> = first.iter().map(&work).collect();
        for other in others {
            match other.join() {
                Ok(part) => results.extend(part),
                Err(panic) => std::panic::resume_unwind(panic),
            }
        }
        results
    })
}

fn read(
    bundle: &Bundle,
    manifest: &Manifest,
    topic_index: usize,
    name: &str,
) -> Result<Exercise, CourseError> {
    let topic = &manifest.topics[topic_index];
    let dir = format!("exercises/{}/{name}", topic.dir());
    let path = format!("{dir}/exercise.toml");
    let mut spec: Spec = bundle.toml(&path)?;
    let invalid = |what: String| bundle.wrong(&path, what);

    if let Some(what) = stage_error(&spec, manifest) {
        return Err(invalid(what));
    }
    if let Some(what) = causes::error(
        spec.kind,
        &spec.causes,
        spec.files.iter().chain(&spec.given),
    ) {
        return Err(invalid(what));
    }
    if spec.project.is_some() {
        spec.given.retain(|name| name != STATEMENT);
        spec.given.insert(0, STATEMENT.into());
    }
    let mut files = match (spec.kind, spec.files.is_empty()) {
        (ExerciseKind::Rust | ExerciseKind::Incident, true) => vec![format!("{name}.rs")],
        (ExerciseKind::Files, true) => {
            return Err(invalid(
                "`kind = \"files\"` requires `files = [\"…\"]`, the list of files that the \
                 learner edits"
                    .into(),
            ));
        }
        (ExerciseKind::Rust | ExerciseKind::Incident, false)
            if spec.files[0] != format!("{name}.rs") =>
        {
            return Err(invalid(format!(
                "the first entry in `files` must be the crate root, \"{name}.rs\""
            )));
        }
        (ExerciseKind::Stage | ExerciseKind::Ticket, _) | (_, false) => spec.files,
    };
    files.extend((!spec.causes.is_empty()).then(|| causes::SEED.into()));
    for file in files.iter().chain(&spec.given) {
        if !names::is_file_name(file) || file == "tests.rs" || file == "exercise.toml" {
            return Err(invalid(format!(
                "\"{file}\" is not allowed in `files` or `given`: use a plain file name, and \
                 list directories under `data`"
            )));
        }
    }
    let mut data = Vec::new();
    for name in &spec.data {
        let found = data_files(bundle, &dir, name.trim_end_matches('/'));
        if found.is_empty() || files.contains(name) {
            return Err(invalid(format!(
                "\"{name}\" is not allowed in `data`: list an additional file or directory that \
                 is next to exercise.toml"
            )));
        }
        data.extend(found);
    }
    spec.given.retain(|name| !data.contains(name));
    spec.given.extend(data.iter().cloned());
    if let Some(name) = spec
        .features
        .iter()
        .find(|name| !names::is_file_name(name) || *name == "default")
    {
        return Err(invalid(format!(
            "\"{name}\" is not allowed in `features`: list each feature by name, using letters, \
             digits, - and _"
        )));
    }
    let group = spec.group.as_deref().unwrap_or("core");
    let group_index = manifest
        .groups
        .iter()
        .position(|known| known.name == group)
        .ok_or_else(|| {
            let known = manifest.groups.iter().map(|known| known.name.as_str());
            invalid(format!(
                "there is no group \"{group}\" in info.toml{}",
                names::hint(group, known)
            ))
        })?;
    if let Some(what) = limits_error(spec.minutes, spec.limits)
        .or_else(|| hint_steps_error(&spec.hints, &spec.hint_steps))
    {
        return Err(invalid(what));
    }
    if let Some(code) = spec.teaches_errors.iter().find(|it| !is_error_code(it)) {
        return Err(invalid(format!(
            "\"{code}\" is not allowed in `teaches_errors`: use rustc's error codes, such as \"E0382\""
        )));
    }
    if let Some(real) = &spec.real {
        let known: Vec<&String> = files.iter().chain(&spec.given).collect();
        real.validate(&known, spec.project.is_some())
            .map_err(invalid)?;
    }
    let exercise = Exercise {
        name: name.to_string(),
        topic_index,
        group_index,
        topic_dir: topic.dir(),
        title: spec.title,
        difficulty: spec.difficulty,
        minutes: spec.minutes,
        concepts: spec.concepts,
        companies: spec.companies,
        covers: spec.covers,
        prerequisites: spec.prerequisites,
        kind: spec.kind,
        files,
        given: spec.given,
        data,
        features: spec.features,
        hints: spec.hints,
        hint_steps: spec.hint_steps,
        teaches_errors: spec.teaches_errors,
        limits: spec.limits,
        isolate: spec.isolate,
        varies: spec.varies,
        aliases: spec.aliases,
        other_titles: spec.also_known_as,
        equivalent_mutants: spec.equivalent_mutants,
        complexity: spec.complexity,
        real: spec.real,
        server: spec.server.filter(|_| spec.project.is_none()),
        servers: spec.server.into_iter().collect(),
        project: spec.project,
        side: spec.side,
        ticket: None,
        learner_tests: spec.learner_tests,
        previous_version: spec.previous_version,
        previous_version_tests: spec.previous_version_tests,
        causes: spec.causes,
        cause: None,
        language: Language::Rust,
        other_version: None,
    };
    match spec.after {
        Some(after) => Ok(ticket::complete(bundle, exercise, after)),
        None => python::add_version(bundle, exercise),
    }
}

fn limits_error(minutes: u32, limits: ExerciseLimits) -> Option<String> {
    (minutes == 0 || limits.seconds == 0 || limits.memory_mb == 0)
        .then(|| "`minutes`, `limits.seconds` and `limits.memory_mb` must be greater than 0".into())
}

fn hint_steps_error(hints: &[String], steps: &[Vec<u32>]) -> Option<String> {
    (!steps.is_empty() && steps.len() != hints.len())
        .then(|| "`hint_steps` must have one list of step numbers for each hint".into())
}

fn is_error_code(word: &str) -> bool {
    let digits = word.strip_prefix('E').unwrap_or_default();
    digits.len() == 4 && digits.bytes().all(|byte| byte.is_ascii_digit())
}

/// Checks that `kind = "stage"` and `project` agree with each other and with the other keys.
fn stage_error(spec: &Spec, manifest: &Manifest) -> Option<String> {
    if (spec.kind == ExerciseKind::Ticket) != spec.after.is_some() {
        return Some("`kind = \"ticket\"` and `after` must be used together".into());
    }
    if spec.after.is_some() && (spec.project.is_none() || spec.side) {
        return Some("a ticket needs `project`, and can't have `side`".into());
    }
    let project = match (spec.kind, &spec.project) {
        (ExerciseKind::Stage | ExerciseKind::Ticket, Some(project)) => project,
        (ExerciseKind::Stage | ExerciseKind::Ticket, None) | (_, Some(_)) => {
            return Some("`kind = \"stage\"` and `project` must be used together".into());
        }
        (_, None) => {
            return (spec.previous_version || spec.side || spec.learner_tests).then(|| {
                "only a stage can have `previous_version`, `side` or `learner_tests`".into()
            });
        }
    };
    let known = || manifest.projects.iter().map(|known| known.name.as_str());
    if !known().any(|name| name == project) {
        let hint = names::hint(project, known());
        return Some(format!(
            "there is no project \"{project}\" in info.toml{hint}"
        ));
    }
    let plain = spec.files.is_empty() && spec.data.is_empty();
    (!plain).then(|| "a stage can't have `files` or `data`".into())
}

/// Expands a `data` entry into file paths relative to the exercise directory.
fn data_files(bundle: &Bundle, dir: &str, name: &str) -> Vec<String> {
    let path = format!("{dir}/{name}");
    // In a workspace, data files are placed next to a manifest, where these names have a special
    // meaning.
    let taken = ["tests.rs", "exercise.toml", "Cargo.toml", "build.rs", "src"];
    if taken.contains(&name) || !name.split('/').all(names::is_file_name) {
        return Vec::new();
    }
    if bundle.contains(&path) {
        return vec![name.into()];
    }
    let below = bundle.list(&path).unwrap_or_default();
    below
        .iter()
        .map(|path| path[dir.len() + 1..].into())
        .collect()
}

/// Builds an index of the exercises by name and by alias.
pub(super) fn index(
    manifest: &Manifest,
    exercises: &[Exercise],
) -> Result<HashMap<String, usize>, CourseError> {
    let mut by_name = HashMap::new();
    let duplicate = |name: &str| CourseError::Content {
        place: manifest.place.clone(),
        what: format!(
            "the exercise name \"{name}\" is used twice (names and aliases must be unique)"
        ),
    };
    for (index, exercise) in exercises.iter().enumerate() {
        if by_name.insert(exercise.name.clone(), index).is_some() {
            return Err(duplicate(&exercise.name));
        }
    }
    for (index, exercise) in exercises.iter().enumerate() {
        for alias in &exercise.aliases {
            if by_name.insert(alias.clone(), index).is_some() {
                return Err(duplicate(alias));
            }
        }
    }
    Ok(by_name)
}
