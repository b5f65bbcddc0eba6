//! One computer of the model, and what the learner can do on it.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use backlings_base::exit::UsageError;
use backlings_course::{Course, Exercise, Language};
use backlings_judge::{Verdict, VerdictKind};
use backlings_progress::{
    Activity, CardSchedule, Direction, Entry, Event, Operation, OperationKind, Progress, QuizLog,
    Rating, Store,
};
use backlings_study::Sequence;
use backlings_workspace::judging::{self, Occasion};
use backlings_workspace::projects::ProjectCode;
use backlings_workspace::setup::{self, InitOptions};
use backlings_workspace::{Context, WorkingCopy, Workspace, feedback, planning, rewind};
use fastrand::Rng;
use jiff::Timestamp;
use jiff::tz::TimeZone;
use tempfile::TempDir;

use crate::support::{self, TestProject, for_each_file, write};

const NAMES: [&str; 6] = ["one", "long", "short", "two", "plain", "three"];
const TESTS: [&str; 3] = ["first", "second", "third"];

/// Marks the lines that the learner wrote.
const MARK: &str = "edit number";

/// File contents by their paths in a workspace.
pub type Files = BTreeMap<String, String>;

/// Returns a course with a project of three stages, in which an exercise and a stage have parts.
pub fn course() -> TestProject {
    let part = |test| format!("[[part]]\ntitle = '{test}'\nminutes = 5\ntests = ['{test}']\n");
    let parts = String::from_iter(TESTS.map(part));

    let project = TestProject::course(&[]);
    let long = support::Exercise::answer("long").with_toml(&parts);
    project.write_project_course_with(vec![long, support::Exercise::answer("short")]);

    let stage = project
        .course_dir()
        .join("exercises/01_basics/two/exercise.toml");
    write(&stage, &(fs::read_to_string(&stage).unwrap() + &parts));
    project
}

#[derive(Clone, Copy, Debug)]
pub enum Action {
    /// Edits an exercise, and tests it with this many tests passing.
    Attempt {
        name: &'static str,
        edit: u32,
        passing: usize,
    },
    Edit(&'static str, u32),
    AddFile(&'static str, u32),
    Delete(&'static str),
    Hint(&'static str),
    SeeSolution(&'static str),
    RateCard(&'static str, Rating),
    Browse(&'static str),
    Schedule(u32),
    Restart,
    Reset(&'static str),
    ResetPart(&'static str),
    ResetSeveral(u8),
    StartOver,
    Restore(&'static str, u32),
    Review(&'static str),
    Skip(&'static str, bool),
    Join(&'static str),
    Take(&'static str),
}

impl Action {
    pub fn random(rng: &mut Rng) -> Self {
        let name = NAMES[rng.usize(..NAMES.len())];
        let stage = ["one", "two", "three"][rng.usize(..3)];
        let edit = rng.u32(..);

        match rng.u8(..35) {
            0..9 => Self::Attempt {
                name,
                edit,
                passing: rng.usize(..5).min(3),
            },
            9 => Self::Edit(name, edit),
            10 => Self::AddFile(name, edit),
            11 => Self::Delete(name),
            12 => Self::Hint(name),
            13 => Self::Browse(name),
            14 => Self::Schedule(rng.u32(1..20)),
            15 => Self::Restart,
            16..19 => Self::Reset(name),
            19 | 20 => Self::ResetPart(["long", "two"][rng.usize(..2)]),
            21 => Self::ResetSeveral(rng.u8(1..64)),
            22 => Self::StartOver,
            23..26 => Self::Restore(name, rng.u32(1..5)),
            26 | 27 => Self::Review(name),
            28 | 29 => Self::Skip(name, rng.u8(..3) > 0),
            30 => Self::Join(stage),
            31 => Self::SeeSolution(name),
            32 => Self::RateCard(stage, Rating::Again),
            33 => Self::RateCard(stage, Rating::Good),
            _ => Self::Take(stage),
        }
    }

    pub fn is_operation(self) -> bool {
        !matches!(
            self,
            Self::Attempt { .. }
                | Self::Edit(..)
                | Self::AddFile(..)
                | Self::Delete(_)
                | Self::Hint(_)
                | Self::SeeSolution(_)
                | Self::RateCard(..)
                | Self::Browse(_)
                | Self::Schedule(_)
                | Self::Restart
        )
    }
}

/// What follows from the logs, besides the progress.
#[derive(Debug, PartialEq)]
pub struct Derived {
    /// Ratings, due dates, skills, weak spots and unfinished work are functions of this and the progress.
    activity: Activity,
    cards: Vec<Option<CardSchedule>>,
    to_undo: Vec<Operation>,
    to_redo: Vec<Operation>,
}

/// The code and the progress.
pub struct State {
    code: Files,
    progress: Progress,
}

impl State {
    #[track_caller]
    pub fn assert_is(&self, expected: &Self) {
        for name in self.code.keys().chain(expected.code.keys()) {
            assert_eq!(self.code.get(name), expected.code.get(name), "{name}");
        }
        assert_eq!(self.progress, expected.progress);
    }
}

pub struct Computer {
    /// Keeps the workspace alive.
    _dir: TempDir,
    context: Context,
}

impl Computer {
    pub fn new(project: &TestProject) -> Self {
        let course = Course::from_dir(&project.course_dir()).unwrap();
        let dir = TempDir::new().unwrap();
        setup::init(dir.path(), &course, &InitOptions::for_roadmap("full")).unwrap();
        Self::open(dir, course)
    }

    fn open(dir: TempDir, course: Course) -> Self {
        let workspace = Workspace::at(dir.path());
        let context = Context {
            store: open_store(&workspace),
            workspace,
            course,
            cwd: dir.path().into(),
            invocation: Default::default(),
        };
        Self { _dir: dir, context }
    }

    /// Returns a computer that has these files.
    pub fn with_files(&self, files: &Files) -> Self {
        let dir = TempDir::new().unwrap();
        for (name, text) in files {
            write(&dir.path().join(name), text);
        }

        let course = Course::from_dir(self.context.course.bundle().dir().unwrap());
        Self::open(dir, course.unwrap())
    }

    pub fn duplicate(&self) -> Self {
        self.with_files(&self.tracked_files())
    }

    pub fn progress(&self) -> &Progress {
        self.context.store.progress()
    }

    /// Returns the files that Git would track.
    pub fn tracked_files(&self) -> Files {
        let ignored = [
            ".backlings/cache",
            ".backlings/local",
            ".backlings/lock",
            "ROADMAP.md",
        ];
        let mut files = self.files_in(&[""]);
        files.retain(|name, _| {
            !name.ends_with(".bak") && ignored.iter().all(|it| !name.starts_with(it))
        });
        files
    }

    pub fn state(&self) -> State {
        let mut code = self.files_in(&["exercises", "projects", "solutions", ".backlings/starts"]);
        code.retain(|name, _| !name.contains("/.replaced/"));
        State {
            code,
            progress: self.progress().clone(),
        }
    }

    fn files_in(&self, dirs: &[&str]) -> Files {
        let workspace = &self.context.workspace;
        let mut files = Files::new();
        for dir in dirs.iter().map(|dir| workspace.root().join(dir)) {
            if dir.exists() {
                for_each_file(&dir, &mut |path| {
                    files.insert(
                        workspace.display_path(&path),
                        fs::read_to_string(&path).unwrap(),
                    );
                });
            }
        }
        files
    }

    /// Returns what `git commit -a` would commit: no file that is new since `base`.
    pub fn files_without_new_ones(&self, base: &Files) -> Files {
        let mut files = self.tracked_files();
        files.retain(|name, _| base.contains_key(name));
        files
    }

    pub fn derived(&self) -> Derived {
        let store = &self.context.store;
        let quiz = QuizLog::read(&self.context.workspace.state()).unwrap();
        Derived {
            activity: backlings_study::activity(&self.context.course, store).unwrap(),
            cards: NAMES
                .map(|card| quiz.schedule([&card.into()], &TimeZone::UTC))
                .into(),
            to_undo: self.operations(Direction::Undo),
            to_redo: self.operations(Direction::Redo),
        }
    }

    pub fn operations(&self, direction: Direction) -> Vec<Operation> {
        let context = &self.context;
        let all = rewind::reversals(
            &context.workspace,
            &context.course,
            &context.store,
            direction,
        );
        all.unwrap()
            .iter()
            .map(|it| it.operation().clone())
            .collect()
    }

    pub fn reverse(&mut self, direction: Direction) {
        allow_usage_error(self.try_to_reverse(direction));
    }

    pub fn try_to_reverse(&mut self, direction: Direction) -> anyhow::Result<()> {
        let context = &mut self.context;
        let next = rewind::next_reversal(
            &context.workspace,
            &context.course,
            &context.store,
            direction,
        )?;
        next.perform(&mut context.store).map(drop)
    }

    pub fn perform(&mut self, action: Action) {
        allow_usage_error(self.try_to_perform(action));
    }

    fn try_to_perform(&mut self, action: Action) -> anyhow::Result<()> {
        let context = &mut self.context;
        let exercises = context.course.exercises().to_vec();
        let find = |name: &str| exercises.iter().find(|it| it.name == name).unwrap();

        match action {
            Action::Attempt {
                name,
                edit,
                passing,
            } => {
                append_edit(&main_file(context, find(name)), edit);
                attempt(context, find(name), passing)?;
            }
            Action::Edit(name, edit) => append_edit(&main_file(context, find(name)), edit),
            Action::AddFile(name, edit) => {
                let file = ["helper.rs", "more/deep.rs"][edit as usize % 2];
                let dir = context.workspace.root().join(find(name).code_dir());
                append_edit(&dir.join(file), edit);
            }
            Action::Delete(name) => {
                let path = main_file(context, find(name));
                if path.exists() {
                    fs::remove_file(path)?;
                }
            }
            Action::Hint(name) => {
                let next = context.store.progress().hints_shown(name).min(1) as usize;
                let copy = WorkingCopy::new(&context.workspace, &context.course, find(name));
                feedback::record_hint(copy, next, &mut context.store)?;
            }
            Action::SeeSolution(name) => {
                let entry = Entry::event(Timestamp::now(), name, Event::Solution);
                context.store.record(&entry)?;
            }
            Action::RateCard(card, rating) => {
                QuizLog::read(&context.workspace.state())?.record(
                    card,
                    rating,
                    Timestamp::now(),
                )?;
            }
            Action::Browse(name) => context.store.browse(|it| it.set_current(name))?,
            Action::Schedule(hours) => context.store.update(|progress| {
                progress.plan =
                    toml::from_str(&format!("start = '2026-01-05'\nhours = {hours}")).ok();
            })?,
            Action::Restart => context.store = open_store(&context.workspace),
            Action::Reset(name) => drop(rewind::reset_selected(context, &[find(name).clone()])?),
            Action::ResetPart(name) => {
                let copy = WorkingCopy::new(&context.workspace, &context.course, find(name));
                rewind::reset_part(copy, &mut context.store)?;
            }
            Action::ResetSeveral(bits) => {
                let chosen = (0..NAMES.len()).filter(|index| bits & (1 << index) != 0);
                rewind::reset_selected(
                    context,
                    &Vec::from_iter(chosen.map(|index| find(NAMES[index]).clone())),
                )?;
            }
            Action::StartOver => {
                rewind::start_over(context)?;
                assert_is_at_the_start(context);
            }
            Action::Restore(name, number) => {
                let copy = WorkingCopy::new(&context.workspace, &context.course, find(name));
                let choice = rewind::CodeChoice::Number(number.try_into()?);
                let code = rewind::find_earlier_code(copy, Some(&choice), &context.store)?;
                rewind::restore(copy, &code, &mut context.store)?;
            }
            Action::Review(name) => drop(rewind::reset_for_review(context, find(name))?),
            Action::Skip(name, skip) => drop(planning::set_skipped(
                &context.workspace,
                &context.course,
                &mut context.store,
                &[name.into()],
                skip,
            )?),
            Action::Join(name) => {
                let project = ProjectCode::new(&context.workspace, &context.course, find(name));
                project.reset_to_language(
                    Language::Rust,
                    OperationKind::Join,
                    &mut context.store,
                )?;
            }
            Action::Take(name) => {
                let project = ProjectCode::new(&context.workspace, &context.course, find(name));
                project.take_reference(Language::Rust, &mut context.store)?;
            }
        }
        Ok(())
    }

    /// Asserts that each file with an edit is still in place or in a snapshot.
    pub fn assert_edits_are_kept(&self, before: &State) {
        let now = self.files_in(&["exercises", "projects", ".backlings/attempts"]);
        for (name, text) in &before.code {
            if text.contains(MARK) && !name.starts_with(".backlings") {
                assert!(now.values().any(|kept| kept == text), "{name} is lost");
            }
        }
    }

    /// Returns the progress that the history alone gives.
    pub fn replayed(&self) -> Progress {
        let dir = TempDir::new().unwrap();
        let history = self.context.workspace.state().join("history.jsonl");
        fs::copy(history, dir.path().join("history.jsonl")).unwrap();
        Store::open(dir.path()).unwrap().0.progress().clone()
    }

    pub fn assert_consistent(&self) {
        let Context {
            workspace,
            course,
            store,
            ..
        } = &self.context;
        let progress = store.progress();
        assert_eq!(open_store(workspace).progress(), progress);

        let mut replayed = self.replayed();
        if workspace.state().join("local/browsing.json").exists() {
            replayed.current.clone_from(&progress.current);
            replayed.return_to.clone_from(&progress.return_to);
        }
        assert_eq!(replayed, *progress);

        let listed = planning::select(&self.context, &["status=done".into()]).unwrap();
        assert_eq!(listed.len(), progress.done.len());
        assert!(progress.review.keys().all(|name| progress.is_done(name)));

        assert_eq!(
            setup::refresh_roadmap(workspace, course, store).messages(),
            [""; 0]
        );
        let index = fs::read_to_string(workspace.root().join("ROADMAP.md")).unwrap();
        let steps_done = Sequence::of(course, progress).completion().done;
        assert_eq!(checked_steps(&index), steps_done, "{index}");
    }
}

/// Counts the steps that `ROADMAP.md` checks off. An item shows how many of its parts have passed,
/// unless they are listed below it.
fn checked_steps(index: &str) -> usize {
    let mut steps = 0;
    for item in index.split("\n- ") {
        if item.contains("\n  - ") {
            steps += item.matches("\n  - [x]").count();
        } else if item.starts_with('[') {
            let parts = item.split(", ").find_map(|it| it.strip_suffix(" parts"));
            steps += match parts.and_then(|credit| credit.split_once('/')) {
                Some((passed, _)) => passed.parse().unwrap(),
                None => usize::from(item.starts_with("[x]")),
            };
        }
    }
    steps
}

fn open_store(workspace: &Workspace) -> Store {
    let (store, notices) = Store::open(&workspace.state()).unwrap();
    assert_eq!(notices, []);
    store
}

/// A command may refuse an action, such as the review of an exercise that hasn't passed.
fn allow_usage_error(result: anyhow::Result<()>) {
    if let Err(error) = result {
        assert!(error.is::<UsageError>(), "{error:#}");
    }
}

fn main_file(context: &Context, exercise: &Exercise) -> std::path::PathBuf {
    let root = context.workspace.root();
    if exercise.is_stage() {
        root.join(exercise.code_dir()).join("src/main.rs")
    } else {
        root.join(exercise.main_path())
    }
}

fn append_edit(path: &Path, number: u32) {
    let text = fs::read_to_string(path).unwrap_or_default();
    write(
        path,
        &format!("{text}const _: &str = \"{MARK} {number}\";\n"),
    );
}

fn attempt(context: &mut Context, exercise: &Exercise, passing: usize) -> anyhow::Result<()> {
    let sources = context.sources(exercise)?;
    let mut verdict = Verdict::empty(&exercise.name, sources.hash);
    verdict.parts = exercise.parts.clone();
    verdict.expected = TESTS.map(String::from).into();
    verdict.passed = verdict.expected[..passing].to_vec();
    verdict.kind = if passing == TESTS.len() {
        VerdictKind::Passed
    } else {
        VerdictKind::TestsFailed
    };

    let copy = WorkingCopy::new(&context.workspace, &context.course, exercise);
    let recorded = judging::record(
        copy,
        &verdict.into(),
        &sources,
        Occasion::Attempt,
        &mut context.store,
    );
    assert_eq!(recorded.warnings, [""; 0]);
    Ok(())
}

fn assert_is_at_the_start(context: &Context) {
    let progress = context.store.progress();
    assert_eq!(progress.current.as_deref(), Some(NAMES[0]));
    assert!(progress.done.is_empty() && progress.parts.is_empty() && progress.hints.is_empty());
    assert!(NAMES.iter().all(|name| !progress.is_skipped(name)));

    let solutions = fs::read_dir(context.workspace.root().join("solutions"));
    assert_eq!(solutions.map_or(0, Iterator::count), 0);
    for exercise in context.course.exercises() {
        let code = fs::read_to_string(main_file(context, exercise)).unwrap_or_default();
        assert!(!code.contains(MARK), "{} was not reset", exercise.name);
    }
}
