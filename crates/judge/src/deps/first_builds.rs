//! Builds dependency groups, and the dependencies of projects and Go exercises, in the background.
//! That takes a minute or more, so a save must not cancel it.

use std::collections::HashMap;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex};
use std::thread::{self, JoinHandle};
use std::time::Duration;

use backlings_base::supervise::Cancel;
use backlings_base::sync::{self, lock};

use crate::{Dependent, EnvironmentError, JudgeError, JudgeStep};

/// What has to be built once before the learner's code.
pub(crate) trait Dependencies: Clone + Send + 'static {
    /// Whether a restarted build reports what it had already compiled again, as cargo does.
    const RECOUNTS: bool = true;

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
    /// Whether no exercise has asked for the build yet.
    is_early: bool,
    handle: Handle,
    thread: JoinHandle<()>,
}

/// Follows a build and stops it.
#[derive(Clone)]
struct Handle {
    key: String,
    has_one_core: bool,
    quit: Cancel,
    state: Arc<Mutex<State>>,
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
        let was_stopped =
            |it: &FirstBuild| it.handle.quit.is_cancelled() && it.thread.is_finished();
        if builds.get(build.dir()).is_none_or(was_stopped)
            && let Ok(started) = Self::spawn(build, true)
        {
            builds.insert(build.dir().into(), started);
        }
        builds
            .get(build.dir())
            .is_none_or(|it| it.thread.is_finished())
    }

    pub(crate) fn is_building(&self) -> bool {
        let builds = lock(&self.builds);
        builds.values().any(|build| !build.thread.is_finished())
    }

    /// Stops the early builds other than `build`. They resume when they are next asked for.
    pub(crate) fn make_way_for(&self, build: &impl Dependencies) {
        for (dir, other) in lock(&self.builds).iter_mut() {
            if dir == build.dir() {
                other.is_early = false;
            } else if other.is_early && !other.thread.is_finished() {
                other.handle.quit.cancel();
            }
        }
    }

    /// Waits until the dependencies are built. If the wait is canceled, the build continues. An
    /// error in the learner's files is left for the regular build to report.
    pub(crate) fn wait(
        &self,
        build: &impl Dependencies,
        dependent: &Dependent,
        cancel: &Cancel,
        report: &dyn Fn(JudgeStep),
    ) -> Result<(), JudgeError> {
        self.follow(build, cancel, &mut |state| match state {
            State::Waiting => report(JudgeStep::Waiting),
            State::Blocked => report(JudgeStep::WaitingForCargo),
            State::Building { done, total, name } => report(JudgeStep::Dependencies {
                of: dependent.clone(),
                done,
                total,
                name,
            }),
            State::Finished(_) => {}
        })
    }

    /// Reports a build's states until it ends. An early build is restarted on all cores.
    fn follow<D: Dependencies>(
        &self,
        build: &D,
        cancel: &Cancel,
        on: &mut dyn FnMut(State),
    ) -> Result<(), JudgeError> {
        const POLL_INTERVAL: Duration = Duration::from_millis(20);

        let mut count = Count::default();
        while !build.is_built() {
            let running = self.running_or_new(build)?;
            let mut done_at_start = None;

            // Report the build even if it is waiting or has already ended.
            let mut state = STARTING;
            let result = loop {
                match state {
                    State::Finished(result) => break result,
                    _ if cancel.is_cancelled() => return Err(JudgeError::Cancelled),
                    State::Building { done, total, name } => {
                        // One crate can take a minute, so stop only when one has just finished.
                        if running.has_one_core && done < total {
                            match done_at_start {
                                None => done_at_start = Some(done),
                                Some(before) if done > before => running.quit.cancel(),
                                Some(_) => {}
                            }
                        }
                        on(count.advance(done, total, name));
                    }
                    State::Waiting | State::Blocked => on(state),
                }
                thread::sleep(POLL_INTERVAL);
                state = lock(&running.state).clone();
            };

            if running.key != build.dependencies_key() {
                // The manifest has changed in the meantime.
                count = Count::default();
                continue;
            }

            let was_stopped = matches!(result, Err(JudgeError::Cancelled));
            if !was_stopped {
                return result;
            }
            if !D::RECOUNTS {
                // The restarted build only reports the work that remains.
                count.offset = count.done;
            }
        }
        Ok(())
    }

    fn running_or_new(&self, build: &impl Dependencies) -> Result<Handle, EnvironmentError> {
        let mut builds = lock(&self.builds);
        let is_running = |it: &FirstBuild| !matches!(*lock(&it.handle.state), State::Finished(_));
        if !builds.get(build.dir()).is_some_and(is_running) {
            builds.insert(build.dir().into(), Self::spawn(build, false)?);
        }
        Ok(builds[build.dir()].handle.clone())
    }

    /// Starts a build on a new thread. An early build only uses one core.
    fn spawn(build: &impl Dependencies, is_early: bool) -> Result<FirstBuild, EnvironmentError> {
        let handle = Handle {
            key: build.dependencies_key(),
            has_one_core: is_early,
            quit: Cancel::new(),
            state: Arc::new(Mutex::new(STARTING)),
        };

        log::debug!(
            "{}: cache miss, building the dependencies (early: {is_early})",
            build.dir().display()
        );
        let build = build.clone();
        let thread_handle = handle.clone();
        let work = move || {
            let result = build.build(is_early, &thread_handle.quit, &thread_handle.state);
            *lock(&thread_handle.state) = State::Finished(result);
        };
        let thread = sync::spawn("first build", work);
        let thread = thread.map_err(|error| EnvironmentError::no_thread(&error))?;

        Ok(FirstBuild {
            is_early,
            handle,
            thread,
        })
    }
}

/// The progress that the learner sees, which doesn't go back when a build is restarted.
#[derive(Default)]
struct Count {
    done: usize,
    total: usize,
    /// The work of stopped builds that the current one doesn't count.
    offset: usize,
}

impl Count {
    fn advance(&mut self, done: usize, total: usize, name: String) -> State {
        self.total = self.total.max(total);
        self.done = self.done.max(self.offset + done);

        State::Building {
            done: self.done.min(self.total),
            total: self.total,
            name,
        }
    }
}

impl Drop for FirstBuilds {
    fn drop(&mut self) {
        for build in lock(&self.builds).values() {
            build.handle.quit.cancel();
        }
        for (_, build) in lock(&self.builds).drain() {
            let _ = build.thread.join();
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const TOTAL: usize = 5;

    /// A build that compiles its next crate once the test has seen the previous one.
    #[derive(Clone, Default)]
    struct Fake<const RECOUNTS: bool> {
        /// Whether each attempt was early.
        attempts: Arc<Mutex<Vec<bool>>>,
        compiled: Arc<Mutex<usize>>,
        seen: Arc<Mutex<usize>>,
    }

    impl<const RECOUNTS: bool> Dependencies for Fake<RECOUNTS> {
        const RECOUNTS: bool = RECOUNTS;

        fn dir(&self) -> &Path {
            Path::new("fake")
        }

        fn dependencies_key(&self) -> String {
            String::new()
        }

        fn is_built(&self) -> bool {
            *lock(&self.compiled) == TOTAL
        }

        fn build(
            &self,
            is_early: bool,
            quit: &Cancel,
            state: &Mutex<State>,
        ) -> Result<(), JudgeError> {
            lock(&self.attempts).push(is_early);
            let uncounted = if RECOUNTS { 0 } else { *lock(&self.compiled) };

            while !self.is_built() {
                let compiled = *lock(&self.compiled) + 1;
                *lock(&self.compiled) = compiled;
                *lock(state) = State::Building {
                    done: compiled - uncounted,
                    total: TOTAL,
                    name: String::new(),
                };

                while *lock(&self.seen) < compiled && !quit.is_cancelled() {
                    thread::yield_now();
                }
                if quit.is_cancelled() {
                    return Err(JudgeError::Cancelled);
                }
            }
            Ok(())
        }
    }

    /// Waits for a build, and returns the distinct counts that were shown.
    fn counts<const RECOUNTS: bool>(builds: &FirstBuilds, fake: &Fake<RECOUNTS>) -> Vec<usize> {
        let mut counts = Vec::new();
        let mut on = |state| {
            if let State::Building { done, .. } = state {
                counts.push(done);
                *lock(&fake.seen) = done;
            }
        };
        assert!(builds.follow(fake, &Cancel::new(), &mut on).is_ok());

        counts.dedup();
        counts
    }

    #[test]
    fn an_early_build_restarts_on_all_cores_and_its_count_continues() {
        fn check<const RECOUNTS: bool>() {
            let builds = FirstBuilds::default();
            let fake = Fake::<RECOUNTS>::default();
            builds.prepare(&fake);

            assert_eq!(counts(&builds, &fake), [0, 1, 2, 3, 4, 5]);
            assert_eq!(*lock(&fake.attempts), [true, false]);
        }

        check::<true>();
        check::<false>();
    }

    #[test]
    fn a_build_that_has_all_cores_is_not_restarted() {
        let fake = Fake::<true>::default();

        assert_eq!(counts(&FirstBuilds::default(), &fake), [0, 1, 2, 3, 4, 5]);
        assert_eq!(*lock(&fake.attempts), [false]);
    }
}
