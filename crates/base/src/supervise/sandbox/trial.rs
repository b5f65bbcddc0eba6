//! Finds out which restrictions work on this machine, by running a short job under them.
//!
//! A version number wouldn't tell: a container can filter a system call, and AppArmor may allow a
//! namespace but not configuring it.

use std::path::Path;
use std::sync::OnceLock;
use std::time::Duration;

use super::{Level, Policy, Protection, Sandbox};
use crate::logging::LogError as _;
use crate::supervise::{Cancel, ExitKind, Job, Limits, Supervisor, Termination};

const TIMEOUT: Duration = Duration::from_secs(60);

/// Succeeds if the first directory is writable and the second isn't.
const WRITE_TO_BOTH: &str = r#"echo >"$1/file" && ! (echo >"$2/file")"#;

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
                self.succeeds(policy, "exit 0", &[])
            }
        }
    }

    #[cfg(not(target_os = "linux"))]
    fn provides(&self, _: Protection) -> bool {
        false
    }

    /// Returns the strictest policy that confines writes on this machine, if there is one.
    pub(super) fn write_policy(&self) -> Option<Policy> {
        static POLICY: OnceLock<Option<Policy>> = OnceLock::new();
        let find = || {
            let policies = [true, false].map(|own_mounts| Policy {
                level: Level::WritesOnly,
                sandbox: Sandbox::default(),
                own_mounts,
            });
            policies.into_iter().find(|it| self.confines(it.clone()))
        };
        POLICY.get_or_init(find).clone()
    }

    fn confines(&self, mut policy: Policy) -> bool {
        let create_dir = || tempfile::tempdir().log_error("preparing to try the sandbox");
        let (Some(own), Some(other)) = (create_dir(), create_dir()) else {
            return false;
        };

        policy.sandbox.write.push(own.path().into());
        self.succeeds(policy, WRITE_TO_BOTH, &[own.path(), other.path()])
    }

    /// Returns whether a shell script exits with 0 under `policy`.
    fn succeeds(&self, policy: Policy, script: &str, paths: &[&Path]) -> bool {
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

        let supervisor = Self::new(&self.reaper).with_policy(policy);
        let outcome = supervisor.run(&job, &Cancel::new(), &mut |_, _| {});
        outcome.is_ok_and(|it| it.termination == Termination::Exited(ExitKind::Code(0)))
    }
}
