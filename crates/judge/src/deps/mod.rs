//! Dependency groups: sets of crates that exercises share. Cargo builds each group once, in the
//! background.

mod cargo;
pub(super) mod cargo_config;

use std::collections::HashMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Condvar, Mutex};
use std::thread::JoinHandle;
use std::time::Duration;

use backlings_base::fs_util;
use backlings_base::supervise::{Cancel, Supervisor};
use backlings_base::sync::{self, lock};
use backlings_course::{Bundle, ContentHash, CourseError, Group};
use serde::{Deserialize, Serialize};

use super::artifacts::Artifacts;
use super::self_test::canary::Canary;
use super::self_test::workarounds::Workarounds;
use super::{EnvironmentError, JudgeError, JudgeStep, Toolchain};
use cargo::Build;

/// Builds and caches the dependency groups of one course.
pub(super) struct Groups {
    supervisor: Supervisor,
    /// The directory where the course's kit is installed for cargo.
    pub(super) kit: PathBuf,
    pub(super) cache: PathBuf,
    /// `cache/groups`, which holds a record of each finished build.
    records: PathBuf,
    /// `cache/deps`, cargo's target directory.
    pub(super) target: PathBuf,
    shared: Arc<Shared>,
    builds: Mutex<Vec<Builder>>,
}

/// The thread that builds a group.
struct Builder {
    group: String,
    /// Whether no exercise has asked for the group yet.
    is_early: bool,
    stop: Cancel,
    thread: JoinHandle<()>,
}

#[derive(Default)]
struct Shared {
    states: Mutex<HashMap<String, State>>,
    changed: Condvar,
    /// Serializes builds. Cargo would lock its target directory anyway, but waiting here lets us
    /// report it.
    build_lock: Mutex<()>,
}

#[derive(Clone)]
enum State {
    Building {
        done: usize,
        total: usize,
        name: String,
    },
    Ready(Arc<Artifacts>),
    Failed(EnvironmentError),
}

/// The saved result of a build, which lets the next run skip cargo.
#[derive(Serialize, Deserialize)]
struct Record {
    key: String,
    artifacts: Artifacts,
}

impl Groups {
    pub(super) fn new(supervisor: Supervisor, kit: &Path, cache: &Path) -> Self {
        // Cargo and rustc run in other directories, so the paths must be absolute.
        let absolute = |path: &Path| std::path::absolute(path).unwrap_or_else(|_| path.into());
        let (kit, cache) = (absolute(kit), absolute(cache));
        Self {
            supervisor,
            kit,
            records: cache.join("groups"),
            target: cache.join("deps"),
            cache,
            shared: Arc::default(),
            builds: Mutex::default(),
        }
    }

    /// Returns the group's artifacts, building them if necessary. If the wait is canceled, the
    /// build continues in the background.
    pub(super) fn ready(
        &self,
        group: &Group,
        bundle: &Bundle,
        toolchain: &Toolchain,
        cancel: &Cancel,
        on: &mut dyn FnMut(JudgeStep),
    ) -> Result<Arc<Artifacts>, JudgeError> {
        if group.crates.is_empty() {
            return Ok(Arc::default());
        }
        loop {
            self.start(group, bundle, toolchain, None)?;
            self.make_way_for(group);
            if let Some(artifacts) = self.wait(group, cancel, on)? {
                return Ok(artifacts);
            }
        }
    }

    /// Stops the early builds that `group` would have to wait for. Cargo resumes them later.
    fn make_way_for(&self, group: &Group) {
        if let Some(State::Ready(_)) = lock(&self.shared.states).get(&group.name) {
            return;
        }
        for builder in lock(&self.builds).iter_mut() {
            if builder.group == group.name {
                builder.is_early = false;
            } else if builder.is_early {
                builder.stop.cancel();
            }
        }
    }

    /// Starts a single-core background build of a group that will be needed soon. Returns whether
    /// the group is ready.
    pub(super) fn prepare(&self, group: &Group, bundle: &Bundle, toolchain: &Toolchain) -> bool {
        if group.crates.is_empty() {
            return true;
        }
        let state = || lock(&self.shared.states).get(&group.name).cloned();
        if state().is_none() {
            // A failure is retried and reported when the group is actually needed.
            let _ = self.start(group, bundle, toolchain, Some(1));
        }
        matches!(state(), Some(State::Ready(_)))
    }

    /// Returns a group's artifacts if they are already built.
    pub(super) fn known(
        &self,
        group: &Group,
        bundle: &Bundle,
        toolchain: &Toolchain,
    ) -> Option<Artifacts> {
        if group.crates.is_empty() {
            return Some(Artifacts::default());
        }
        self.recorded(group, &key(bundle, group, toolchain).ok()?)
    }

    /// Returns a canary that checks whether this machine can build and run tests.
    pub(super) fn canary(&self, toolchain: &Toolchain) -> Canary {
        Canary {
            supervisor: self.supervisor.clone(),
            toolchain: toolchain.clone(),
            dir: self.kit.clone(),
            cache: self.cache.clone(),
        }
    }

    /// Returns the saved workarounds for this machine.
    pub(super) fn workarounds(&self, toolchain: &Toolchain) -> Workarounds {
        Workarounds::load(&self.cache, toolchain)
    }

    /// Discards a group's build, so that it is rebuilt on the next use.
    pub(super) fn forget(&self, group: &Group) {
        let _ = fs::remove_file(self.record(group));
        let mut states = lock(&self.shared.states);
        states.remove(&group.name);
        // Cargo doesn't detect corrupted files, so delete the target directory. The other groups
        // share it, so they are discarded too.
        if let Ok(_guard) = self.shared.build_lock.try_lock() {
            let _ = fs::remove_dir_all(&self.target);
            states.retain(|_, state| matches!(state, State::Building { .. }));
        }
    }

    /// Deletes the record of every build, so that cargo checks each group before its next use and
    /// rebuilds only what is outdated.
    pub(super) fn discard_records(&self) {
        let _ = fs::remove_dir_all(&self.records);
    }

    fn record(&self, group: &Group) -> PathBuf {
        self.records.join(format!("{}.json", group.name))
    }

    fn start(
        &self,
        group: &Group,
        bundle: &Bundle,
        toolchain: &Toolchain,
        jobs: Option<u32>,
    ) -> Result<(), EnvironmentError> {
        let mut states = lock(&self.shared.states);
        match states.get(&group.name) {
            Some(State::Building { .. } | State::Ready(_)) => return Ok(()),
            // Whatever caused a failure, such as a network outage or a full disk, may have been
            // fixed by now.
            Some(State::Failed(_)) | None => {}
        }
        let unreadable =
            |error: CourseError| EnvironmentError::new(error.to_string(), "reinstall backlings");
        let key = key(bundle, group, toolchain).map_err(unreadable)?;
        if let Some(artifacts) = self.recorded(group, &key) {
            states.insert(group.name.clone(), State::Ready(Arc::new(artifacts)));
            return Ok(());
        }
        let files = kit_files(bundle).map_err(unreadable)?;
        write_kit(&self.kit, &files).map_err(|error| cannot_write(&self.kit, &error))?;
        fs::create_dir_all(&self.records).map_err(|error| cannot_write(&self.records, &error))?;
        let build = Build {
            toolchain: toolchain.clone(),
            linker: None,
            kit: self.kit.clone(),
            target: self.target.clone(),
            group: group.name.clone(),
            crates: group.crates.clone(),
            renamed: group.renamed(),
            jobs,
        };
        states.insert(
            group.name.clone(),
            State::Building {
                done: 0,
                total: 0,
                name: String::new(),
            },
        );
        drop(states);
        self.spawn(
            build,
            Record {
                key,
                artifacts: Artifacts::default(),
            },
            self.record(group),
        )
    }

    fn spawn(
        &self,
        mut build: Build,
        mut record: Record,
        path: PathBuf,
    ) -> Result<(), EnvironmentError> {
        let (shared, stop) = (Arc::clone(&self.shared), Cancel::new());
        let (group, quit) = (build.group.clone(), stop.clone());
        let (own_group, is_early) = (group.clone(), build.jobs.is_some());
        let canary = self.canary(&build.toolchain);
        let name = format!("group {group}");
        let work = move || {
            let guard = lock(&shared.build_lock);
            let built = build_and_verify(&canary, &mut build, &quit, &mut |done, total, name| {
                shared.set(
                    &group,
                    State::Building {
                        done,
                        total,
                        name: name.to_string(),
                    },
                );
            });
            drop(guard);
            let state = match built {
                Ok(artifacts) => {
                    record.artifacts = artifacts;
                    // If the record can't be written, the next run invokes cargo again, which only
                    // costs time.
                    let _ = serde_json::to_vec(&record).map(|json| fs::write(&path, json));
                    State::Ready(Arc::new(record.artifacts))
                }
                Err(_) if quit.is_cancelled() => return shared.remove(&group),
                Err(environment) => State::Failed(environment),
            };
            shared.set(&group, state);
        };
        match sync::spawn(&name, work) {
            Ok(thread) => {
                lock(&self.builds).push(Builder {
                    group: own_group,
                    is_early,
                    stop,
                    thread,
                });
                Ok(())
            }
            Err(error) => {
                self.shared.remove(&own_group);
                Err(EnvironmentError::no_thread(&error))
            }
        }
    }

    fn recorded(&self, group: &Group, key: &str) -> Option<Artifacts> {
        let record: Record = serde_json::from_slice(&fs::read(self.record(group)).ok()?).ok()?;
        (record.key == key && record.artifacts.usable()).then_some(record.artifacts)
    }

    /// Returns `None` if the build was stopped or discarded, and has to be started again.
    fn wait(
        &self,
        group: &Group,
        cancel: &Cancel,
        on: &mut dyn FnMut(JudgeStep),
    ) -> Result<Option<Arc<Artifacts>>, JudgeError> {
        const POLL_INTERVAL: Duration = Duration::from_millis(50);
        let mut states = lock(&self.shared.states);
        loop {
            match states.get(&group.name) {
                Some(State::Ready(artifacts)) => return Ok(Some(Arc::clone(artifacts))),
                Some(State::Failed(environment)) => return Err(environment.clone().into()),
                Some(State::Building { done, total, name }) => on(JudgeStep::Dependencies {
                    group: group.name.clone(),
                    done: *done,
                    total: *total,
                    name: name.clone(),
                }),
                None => return Ok(None),
            }
            if cancel.is_cancelled() {
                return Err(JudgeError::Cancelled);
            }
            states = match self.shared.changed.wait_timeout(states, POLL_INTERVAL) {
                Ok((states, _)) => states,
                Err(poisoned) => poisoned.into_inner().0,
            };
        }
    }
}

/// Builds a group and checks that a program using its crates works. If the workspace's cargo
/// settings prevent that, tries again without them.
fn build_and_verify(
    canary: &Canary,
    build: &mut Build,
    quit: &Cancel,
    on: &mut dyn FnMut(usize, usize, &str),
) -> Result<Artifacts, EnvironmentError> {
    let run = |artifacts: &Artifacts| {
        canary.run(artifacts, quit).map_err(|error| match error {
            JudgeError::Cancelled => EnvironmentError::new("the build was canceled", "save again"),
            JudgeError::Environment(error) => error,
        })
    };
    // Third-party crates have build scripts, which need a working linker.
    if !build.is_local() {
        build.linker = run(&Artifacts::default())?.linker;
    }
    let mut first = None;
    for place in cargo_config::places(build, &canary.cache) {
        let built = cargo::build(&canary.supervisor, build, &place, quit, on);
        match built.and_then(|artifacts| run(&artifacts).map(|_| artifacts)) {
            Ok(artifacts) => return Ok(artifacts),
            Err(environment) => first.get_or_insert(environment),
        };
        if quit.is_cancelled() {
            break;
        }
    }
    Err(first.unwrap_or_else(|| EnvironmentError::new("nothing was built", "save again")))
}

impl Drop for Groups {
    fn drop(&mut self) {
        let builders = std::mem::take(&mut *lock(&self.builds));
        builders.iter().for_each(|it| it.stop.cancel());
        for builder in builders {
            let _ = builder.thread.join();
        }
    }
}

impl Shared {
    fn set(&self, group: &str, state: State) {
        lock(&self.states).insert(group.to_string(), state);
        self.changed.notify_all();
    }

    fn remove(&self, group: &str) {
        lock(&self.states).remove(group);
        self.changed.notify_all();
    }
}

fn cannot_write(path: &Path, error: &std::io::Error) -> EnvironmentError {
    EnvironmentError::new(
        format!("cannot write {}: {error}", path.display()),
        "check the permissions of .backlings/cache and the free disk space",
    )
}

type KitFile = (String, std::borrow::Cow<'static, [u8]>);

/// Stops cargo from searching above the kit for a workspace, where it might find an unrelated
/// project.
const KIT_MANIFEST: &str =
    "[workspace]\nresolver = \"3\"\nmembers = [\"*\"]\nexclude = [\"book\", \"groups\"]\n";

fn kit_files(bundle: &Bundle) -> Result<Vec<KitFile>, CourseError> {
    let mut files = bundle
        .list("kit")?
        .into_iter()
        .filter(|path| !backlings_course::python::is_in_kit(path))
        .filter(|path| !Path::new(path).starts_with(backlings_course::go::KIT))
        .map(|path| bundle.read(&path).map(|bytes| (path, bytes)))
        .collect::<Result<Vec<KitFile>, _>>()?;
    if !files.is_empty() {
        files.push(("kit/Cargo.toml".into(), KIT_MANIFEST.as_bytes().into()));
    }
    Ok(files)
}

/// Returns a cache key that covers all inputs of a group's build.
pub(super) fn key(
    bundle: &Bundle,
    group: &Group,
    toolchain: &Toolchain,
) -> Result<String, CourseError> {
    let kit = match bundle.embedded_kit_fingerprint() {
        Some(hash) => format!("{hash:016x}"),
        None => {
            let files = kit_files(bundle)?;
            ContentHash::of(files.iter().map(|(path, bytes)| (path.as_str(), &**bytes))).to_string()
        }
    };
    let crates = group.crates.join(",");
    Ok(format!("{kit} {crates} {}", toolchain.id))
}

/// Installs a course's kit for cargo, and removes files that are no longer part of it.
///
/// # Errors
/// Fails if the course cannot be read or the directory cannot be written.
pub fn install_kit(bundle: &Bundle, kit: &Path) -> anyhow::Result<()> {
    Ok(write_kit(kit, &kit_files(bundle)?)?)
}

/// Writes the kit's files and removes all others. Unchanged files are skipped to preserve their
/// modification times, so that cargo doesn't rebuild them.
fn write_kit(kit: &Path, files: &[KitFile]) -> std::io::Result<()> {
    if kit.is_dir() {
        let names: Vec<&str> = files.iter().map(|(path, _)| path.as_str()).collect();
        super::sources::staging::clean(kit, "kit/", &names)?;
    }
    for (path, bytes) in files {
        let path = kit.join(path.strip_prefix("kit/").unwrap_or(path));
        if fs::read(&path).is_ok_and(|old| old == **bytes) {
            continue;
        }
        fs_util::write(&path, bytes)?;
    }
    Ok(())
}
