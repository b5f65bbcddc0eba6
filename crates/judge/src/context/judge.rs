//! The judge's settings, and the toolchains, builds and servers that its runs share.

use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use backlings_base::fs_util;
use backlings_base::supervise::{Cancel, Supervisor};
use backlings_course::Runner;

use super::foreground::Foreground;
use super::plan::{COMPLETE, StageScope, TestPlan};
use super::reproduction::Invocation;
use super::untrusted::Trust;
use crate::cache::CACHE;
use crate::deps::Groups;
use crate::deps::first_builds::FirstBuilds;
use crate::labs::Servers;
use crate::toolchains::lookup::Lookup;
use crate::toolchains::rust::rustc;
use crate::toolchains::rust::workarounds::Workarounds;
use crate::{EnvironmentError, GoToolchain, Python, Toolchain, Verdict};

/// Judges exercises. It can be shared between threads to judge several at once.
#[derive(Clone)]
pub struct Judge {
    pub(crate) supervisor: Supervisor,
    pub(crate) dir: PathBuf,
    pub(crate) cache: PathBuf,
    pub(crate) groups: Arc<Groups>,
    pub(crate) servers: Arc<Servers>,
    pub(crate) first_builds: Arc<FirstBuilds>,
    pub(crate) foreground: Arc<Foreground>,
    /// The directory with the code that each of the learner's stages began from. It is set if
    /// `dir` is a learner's workspace.
    pub(crate) stage_starts: Option<PathBuf>,
    /// Whether to use the prebuilt tests that match the course, instead of compiling them.
    pub(crate) uses_prebuilt_tests: bool,
    toolchain: Lookup<Toolchain>,
    python: Lookup<Python>,
    go: Lookup<GoToolchain>,
    /// If set, randomized tests run only the case with this seed.
    pub(crate) seed: Option<u64>,
    pub(crate) trust: Trust,
    /// Whether to use incremental compilation.
    pub(crate) incremental: bool,
    pub(crate) plan: TestPlan,
    pub(crate) invocation: Invocation,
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

    /// Uses the prebuilt tests of this installation wherever they match the course.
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

    /// Returns the only seed that randomized tests run with, if there is one.
    pub fn seed(&self) -> Option<u64> {
        self.seed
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

    /// Returns the directory of the judge's cache.
    pub fn cache(&self) -> &Path {
        &self.cache
    }

    pub fn supervisor(&self) -> &Supervisor {
        &self.supervisor
    }

    /// Returns the servers for labs, which run until this judge and all of its clones are dropped.
    pub fn servers(&self) -> &Servers {
        &self.servers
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

    /// Identifies the compiler or interpreter of a runner, for [`crate::Fingerprints::verdict`].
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

    /// Returns the linker to use, if it is not rustc's default.
    pub fn linker(&self) -> Option<String> {
        self.workarounds().linker
    }

    /// Returns the saved workarounds for this machine.
    pub(crate) fn workarounds(&self) -> Workarounds {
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
