//! Builds dependency groups, and the dependencies of projects and Go exercises, in the background.
//! That takes a minute or more, so a save must not cancel it.

use std::collections::HashMap;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex};
use std::thread::{self, JoinHandle};
use std::time::Duration;

use backlings_base::supervise::Cancel;
use backlings_base::sync::{self, lock};

use crate::{EnvironmentError, JudgeError, JudgeStep, Request};

/// What has to be built once before the learner's code.
pub(crate) trait Dependencies: Clone + Send + 'static {
    /// Returns where the result goes. Each path has one build at a time.
    fn dir(&self) -> &Path;
    /// Identifies the inputs of the build.
    fn dependencies_key(&self) -> String;
    fn is_built(&self) -> bool;
    /// Builds them, and reports the progress in `state`. An early build gets one core.
    fn build(&self, is_early: bool, quit: &Cancel, state: &Mutex<State>) -> Result<(), JudgeError>;
}

/// The latest background build for each path. Dropping this value cancels them.
#[derive(Default)]
pub(crate) struct FirstBuilds {
    builds: Mutex<HashMap<PathBuf, FirstBuild>>,
}

struct FirstBuild {
    key: String,
    /// Whether no exercise has asked for the build yet.
    is_early: bool,
    quit: Cancel,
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
    /// Another backlings process is building in the same directory.
    Waiting,
    Finished(Result<(), JudgeError>),
}

const STARTING: State = State::Building {
    done: 0,
    total: 0,
    name: String::new(),
};

/// Takes a lock with `acquire`, which calls its argument while it waits, and shows that in `state`.
pub(crate) fn take_turn<T>(state: &Mutex<State>, acquire: impl FnOnce(&mut dyn FnMut()) -> T) -> T {
    let acquired = acquire(&mut || *lock(state) = State::Waiting);
    *lock(state) = STARTING;
    acquired
}

impl FirstBuilds {
    /// Starts a build of dependencies that will be needed soon, unless one was already tried.
    /// Returns whether there is nothing left to do.
    pub(crate) fn prepare(&self, build: &impl Dependencies) -> bool {
        if build.is_built() {
            return true;
        }
        let mut builds = lock(&self.builds);
        let was_stopped = |it: &FirstBuild| it.quit.is_cancelled() && it.thread.is_finished();
        if builds.get(build.dir()).is_none_or(was_stopped)
            && let Ok(started) = Self::spawn(build, true)
        {
            builds.insert(build.dir().into(), started);
        }
        builds
            .get(build.dir())
            .is_none_or(|it| it.thread.is_finished())
    }

    /// Stops the early builds other than `build`. They resume when they are next asked for.
    pub(crate) fn make_way_for(&self, build: &impl Dependencies) {
        for (dir, other) in lock(&self.builds).iter_mut() {
            if dir == build.dir() {
                other.is_early = false;
            } else if other.is_early && !other.thread.is_finished() {
                other.quit.cancel();
            }
        }
    }

    /// Waits until the dependencies are built. If the wait is canceled, the build continues. An
    /// error in the learner's files is left for the regular build to report.
    pub(crate) fn wait(
        &self,
        build: &impl Dependencies,
        group: &str,
        request: &Request<'_>,
    ) -> Result<(), JudgeError> {
        const POLL_INTERVAL: Duration = Duration::from_millis(20);
        while !build.is_built() {
            let (key, state) = self.running_or_new(build)?;
            // Report the build even if it is waiting or has already ended.
            let mut latest = STARTING;
            let result = loop {
                match latest {
                    State::Finished(result) => break result,
                    _ if request.cancel.is_cancelled() => {
                        return Err(JudgeError::Cancelled);
                    }
                    State::Waiting => request.report(JudgeStep::Waiting),
                    State::Blocked => request.report(JudgeStep::WaitingForCargo),
                    State::Building { done, total, name } => {
                        request.report(JudgeStep::Dependencies {
                            group: group.into(),
                            done,
                            total,
                            name,
                        })
                    }
                }
                thread::sleep(POLL_INTERVAL);
                latest = lock(&state).clone();
            };
            // The manifest may have changed in the meantime, or the build may have made way.
            if key == build.dependencies_key() && !matches!(result, Err(JudgeError::Cancelled)) {
                return result;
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
            builds.insert(build.dir().into(), Self::spawn(build, false)?);
        }
        let current = &builds[build.dir()];
        Ok((current.key.clone(), Arc::clone(&current.state)))
    }

    fn spawn(build: &impl Dependencies, is_early: bool) -> Result<FirstBuild, EnvironmentError> {
        let state = Arc::new(Mutex::new(STARTING));
        let (key, quit) = (build.dependencies_key(), Cancel::new());
        let (build, shared, stop) = (build.clone(), Arc::clone(&state), quit.clone());
        let work = move || {
            let result = build.build(is_early, &stop, &shared);
            *lock(&shared) = State::Finished(result);
        };
        let thread = sync::spawn("first build", work);
        let thread = thread.map_err(|error| EnvironmentError::no_thread(&error))?;
        Ok(FirstBuild {
            key,
            is_early,
            quit,
            state,
            thread,
        })
    }
}

impl Drop for FirstBuilds {
    fn drop(&mut self) {
        lock(&self.builds).values().for_each(|it| it.quit.cancel());
        for (_, build) in lock(&self.builds).drain() {
            let _ = build.thread.join();
        }
    }
}
