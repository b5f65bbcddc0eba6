//! Dependency groups: sets of crates that exercises share. Cargo builds each group once, in the
//! background.

mod build;
pub(crate) mod build_script;
pub(super) mod cargo;
pub(super) mod cargo_config;
pub(crate) mod first_builds;

use std::collections::HashMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, OnceLock};

use backlings_base::fs_util;
use backlings_base::supervise::{Cancel, Supervisor};
use backlings_base::sync::lock;
use backlings_course::{Bundle, ContentHash, CourseError, Group};
use serde::{Deserialize, Serialize};

use crate::cache::{DEPENDENCIES, locks};
use crate::toolchains::rust::artifacts::Artifacts;
use crate::toolchains::rust::canary::Canary;
use crate::verdict::environment_error::shown_cache;
use crate::{Dependent, EnvironmentError, JudgeError, JudgeStep, Toolchain, cleanup};
use build::Build;
use first_builds::{Dependencies, FirstBuilds, State, take_turn};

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
    /// The groups that have been asked for, by name.
    planned: Mutex<HashMap<String, Arc<GroupBuild>>>,
    builds: FirstBuilds,
    /// Serializes the builds of this process.
    build_lock: Arc<Mutex<()>>,
}

/// The inputs of one group's build, and its result once there is one.
struct GroupBuild {
    cargo: Build,
    canary: Canary,
    key: String,
    record: PathBuf,
    lock: Arc<Mutex<()>>,
    artifacts: OnceLock<Arc<Artifacts>>,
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
        let kit = absolute(kit);
        let cache = absolute(cache);
        Self {
            supervisor,
            kit,
            records: cache.join("groups"),
            target: cache.join(DEPENDENCIES),
            cache,
            planned: Mutex::default(),
            builds: FirstBuilds::default(),
            build_lock: Arc::default(),
        }
    }

    /// Returns the group's artifacts, building them if necessary. If the wait is canceled, the
    /// build continues in the background.
    pub(crate) fn artifacts(
        &self,
        group: &Group,
        bundle: &Bundle,
        toolchain: &Toolchain,
        cancel: &Cancel,
        report: &dyn Fn(JudgeStep),
    ) -> Result<Arc<Artifacts>, JudgeError> {
        if group.crates.is_empty() {
            return Ok(Arc::default());
        }

        // After a successful wait, the next iteration finds the artifacts.
        loop {
            let build = self.plan(group, bundle, toolchain)?;
            if let Some(artifacts) = build.artifacts.get() {
                return Ok(Arc::clone(artifacts));
            }

            self.builds.make_way_for(&build);
            let dependent = Dependent::Group(group.name.clone());
            let result = self.builds.wait(&build, &dependent, cancel, report);
            if let Err(JudgeError::Environment(_)) = result {
                // The cause may be in the kit, so the next attempt installs that again.
                lock(&self.planned).remove(&group.name);
            }
            result?;
        }
    }

    /// Starts a single-core background build of a group that will be needed soon. Returns whether
    /// the group is ready.
    pub(super) fn prepare(&self, group: &Group, bundle: &Bundle, toolchain: &Toolchain) -> bool {
        if group.crates.is_empty() {
            return true;
        }
        // A failure is retried and reported when the group is actually needed.
        self.plan(group, bundle, toolchain)
            .is_ok_and(|build| self.builds.prepare(&build) && build.is_built())
    }

    pub(super) fn is_building(&self) -> bool {
        self.builds.is_building()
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

    /// Discards a group's build, so that it is rebuilt on the next use.
    pub(super) fn forget(&self, group: &Group) {
        log::info!("dependency group {}: discarding its build", group.name);
        cleanup::remove_file(&self.record(group));

        let mut planned = lock(&self.planned);
        planned.remove(&group.name);

        // Cargo doesn't detect corrupted files, so delete the target directory. The other groups
        // share it, so they are discarded too.
        if let Ok(_guard) = self.build_lock.try_lock() {
            cleanup::remove_dir(&self.target);
            planned.retain(|_, build| !build.is_built());
        }
    }

    /// Deletes the record of every build, so that cargo checks each group before its next use and
    /// rebuilds only what is outdated.
    pub(super) fn discard_records(&self) {
        cleanup::remove_dir(&self.records);
    }

    fn record(&self, group: &Group) -> PathBuf {
        self.records.join(format!("{}.json", group.name))
    }

    /// Returns the group's build. Unless an earlier run has finished it, this installs the kit.
    fn plan(
        &self,
        group: &Group,
        bundle: &Bundle,
        toolchain: &Toolchain,
    ) -> Result<Arc<GroupBuild>, EnvironmentError> {
        let mut planned = lock(&self.planned);
        if let Some(build) = planned.get(&group.name) {
            return Ok(Arc::clone(build));
        }

        let key = key(bundle, group, toolchain)?;
        let artifacts = match self.recorded(group, &key) {
            Some(artifacts) => OnceLock::from(Arc::new(artifacts)),
            None => {
                let files = kit_files(bundle)?;
                write_kit(&self.kit, &files).map_err(|error| cannot_write(&self.kit, &error))?;
                fs_util::create_dir_all(&self.records)?;
                OnceLock::new()
            }
        };

        let build = Arc::new(GroupBuild {
            cargo: Build {
                toolchain: toolchain.clone(),
                linker: None,
                kit: self.kit.clone(),
                target: self.target.clone(),
                group: group.name.clone(),
                crates: group.crates.clone(),
                renamed: group.renamed(),
                jobs: None,
            },
            canary: self.canary(toolchain),
            key,
            record: self.record(group),
            lock: Arc::clone(&self.build_lock),
            artifacts,
        });
        planned.insert(group.name.clone(), Arc::clone(&build));
        Ok(build)
    }

    fn recorded(&self, group: &Group, key: &str) -> Option<Artifacts> {
        let name = &group.name;
        let Some(record) = fs_util::read_cache::<Record>(&self.record(group)) else {
            log::debug!("dependency group {name}: cache miss, no build is recorded");
            return None;
        };

        if record.key != key {
            let old_key = &record.key;
            log::debug!("dependency group {name}: cache miss, key {old_key:?} is now {key:?}");
            return None;
        }
        if !record.artifacts.usable() {
            log::debug!("dependency group {name}: cache miss, its compiled crates are unusable");
            return None;
        }

        log::debug!("dependency group {name}: cache hit");
        Some(record.artifacts)
    }
}

impl Dependencies for Arc<GroupBuild> {
    fn dir(&self) -> &Path {
        &self.record
    }

    fn dependencies_key(&self) -> String {
        self.key.clone()
    }

    fn is_built(&self) -> bool {
        self.artifacts.get().is_some()
    }

    /// Builds the group and checks that a program using its crates works. If the workspace's cargo
    /// settings prevent that, tries again without them.
    fn build(&self, is_early: bool, quit: &Cancel, state: &Mutex<State>) -> Result<(), JudgeError> {
        let _thread_lock = lock(&self.lock);
        // Cargo has a lock of its own, but with `--quiet`, it doesn't say that it is waiting.
        let path = self.cargo.target.with_extension("lock");
        let _process_lock = take_turn(state, |on| locks::lock(&path, quit, on))?;

        let canary = &self.canary;
        let mut build = self.cargo.clone();
        build.jobs = is_early.then_some(1);
        // Third-party crates have build scripts, which need a working linker.
        if !build.is_local() {
            build.linker = canary.run(&Artifacts::default(), quit)?.linker;
        }

        let attempt = |place| {
            let artifacts = cargo::build(&canary.supervisor, &build, &place, quit, state)?;
            canary.run(&artifacts, quit)?;
            Ok::<_, JudgeError>(artifacts)
        };
        let (place, fallback) = cargo_config::places(&build, &canary.cache);
        let mut result = attempt(place);
        if result.is_err()
            && let Some(fallback) = fallback
        {
            log::info!(
                "dependency group {}: retrying without the workspace's cargo settings",
                build.group
            );
            // If this fails too, the learner sees the first error.
            if let Ok(artifacts) = attempt(fallback) {
                result = Ok(artifacts);
            }
        }
        if result.is_err() && quit.is_cancelled() {
            return Err(JudgeError::Cancelled);
        }

        let record = Record {
            key: self.key.clone(),
            artifacts: result?,
        };
        fs_util::write_cache(&self.record, &record);
        self.artifacts.get_or_init(|| Arc::new(record.artifacts));
        Ok(())
    }
}

fn cannot_write(path: &Path, error: &std::io::Error) -> EnvironmentError {
    EnvironmentError::new(
        format!("cannot write {}: {error}", path.display()),
        format!(
            "check the permissions of {} and the free disk space",
            shown_cache()
        ),
    )
}

type KitFile = (String, std::borrow::Cow<'static, [u8]>);

/// The directories of the kit that are cargo workspaces of their own.
const OWN_WORKSPACES: [&str; 2] = ["book", "groups"];

/// Returns a manifest that stops cargo from searching above the kit for a workspace, where it might
/// find an unrelated project. Its members are the kit's outermost crates, at any depth.
fn kit_manifest(files: &[KitFile]) -> String {
    let crates: Vec<&Path> = files
        .iter()
        .filter_map(|(path, _)| path.strip_prefix("kit/")?.strip_suffix("/Cargo.toml"))
        .map(Path::new)
        .collect();

    let is_member = |dir: &&&Path| {
        let is_nested = dir.ancestors().skip(1).any(|it| crates.contains(&it));
        !is_nested && !OWN_WORKSPACES.iter().any(|it| dir.starts_with(it))
    };
    let members: Vec<&&Path> = crates.iter().filter(is_member).collect();
    format!("[workspace]\nresolver = \"3\"\nmembers = {members:?}\nexclude = {OWN_WORKSPACES:?}\n")
}

fn kit_files(bundle: &Bundle) -> Result<Vec<KitFile>, CourseError> {
    let mut files = bundle
        .list("kit")?
        .into_iter()
        .filter(|path| !backlings_course::python::is_in_kit(path))
        .filter(|path| !Path::new(path).starts_with(backlings_course::go::KIT))
        .map(|path| bundle.read(&path).map(|bytes| (path, bytes)))
        .collect::<Result<Vec<KitFile>, _>>()?;
    if !files.is_empty() {
        let manifest = kit_manifest(&files).into_bytes();
        files.push(("kit/Cargo.toml".into(), manifest.into()));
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
        cleanup::remove_others(kit, "kit/", &names)?;
    }

    for (path, bytes) in files {
        let path = kit.join(path.strip_prefix("kit/").unwrap_or(path));
        if fs::read(&path).is_ok_and(|old| old == **bytes) {
            continue;
        }
        fs_util::replace(&path, bytes)?;
    }
    Ok(())
}
