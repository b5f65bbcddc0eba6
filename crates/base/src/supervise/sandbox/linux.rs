//! Enforces a policy on Linux, by combining namespaces, capabilities and Landlock.

use std::ffi::OsStr;
use std::io;
use std::os::unix::process::CommandExt as _;
use std::path::{Path, PathBuf};
use std::process::Command;

use rustix::thread::{self, CapabilitySet, CapabilitySets};

use super::{Level, Policy, SHARED_MEMORY, landlock, mounts, namespaces};

/// The paths that compilers, linkers and tests need. Landlock hides other processes' private
/// data in `/proc`.
const SYSTEM: [&str; 19] = [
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
    "/etc/alternatives",
    "/etc/hosts",
    "/etc/ld.so.cache",
    "/etc/nsswitch.conf",
];

const NULL: &str = "/dev/null";

/// The other devices that a learner's code may write to. Under `lab`, it has the learner's terminal.
const DEVICES: [&str; 5] = [
    "/dev/zero",
    "/dev/full",
    "/dev/tty",
    "/dev/ptmx",
    "/dev/pts",
];

impl Policy {
    /// Returns a command that runs `program` under this policy. Only a single-threaded process may
    /// start it.
    pub(in crate::supervise) fn command(self, program: &OsStr) -> Command {
        let mut command = Command::new(program);
        // SAFETY: there is only one thread, so no lock is held at the fork and the closure may
        // allocate.
        unsafe { command.pre_exec(move || self.enforce()) };
        command
    }

    fn enforce(&self) -> io::Result<()> {
        namespaces::enter(self.sandbox.offline, self.own_mounts)?;
        match self.level {
            Level::WritesOnly => self.confine_writes(),
            Level::Full => self.isolate(),
        }
    }

    fn confine_writes(&self) -> io::Result<()> {
        if self.own_mounts {
            mounts::make_read_only_except(&self.sandbox.write)?;
        }

        let devices = [&DEVICES[..], &[NULL]].concat();
        let writable = paths(&devices, &self.sandbox.write);
        landlock::restrict_writes(&writable).map_err(io::Error::other)
    }

    fn isolate(&self) -> io::Result<()> {
        let readable = paths(&SYSTEM, &self.sandbox.read);
        if self.own_mounts {
            // A device accepts writes even on a read-only mount.
            let read_only = [&readable[..], &[Path::new(NULL)]].concat();
            mounts::hide_all_except(&read_only, &self.sandbox.write)?;
        }
        drop_capabilities()?;

        let mut writable = paths(&[NULL], &self.sandbox.write);
        if self.own_mounts {
            writable.push(Path::new(SHARED_MEMORY));
        }
        landlock::restrict(&readable, &writable).map_err(io::Error::other)
    }
}

fn paths<'a>(fixed: &[&'a str], others: &'a [PathBuf]) -> Vec<&'a Path> {
    let fixed = fixed.iter().copied().map(Path::new);
    fixed.chain(others.iter().map(PathBuf::as_path)).collect()
}

/// Gives up every capability. Without `no_new_privs`, root would get them back from `exec`.
fn drop_capabilities() -> io::Result<()> {
    let none = CapabilitySets {
        effective: CapabilitySet::empty(),
        permitted: CapabilitySet::empty(),
        inheritable: CapabilitySet::empty(),
    };
    thread::set_no_new_privs(true)?;
    thread::set_capabilities(None, none)?;
    Ok(())
}
