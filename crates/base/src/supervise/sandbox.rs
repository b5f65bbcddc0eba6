//! Restricts the files that untrusted code can access, and keeps it from using the network or
//! signaling other processes. Uses Landlock and namespaces, so it works only on Linux.

#[cfg(target_os = "linux")]
mod network;

use std::path::PathBuf;

/// The paths that a program may access in addition to the system's programs and libraries and its
/// own temporary directory.
#[derive(Clone, Debug, Default)]
pub struct Sandbox {
    /// Directories that the program may read and execute from.
    pub read: Vec<PathBuf>,
    /// Directories that the program may modify.
    pub write: Vec<PathBuf>,
    /// Whether the program gets a private network with only a loopback interface. If there is a
    /// [`Sandbox::network_gap`], such a program fails to start.
    pub offline: bool,
}

#[cfg(not(target_os = "linux"))]
impl Sandbox {
    /// Describes what the sandbox cannot prevent on this system.
    pub fn gap() -> Option<&'static str> {
        Some(
            "the sandbox is not available on this platform, so a submission can read and modify \
             your files",
        )
    }

    /// Explains why programs can't be cut off from the network on this system.
    pub fn network_gap() -> Option<&'static str> {
        Some("a submission can use the network on this system: blocking it requires Linux")
    }

    #[cfg(unix)]
    pub(super) fn enforce(&self) -> std::io::Result<()> {
        Ok(())
    }
}

#[cfg(target_os = "linux")]
mod linux {
    use landlock::{
        ABI, Access as _, AccessFs, CompatLevel, Compatible as _, Ruleset, RulesetAttr as _,
        RulesetCreatedAttr as _, RulesetError, Scope, path_beneath_rules,
    };

    use super::network::{Isolation, can_isolate};

    /// The first Landlock version that can restrict signals (Linux 6.12).
    const VERSION: ABI = ABI::V6;

    /// The paths that compilers, linkers and tests need. Landlock hides other processes' private
    /// data in `/proc`.
    const SYSTEM: [&str; 18] = [
        "/bin",
        "/lib",
        "/lib64",
        "/usr/bin",
        "/usr/lib",
        "/usr/lib64",
        "/usr/libexec",
        "/usr/local/bin",
        "/usr/local/lib",
        "/nix/store",
        "/proc",
        "/sys",
        "/dev/random",
        "/dev/urandom",
        "/dev/zero",
        "/etc/hosts",
        "/etc/ld.so.cache",
        "/etc/nsswitch.conf",
    ];

    impl super::Sandbox {
        /// Describes what the sandbox cannot prevent on this system.
        pub fn gap() -> Option<&'static str> {
            let strict = || Ruleset::default().set_compatibility(CompatLevel::HardRequirement);
            if strict().handle_access(AccessFs::from_all(ABI::V3)).is_err() {
                return Some(
                    "a submission can damage your files on this system: the sandbox requires \
                     Linux 6.2 with Landlock",
                );
            }
            let open = strict().scope(Scope::Signal).is_err();
            open.then_some(
                "a submission can send signals to your processes on this system: blocking them \
                 requires Linux 6.12",
            )
        }

        /// Explains why programs can't be cut off from the network on this system, if they can't.
        pub fn network_gap() -> Option<&'static str> {
            (!can_isolate()).then_some(
                "a submission can use the network on this system: blocking it requires permission \
                 to create user and network namespaces",
            )
        }

        /// Applies the sandbox to this thread and everything it spawns, as far as the kernel
        /// supports it.
        pub(in crate::supervise) fn enforce(&self) -> std::io::Result<()> {
            // This comes first, because it writes to `/proc`.
            if self.offline {
                Isolation::new().enter()?;
            }
            let (read, all) = (AccessFs::from_read(VERSION), AccessFs::from_all(VERSION));
            let write = all & !(AccessFs::MakeBlock | AccessFs::MakeChar);
            let restrict = || -> Result<_, RulesetError> {
                Ruleset::default()
                    .handle_access(all)?
                    .scope(Scope::from_all(VERSION))?
                    .create()?
                    .add_rules(path_beneath_rules(SYSTEM, read))?
                    .add_rules(path_beneath_rules(&self.read, read))?
                    .add_rules(path_beneath_rules(["/dev/null"], write))?
                    .add_rules(path_beneath_rules(&self.write, write))?
                    .restrict_self()
            };
            restrict().map(drop).map_err(std::io::Error::other)
        }
    }
}
