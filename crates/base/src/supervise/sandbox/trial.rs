//! Finds out which restrictions work on this machine, by trying them where a job will run.
//!
//! A version number wouldn't tell: a container can filter a system call, AppArmor may allow a
//! namespace but not configuring it, and root can't enter other users' directories from a user namespace.

use std::collections::BTreeMap;
use std::io;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, OnceLock};
use std::time::Duration;

use tempfile::TempDir;

use super::{Level, Policy, Protection, Sandbox};
use crate::supervise::{Cancel, ExitKind, Job, Limits, SuperviseError, Supervisor, Termination};
use crate::sync::lock;

const TIMEOUT: Duration = Duration::from_secs(60);

const WRITE: &str = r#"echo >"$1/file""#;
/// Succeeds if the first directory is writable, the second isn't, and the third can be entered.
const WRITE_TO_BOTH: &str = r#"echo >"$1/file" && ! (echo >"$2/file") && cd "$3""#;

/// Where a job will run.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Place {
    /// The parent of its temporary directory.
    pub scratch: PathBuf,
    /// A directory that has its program or its input.
    pub files: PathBuf,
}

/// Returns whether Landlock alone confines writes to a directory in `scratch`, and allows everything
/// inside that directory.
pub fn confines_code(scratch: &Path) -> bool {
    static RESULTS: Mutex<BTreeMap<PathBuf, bool>> = Mutex::new(BTreeMap::new());
    let mut results = lock(&RESULTS);
    if let Some(known) = results.get(scratch) {
        return *known;
    }

    // A full disk says nothing about Landlock, so it mustn't turn the protection off.
    let Some(works) = try_landlock(scratch) else {
        return true;
    };
    results.insert(scratch.into(), works);
    works
}

/// Landlock restricts a single thread, so this needs no process. Before Linux 5.19, it rejects
/// every move to another directory, and a file system may not keep the inodes that its rules refer to.
#[cfg(target_os = "linux")]
fn try_landlock(scratch: &Path) -> Option<bool> {
    use std::{fs, thread};

    use crate::logging::LogError as _;

    let prepare = || {
        let dir = tempfile::tempdir_in(scratch)?;
        fs::create_dir_all(dir.path().join("own/from"))?;
        fs::write(dir.path().join("own/from/file"), "")?;
        io::Result::Ok(dir)
    };
    let dir = prepare().log_error("preparing to try Landlock")?;
    let own = dir.path().join("own");

    let trial = || {
        super::landlock::restrict_writes(&[&own]).is_ok()
            && fs::rename(own.join("from/file"), own.join("file")).is_ok()
            && fs::create_dir(dir.path().join("other")).is_err()
    };
    thread::scope(|scope| {
        let thread = thread::Builder::new().spawn_scoped(scope, trial).ok()?;
        thread.join().ok()
    })
}

#[cfg(not(target_os = "linux"))]
fn try_landlock(_: &Path) -> Option<bool> {
    Some(false)
}

impl Supervisor {
    /// Returns the parts of the sandbox that don't work on this machine.
    pub fn missing_protections(&self) -> &'static [Protection] {
        static MISSING: OnceLock<Vec<Protection>> = OnceLock::new();
        MISSING.get_or_init(|| {
            let mut missing = Vec::from(Protection::ALL);
            missing.retain(|protection| !self.provides(*protection));
            missing
        })
    }

    #[cfg(target_os = "linux")]
    fn provides(&self, protection: Protection) -> bool {
        match protection {
            Protection::Files => super::landlock::protects_files(),
            Protection::Signals => super::landlock::blocks_signals(),
            Protection::Mounts | Protection::Network => {
                let policy = Policy {
                    level: Level::Full,
                    sandbox: Sandbox {
                        offline: protection == Protection::Network,
                        ..Sandbox::default()
                    },
                    own_mounts: protection == Protection::Mounts,
                };
                self.succeeds(Some(policy), "exit 0", &[]).unwrap_or(false)
            }
        }
    }

    #[cfg(not(target_os = "linux"))]
    fn provides(&self, _: Protection) -> bool {
        false
    }

    /// Returns the policy that enforces as much of `sandbox` as this machine can.
    pub(super) fn full_policy(&self, mut sandbox: Sandbox) -> Policy {
        let missing = self.missing_protections();
        sandbox.offline &= !missing.contains(&Protection::Network);

        Policy {
            level: Level::Full,
            sandbox,
            own_mounts: !missing.contains(&Protection::Mounts),
        }
    }

    /// Returns whether a job in the full sandbox can write to a directory in `parent`.
    ///
    /// # Errors
    /// Fails if we can't write there either.
    pub fn sandbox_reaches(&self, parent: &Path) -> Result<bool, SuperviseError> {
        let dir = trial_dir(parent)?;
        let policy = self.full_policy(Sandbox {
            write: vec![dir.path().into()],
            offline: true,
            ..Sandbox::default()
        });

        let result = self.succeeds(Some(policy), WRITE, &[dir.path()]);
        Ok(result.unwrap_or(false))
    }

    /// Returns the strictest policy that confines a script's writes in `place`, if there is one.
    pub(super) fn script_policy(&self, place: &Place) -> Result<Option<Policy>, SuperviseError> {
        static POLICIES: Mutex<BTreeMap<Place, Option<Policy>>> = Mutex::new(BTreeMap::new());
        let mut policies = lock(&POLICIES);
        if let Some(known) = policies.get(place) {
            return Ok(known.clone());
        }

        let policy = self.find_script_policy(place)?;
        policies.insert(place.clone(), policy.clone());
        Ok(policy)
    }

    fn find_script_policy(&self, place: &Place) -> Result<Option<Policy>, SuperviseError> {
        let own = trial_dir(&place.scratch)?;
        let other = trial_dir(&place.scratch)?;
        let paths = [own.path(), other.path(), &place.files];

        for own_mounts in [true, false] {
            let policy = Policy {
                level: Level::WritesOnly,
                sandbox: Sandbox {
                    write: vec![own.path().into()],
                    ..Sandbox::default()
                },
                own_mounts,
            };
            // A job doesn't start if its policy can't be set up.
            if let Ok(true) = self.succeeds(Some(policy.clone()), WRITE_TO_BOTH, &paths) {
                return Ok(Some(policy));
            }
        }

        // If the script fails without a policy too, as on a full disk, the sandbox isn't the problem.
        if self.succeeds(None, WRITE, &paths)? {
            return Ok(None);
        }
        let error = io::Error::other("a script can't write there");
        Err(SuperviseError::no_scratch(&place.scratch, error))
    }

    /// Returns whether a shell script exits with 0 under `policy`.
    fn succeeds(
        &self,
        policy: Option<Policy>,
        script: &str,
        paths: &[&Path],
    ) -> Result<bool, SuperviseError> {
        let mut args = vec!["-c".into(), script.into(), "sh".into()];
        args.extend(paths.iter().map(Into::into));
        let job = Job {
            program: "/bin/sh".into(),
            args,
            dir: "/".into(),
            env: Vec::new(),
            scratch: None,
            limits: Limits::timeout(TIMEOUT),
        };

        let supervisor = Self {
            policy,
            ..Self::new(&self.reaper)
        };
        let outcome = supervisor.run(&job, &Cancel::new(), &mut |_, _| {})?;
        Ok(outcome.termination == Termination::Exited(ExitKind::Code(0)))
    }
}

fn trial_dir(parent: &Path) -> Result<TempDir, SuperviseError> {
    tempfile::tempdir_in(parent).map_err(|error| SuperviseError::no_scratch(parent, error))
}
