//! Makes a command see a Linux kernel that lacks some of the sandbox's features.

use std::io;
use std::os::unix::process::CommandExt as _;
use std::path::Path;
use std::process::Command;

#[derive(Clone, Copy, Debug)]
pub enum Feature {
    Landlock,
    Namespaces,
    /// Room for another namespace under a limit such as `user.max_user_namespaces`.
    NamespaceQuota,
}

/// Installs a seccomp filter that makes the feature's first system call fail, as a container does.
pub fn without(feature: Feature, command: &mut Command) -> &mut Command {
    let (system_call, errno) = match feature {
        Feature::Landlock => (libc::SYS_landlock_create_ruleset, libc::ENOSYS),
        Feature::Namespaces => (libc::SYS_unshare, libc::EPERM),
        Feature::NamespaceQuota => (libc::SYS_unshare, libc::ENOSPC),
    };
    let instruction = |code: u32, skip_if_false, k| libc::sock_filter {
        code: code as u16,
        jt: 0,
        jf: skip_if_false,
        k,
    };
    let mut filter = [
        // The call's number is at offset 0.
        instruction(libc::BPF_LD | libc::BPF_W | libc::BPF_ABS, 0, 0),
        instruction(libc::BPF_JMP | libc::BPF_JEQ, 1, system_call as u32),
        instruction(libc::BPF_RET, 0, libc::SECCOMP_RET_ERRNO | errno as u32),
        instruction(libc::BPF_RET, 0, libc::SECCOMP_RET_ALLOW),
    ];

    let install = move || {
        let program = libc::sock_fprog {
            len: filter.len() as u16,
            filter: filter.as_mut_ptr(),
        };
        rustix::thread::set_no_new_privs(true)?;
        let mode = libc::c_ulong::from(libc::SECCOMP_MODE_FILTER);
        // SAFETY: the program outlives the call, which copies it.
        match unsafe { libc::prctl(libc::PR_SET_SECCOMP, mode, &raw const program) } {
            0 => Ok(()),
            _ => Err(io::Error::last_os_error()),
        }
    };
    // SAFETY: the closure only makes system calls.
    unsafe { command.pre_exec(install) }
}

/// Gives `dir` to another user, and runs `command` without the capability that lets root do without a
/// user namespace. Returns `false` if the test has to be skipped.
pub fn as_root_of_a_container(command: &mut Command, dir: &Path) -> bool {
    use rustix::thread::{CapabilitySet, remove_capability_from_bounding_set};

    if !rustix::process::geteuid().is_root() {
        super::skip("the sandbox test", "only root can give a directory away");
        return false;
    }
    std::os::unix::fs::chown(dir, Some(1000), Some(1000)).unwrap();
    backlings_base::attributes::set_mode(dir, 0o750);

    let restrict = || {
        Ok(remove_capability_from_bounding_set(
            CapabilitySet::SYS_ADMIN,
        )?)
    };
    // SAFETY: the closure only makes a system call.
    unsafe { command.pre_exec(restrict) };
    true
}
