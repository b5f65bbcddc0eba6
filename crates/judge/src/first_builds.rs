//! Builds the dependencies of projects and Go exercises in the background. That takes a minute or
//! more, so a save must not cancel it.

use std::collections::HashMap;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex};
use std::thread::{self, JoinHandle};
use std::time::Duration;

use backlings_base::supervise::Cancel;
use backlings_base::sync::{self, lock};

use crate::{EnvironmentError, JudgeError, JudgeStep};

/// What has to be built once before the learner's code.
pub(crate) trait Dependencies: Clone + Send + 'static {
    /// Returns the build directory, which has one build at a time.
    fn dir(&self) -> &Path;
    /// Identifies the inputs of the build.
    fn dependencies_key(&self) -> String;
    fn is_built(&self) -> bool;
    /// Builds them, and reports the progress in `state`. An early build gets one core.
    fn build(&self, is_early: bool, quit: &Cancel, state: &Mutex<State>) -> Result<(), JudgeError>;
}

/// The latest background build of each build directory. Dropping this value cancels them.
#[derive(Default)]
pub(crate) struct FirstBuilds {
    builds: Mutex<HashMap<PathBuf, FirstBuild>>,
    quit: Cancel,
}

struct FirstBuild {
    key: String,
    state: Arc<Mutex<State>>,
    thread: JoinHandle<()>,
}

#[derive(Clone)]
pub(crate) enum State {
    Building {
        done: usize,
        total: usize,
        name: String,
    },
    /// Another process holds cargo's lock.
    Blocked,
    Finished(Result<(), EnvironmentError>),
}

impl FirstBuilds {
    /// Starts a build of dependencies that will be needed soon, unless one was already tried.
    /// Returns whether there is nothing left to do.
    pub(crate) fn prepare(&self, build: &impl Dependencies) -> bool {
        if build.is_built() {
            return true;
        }
        let mut builds = lock(&self.builds);
        if !builds.contains_key(build.dir())
            && let Ok(started) = self.spawn(build, true)
        {
            builds.insert(build.dir().into(), started);
        }
        builds
            .get(build.dir())
            .is_none_or(|it| it.thread.is_finished())
    }

    /// Waits until the dependencies are built. If the wait is canceled, the build continues. An
    /// error in the learner's files is left for the regular build to report.
    pub(crate) fn wait(
        &self,
        build: &impl Dependencies,
        group: &str,
        cancel: &Cancel,
        on: &mut dyn FnMut(JudgeStep),
    ) -> Result<(), JudgeError> {
        const POLL_INTERVAL: Duration = Duration::from_millis(20);
        while !build.is_built() {
            let (key, state) = self.running_or_new(build)?;
            let result = loop {
                let state = lock(&state).clone();
                match state {
                    State::Finished(result) => break result,
                    _ if cancel.is_cancelled() => {
                        return Err(JudgeError::Cancelled);
                    }
                    State::Blocked => on(JudgeStep::WaitingForCargo),
                    State::Building { done, total, name } => on(JudgeStep::Dependencies {
                        group: group.into(),
                        done,
                        total,
                        name,
                    }),
                }
                thread::sleep(POLL_INTERVAL);
            };
            // The manifest may have changed while an earlier version was being built.
            if key == build.dependencies_key() {
                return Ok(result?);
            }
        }
        Ok(())
    }

    fn running_or_new(
        &self,
        build: &impl Dependencies,
    ) -> Result<(String, Arc<Mutex<State>>), EnvironmentError> {
        let mut builds = lock(&self.builds);
        let is_running = |it: &FirstBuild| !matches!(*lock(&it.state), State::Finished(_));
        if !builds.get(build.dir()).is_some_and(is_running) {
            builds.insert(build.dir().into(), self.spawn(build, false)?);
        }
        let current = &builds[build.dir()];
        Ok((current.key.clone(), Arc::clone(&current.state)))
    }

    fn spawn(
        &self,
        build: &impl Dependencies,
        is_early: bool,
    ) -> Result<FirstBuild, EnvironmentError> {
        let state = Arc::new(Mutex::new(State::Building {
            done: 0,
            total: 0,
            name: String::new(),
        }));
        let key = build.dependencies_key();
        let (build, shared, quit) = (build.clone(), Arc::clone(&state), self.quit.clone());
        let work = move || {
            let result = build
                .build(is_early, &quit, &shared)
                .map_err(|error| match error {
                    JudgeError::Environment(error) => error,
                    JudgeError::Cancelled => {
                        EnvironmentError::new("the build was canceled", "save again")
                    }
                });
            *lock(&shared) = State::Finished(result);
        };
        let thread = sync::spawn("first build", work);
        let thread = thread.map_err(|error| EnvironmentError::no_thread(&error))?;
        Ok(FirstBuild { key, state, thread })
    }
}

impl Drop for FirstBuilds {
    fn drop(&mut self) {
        self.quit.cancel();
        for (_, build) in lock(&self.builds).drain() {
            let _ = build.thread.join();
        }
    }
}
