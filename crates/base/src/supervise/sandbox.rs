//! Restricts the files that untrusted code can access, and keeps it from using the network or
//! signaling other processes. Uses Landlock and namespaces, so it works only on Linux.

#[cfg(target_os = "linux")]
mod landlock;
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
    use std::path::{Path, PathBuf};

    use super::landlock;
    use super::network::{Isolation, can_isolate};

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
            if !landlock::protects_files() {
                return Some(
                    "a submission can damage your files on this system: the sandbox requires \
                     Linux 6.2 with Landlock",
                );
            }

            if !landlock::blocks_signals() {
                return Some(
                    "a submission can send signals to your processes on this system: blocking \
                     them requires Linux 6.12",
                );
            }

            None
        }

        /// Explains why programs can't be cut off from the network on this system, if they can't.
        pub fn network_gap() -> Option<&'static str> {
            if can_isolate() {
                return None;
            }

            Some(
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

            let mut readable = Vec::from(SYSTEM.map(Path::new));
            readable.extend(self.read.iter().map(PathBuf::as_path));

            let mut writable = vec![Path::new("/dev/null")];
            writable.extend(self.write.iter().map(PathBuf::as_path));

            landlock::restrict(&readable, &writable).map_err(std::io::Error::other)
        }
    }
}
