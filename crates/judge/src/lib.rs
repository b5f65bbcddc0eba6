//! Compiles an exercise, runs its tests and returns a verdict. Watch mode and all other commands
//! share this code path.

mod cache;
mod cleanup;
mod context;
mod deps;
pub mod external;
pub mod failed_line;
mod file_notes;
pub mod labs;
mod languages;
mod left_out;
mod mistakes;
mod pipeline;
pub mod prebuilt;
pub mod project;
mod runner;
mod sources;
mod toolchains;
mod trace;
mod verdict;

pub use cache::fingerprint::Fingerprints;
pub use cache::passes::PassCache;
pub use cache::{disk_use, fingerprint};
pub use context::plan::{StageScope, TestFilter, TestPlan};
pub use context::reproduction::Invocation;
pub use context::request::Request;
pub use context::untrusted;
pub use context::untrusted::Confirmed;
pub use deps::cargo_config::group_env;
pub use deps::install_kit;
pub use external::inventory::keep_inventory;
pub use external::line_buffer;
pub use labs::needs;
pub use labs::needs::{needed_servers, unavailable};
pub use mistakes::certainty::Certainty;
pub use pipeline::linters::{self, clippy};
pub use pipeline::own_main::{MainRun, OwnMain};
pub use pipeline::recheck::{Rechecked, recheck};
pub use pipeline::server::ServerBuild;
pub use pipeline::{self_test, server};
pub use project::{ProjectExercise, Service};
pub use runner::failure::BACKTRACE_NOTE;
pub use runner::test_limits;
pub use sources::project::tree::ProjectTree;
pub use sources::project::{
    Listing as ProjectListing, PROJECT_JOURNAL, PROJECT_STAGING, config as project_config,
    editor_files, gitignore, list as list_project, read as read_project,
};
pub use sources::ticket::TicketDirs;
pub use sources::walk::all_files;
pub use sources::{Sources, Unreadable, added_files};
pub use sources::{formatting, rust_source};
pub use toolchains::go::for_exercises::GoToolchain;
pub use toolchains::python::Python;
pub use toolchains::rust::{Overrides, Toolchain, clean_env, set_env};
pub use verdict::environment_error::{INSTALL_C_TOOLCHAIN, JudgeError};
pub use verdict::markers;
pub use verdict::sections::{Section, SectionKind};
pub use verdict::{
    Diagnostic, EnvironmentError, Failure, Frame, KnownMistake, Level, TestOutput, TimeLimit,
    Trace, TraceKind, Verdict, VerdictKind,
};

use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use context::foreground::Foreground;
use context::plan::COMPLETE;
use context::untrusted::Trust;
use deps::Groups;
use deps::first_builds::FirstBuilds;
use labs::Servers;
use pipeline::self_test::triage::{self, Triage};
use prebuilt::Executable;
use toolchains::lookup::Lookup;
use toolchains::rust::workarounds::Workarounds;

use backlings_base::fs_util;
use backlings_base::supervise::{Cancel, Cancelled, Supervisor};
use backlings_course::{Course, Exercise, LabServer, Runner};
use languages::{driver, go, python, rust};
use pipeline::rerun;
use toolchains::rust::rustc;

/// The name of the cache in the state directory.
const CACHE: &str = "cache";

/// The judge's current activity, for progress reporting.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum JudgeStep {
    /// Waiting for another process that is judging the same exercise or building dependencies.
    Waiting,
    /// Waiting for another cargo process that is using the project's target directory.
    WaitingForCargo,
    /// Building the revision of the project that a stage began from.
    PreviousRevision,
    /// Building the exercise's dependencies.
    Dependencies {
        of: Dependent,
        /// The number of crates built so far.
        done: usize,
        /// The total number of crates, or 0 if it is not known yet.
        total: usize,
        /// The most recently built crate.
        name: String,
    },
    /// Running rustc.
    Compiling,
    /// Waiting for a lab's server to start.
    StartingServer(LabServer),
    /// Running the tests.
    Testing {
        /// The number of finished tests.
        done: usize,
        /// The total number of tests.
        total: usize,
    },
    /// A stage's own tests have passed, and the earlier stages' tests are running.
    Regressions {
        /// The number of the stage's own tests.
        passed: usize,
        /// The number of earlier stages that have been tested.
        done: usize,
        /// The number of earlier stages.
        total: usize,
    },
    /// A stage's own tests have passed, and some of them are running again, for longer.
    Soak {
        /// The number of the stage's own tests.
        passed: usize,
    },
    /// A test failed while others may still be running. Only interactive runs report this.
    Failed(Failure),
    /// The tests of a part and of the earlier ones have passed, and those of the next part are about
    /// to run. This is the verdict so far. Only a plan with an open part reports this.
    PartPassed(Box<Verdict>),
}

/// What needs the dependencies that are being built. A stage waits for both kinds in turn.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Dependent {
    /// The exercises or tests that share this dependency group.
    Group(String),
    /// The project with this name.
    Project(String),
}

/// Judges exercises. It can be shared between threads to judge several at once.
#[derive(Clone)]
pub struct Judge {
    supervisor: Supervisor,
    dir: PathBuf,
    cache: PathBuf,
    groups: Arc<Groups>,
    servers: Arc<Servers>,
    first_builds: Arc<FirstBuilds>,
    foreground: Arc<Foreground>,
    /// The directory with the code that each of the learner's stages began from. It is set if
    /// `dir` is a learner's workspace.
    stage_starts: Option<PathBuf>,
    /// Whether to use the prebuilt tests that match the course, instead of compiling them.
    uses_prebuilt_tests: bool,
    toolchain: Lookup<Toolchain>,
    python: Lookup<Python>,
    go: Lookup<GoToolchain>,
    /// If set, randomized tests run only the case with this seed.
    seed: Option<u64>,
    trust: Trust,
    /// Whether to use incremental compilation.
    incremental: bool,
    plan: TestPlan,
    invocation: Invocation,
}

/// The way from an exercise's sources to its verdict.
#[derive(Clone, Copy)]
enum Pipeline<'a> {
    Standalone,
    Project(ProjectExercise<'a>),
    Python,
    Go,
}

impl<'a> Pipeline<'a> {
    fn of(exercise: &'a Exercise) -> Self {
        match exercise.runner() {
            Runner::Rust => ProjectExercise::of(exercise).map_or(Self::Standalone, Self::Project),
            Runner::Python => Self::Python,
            Runner::Go => Self::Go,
        }
    }
}

impl Request<'_> {
    /// Like [`Judge::judge`], but compiles once and runs the tests `times` times. If the code
    /// doesn't build, there may be only one verdict.
    pub fn judge_repeatedly(&self, times: u32) -> Result<Vec<Verdict>, Cancelled> {
        let mut verdicts = match Pipeline::of(self.exercise) {
            Pipeline::Standalone => self.judge_standalone(times)?,
            Pipeline::Project(stage) => {
                let request = self.for_stage(stage);
                self.with_triage(|verdict| project::attempt(&request, times, verdict))?
            }
            Pipeline::Python => driver::verdicts(self, python::run, times)?,
            Pipeline::Go => driver::verdicts(self, go::run, times)?,
        };

        for verdict in &mut verdicts {
            verdict.check_cancelled(self.cancel)?;
            rerun::explain(self, verdict)?;
            file_notes::add(&self.judge.dir, self.exercise, self.sources, verdict);
        }
        Ok(verdicts)
    }

    fn judge_standalone(&self, times: u32) -> Result<Vec<Verdict>, Cancelled> {
        let mut verdicts = self.with_triage(|verdict| rust::attempt(self, times, verdict))?;
        for verdict in &mut verdicts {
            verdict.catch(self_test::solution::check(self, verdict))?;
        }
        Ok(verdicts)
    }

    /// Calls `attempt`, and calls it once more if the environment had to be repaired.
    fn with_triage(
        &self,
        attempt: impl Fn(&mut Verdict) -> Result<Option<Vec<Verdict>>, JudgeError>,
    ) -> Result<Vec<Verdict>, Cancelled> {
        let run = || match self.build_with(&attempt)? {
            Ok(verdicts) => Ok(verdicts),
            Err(failed_build) => Ok(vec![failed_build]),
        };

        let workarounds = self.judge.workarounds();
        let mut verdicts = run()?;

        for verdict in &mut verdicts {
            let triaged = triage::triage(self, verdict, &workarounds);
            if verdict.catch(triaged)? == Some(Triage::Retry) {
                log::info!("{}: retrying after a repair", self.exercise.name);
                return run();
            }
        }
        Ok(verdicts)
    }
}

impl Judge {
    /// Creates a judge that stores its cache under `state` and uses the toolchain that is active in
    /// `dir`.
    pub fn new(supervisor: Supervisor, dir: &Path, state: &Path) -> Self {
        let cache = state.join(CACHE);
        let groups = Groups::new(supervisor.clone(), &state.join("kit"), &cache);
        Self {
            servers: Arc::new(Servers::new(supervisor.clone())),
            supervisor,
            dir: dir.into(),
            cache,
            groups: Arc::new(groups),
            first_builds: Arc::default(),
            foreground: Arc::default(),
            stage_starts: None,
            uses_prebuilt_tests: false,
            toolchain: Lookup::new(),
            python: Lookup::new(),
            go: Lookup::new(),
            seed: None,
            trust: Trust::Trusted,
            incremental: rustc::prefers_incremental(),
            plan: COMPLETE.clone(),
            invocation: Invocation::default(),
        }
    }

    /// Returns a judge that shares this one's dependencies but has its own staging directory, so
    /// that both can judge the same exercise concurrently.
    #[must_use]
    pub fn for_worker(&self, name: &str) -> Self {
        Self {
            cache: self.cache.join(name),
            ..self.clone()
        }
    }

    /// Returns a judge for the next run of a command that keeps running, such as watch mode. It looks
    /// for missing toolchains again, and stops waiting for them once `cancel` is canceled.
    #[must_use]
    pub fn for_run(&self, cancel: &Cancel) -> Self {
        Self {
            toolchain: self.toolchain.for_run(cancel),
            python: self.python.for_run(cancel),
            go: self.go.for_run(cancel),
            ..self.clone()
        }
    }

    /// Returns a judge that runs tests according to `plan`. By default, every test runs to
    /// completion.
    #[must_use]
    pub fn with_plan(&self, plan: TestPlan) -> Self {
        Self {
            plan,
            ..self.clone()
        }
    }

    /// Returns a judge that checks a stage in the background, continuing from its provisional `pass`.
    /// It has its own servers, so that it never resets one that the learner is inspecting.
    #[must_use]
    pub fn for_background(&self, pass: Option<Verdict>) -> Self {
        let plan = TestPlan {
            stage_scope: StageScope::Background(pass.map(Arc::new)),
            ..TestPlan::interactive(None, false)
        };
        Self {
            servers: Arc::new(Servers::new(self.supervisor.clone())),
            ..self.with_plan(plan)
        }
    }

    /// Builds projects in the learner's own directories, and finds the code that each stage began
    /// from in `dir`. Otherwise, a stage's sources are written to the cache, and its previous
    /// revision is the reference.
    #[must_use]
    pub fn with_own_projects(self, dir: PathBuf) -> Self {
        Self {
            stage_starts: Some(dir),
            ..self
        }
    }

    /// Uses the [`prebuilt`] tests of this installation wherever they match the course.
    #[must_use]
    pub fn with_prebuilt_tests(self) -> Self {
        Self {
            uses_prebuilt_tests: true,
            ..self
        }
    }

    /// Makes the commands that reproduce a failure match how the learner runs backlings.
    #[must_use]
    pub fn with_invocation(self, invocation: Invocation) -> Self {
        Self { invocation, ..self }
    }

    /// Makes randomized tests run only the case with this seed.
    #[must_use]
    pub fn with_seed(self, seed: Option<u64>) -> Self {
        Self { seed, ..self }
    }

    /// Disables incremental compilation, which is faster when an exercise is compiled only two or
    /// three times.
    #[must_use]
    pub fn without_incremental(self) -> Self {
        Self {
            incremental: false,
            ..self
        }
    }

    /// Returns the directory whose toolchain the judge uses.
    pub fn dir(&self) -> &Path {
        &self.dir
    }

    pub fn supervisor(&self) -> &Supervisor {
        &self.supervisor
    }

    /// Returns the servers for labs, which run until this judge and all of its clones are dropped.
    pub fn servers(&self) -> &Servers {
        &self.servers
    }

    /// Judges `sources` as a solution to `exercise`. Environment errors are reported in the
    /// verdict, so this fails only if it is canceled.
    pub fn judge(
        &self,
        course: &Course,
        exercise: &Exercise,
        sources: &Sources,
        cancel: &Cancel,
        on: &mut dyn FnMut(JudgeStep),
    ) -> Result<Verdict, Cancelled> {
        let request = self
            .request(course, exercise, sources, cancel)
            .reporting(on);
        let run = || Ok(request.judge_repeatedly(1)?.remove(0));

        if self.plan.is_background() {
            run()
        } else {
            self.foreground.run(run)
        }
    }

    /// Starts building an upcoming exercise's dependencies in the background. Returns whether they
    /// are already built.
    pub fn prepare(&self, course: &Course, exercise: &Exercise) -> bool {
        match Pipeline::of(exercise) {
            Pipeline::Standalone => self.prepare_group(course, exercise),
            Pipeline::Project(stage) => {
                // A project takes much longer to build than its tests' crates, so both start at once.
                let is_group_ready = self.prepare_group(course, exercise);
                let is_project_ready = project::prepare(self, &stage);
                is_group_ready && is_project_ready
            }
            Pipeline::Python => true,
            Pipeline::Go => go::prepare(self, course),
        }
    }

    fn prepare_group(&self, course: &Course, exercise: &Exercise) -> bool {
        if self.has_prebuilt_tests(course, exercise) {
            return true;
        }
        let Ok(toolchain) = self.toolchain() else {
            return false;
        };

        let group = course.group(exercise);
        self.groups.prepare(group, course.bundle(), toolchain)
    }

    /// Returns the toolchain. A successful lookup is cached, and a failed one is only retried in
    /// the [next run](Self::for_run).
    ///
    /// # Errors
    /// Fails with installation instructions if there is no usable toolchain.
    pub fn toolchain(&self) -> Result<&Toolchain, EnvironmentError> {
        let dir = self.dir.clone();
        let cache = self.cache.clone();
        self.toolchain
            .get(move || Toolchain::find_cached(&dir, &cache))
    }

    /// Returns the Python interpreter, which is cached like the [toolchain](Self::toolchain).
    ///
    /// # Errors
    /// Fails with installation instructions if there is no usable interpreter.
    pub fn python(&self) -> Result<&Python, EnvironmentError> {
        let dir = self.dir.clone();
        let cache = self.cache.clone();
        self.python.get(move || Python::find_cached(&dir, &cache))
    }

    /// Returns the Go toolchain, or an error with installation instructions.
    pub fn go(&self) -> Result<&GoToolchain, EnvironmentError> {
        let dir = self.dir.clone();
        self.go.get(move || GoToolchain::find(&dir))
    }

    /// Identifies the compiler or interpreter of a runner, for [`Fingerprints::verdict`].
    ///
    /// # Errors
    /// Fails with installation instructions if there is none.
    pub fn compiler(&self, runner: Runner) -> Result<String, EnvironmentError> {
        Ok(match runner {
            Runner::Rust => self.toolchain()?.describe(),
            Runner::Python => format!("Python {}", self.python()?.version),
            Runner::Go if self.go()?.c_compiler.is_some() => format!("Go {}", self.go()?.version),
            Runner::Go => format!("Go {} without a C compiler", self.go()?.version),
        })
    }

    /// Like [`Self::compiler`], but also succeeds if the exercise can be judged without one.
    ///
    /// # Errors
    /// Fails with installation instructions if the exercise needs a compiler and there is none.
    pub fn compiler_for(
        &self,
        course: &Course,
        exercise: &Exercise,
    ) -> Result<String, EnvironmentError> {
        let error = match self.compiler(exercise.runner()) {
            Ok(compiler) => return Ok(compiler),
            Err(error) => error,
        };

        if !exercise.needs().writes_rust() && self.has_prebuilt_tests(course, exercise) {
            return Ok("prebuilt".into());
        }
        Err(prebuilt::explain(self, exercise, error))
    }

    /// Returns the toolchain for compiling the exercise's tests. If prebuilt tests should have made
    /// that unnecessary, the error says what is wrong with them.
    fn toolchain_for(&self, exercise: &Exercise) -> Result<&Toolchain, EnvironmentError> {
        self.toolchain()
            .map_err(|error| prebuilt::explain(self, exercise, error))
    }

    fn has_prebuilt_tests(&self, course: &Course, exercise: &Exercise) -> bool {
        self.prebuilt_binary(course, exercise).is_some()
    }

    fn prebuilt_binary(&self, course: &Course, exercise: &Exercise) -> Option<Executable> {
        // Untrusted code gets tests that write receipts, and those are compiled for each run.
        if !self.uses_prebuilt_tests || self.trust != Trust::Trusted {
            return None;
        }
        prebuilt::find(course, exercise)
    }

    /// Returns the linker to use, if it is not rustc's default.
    pub fn linker(&self) -> Option<String> {
        self.workarounds().linker
    }

    /// Returns the saved workarounds for this machine.
    fn workarounds(&self) -> Workarounds {
        match self.toolchain() {
            Ok(toolchain) => Workarounds::load(&self.groups.cache, toolchain),
            Err(_) => Workarounds::default(),
        }
    }

    /// Creates a directory in the cache, and returns its path.
    pub fn cache_dir(&self, name: &str) -> io::Result<PathBuf> {
        let path = self.cache.join(name);
        fs_util::create_dir_all(&path)?;
        Ok(path)
    }
}

/// Asserts at compile time that a [`Judge`] can be shared between threads.
const _: () = {
    const fn shared<T: Send + Sync>() {}
    shared::<Judge>();
    shared::<Arc<Judge>>();
};
