//! The three system calls of [Landlock](https://docs.kernel.org/userspace-api/landlock.html).
//!
//! The `landlock` crate would add a second version of `syn` to every learner's first build.

use std::io;
use std::os::fd::{AsRawFd as _, FromRawFd as _, OwnedFd};
use std::path::Path;

use linux_raw_sys::landlock::*;
use rustix::fs::{FileType, Mode, OFlags};

use super::network::check;

pub(super) const READ: u32 =
    LANDLOCK_ACCESS_FS_EXECUTE | LANDLOCK_ACCESS_FS_READ_FILE | LANDLOCK_ACCESS_FS_READ_DIR;
/// Everything except creating devices.
pub(super) const WRITE: u32 = !(LANDLOCK_ACCESS_FS_MAKE_CHAR | LANDLOCK_ACCESS_FS_MAKE_BLOCK);
/// The rights that the kernel accepts for anything but a directory.
const FILE: u32 = LANDLOCK_ACCESS_FS_EXECUTE
    | LANDLOCK_ACCESS_FS_READ_FILE
    | LANDLOCK_ACCESS_FS_WRITE_FILE
    | LANDLOCK_ACCESS_FS_TRUNCATE
    | LANDLOCK_ACCESS_FS_IOCTL_DEV;

/// Returns the kernel's ABI version, which is negative if Landlock is missing or disabled.
pub(super) fn version() -> libc::c_long {
    let flags = LANDLOCK_CREATE_RULESET_VERSION;
    // SAFETY: with this flag, the kernel expects a null pointer and a size of zero.
    unsafe { libc::syscall(libc::SYS_landlock_create_ruleset, 0_usize, 0_usize, flags) }
}

/// Denies this thread all file access except `rules`, and access to other processes through signals
/// and abstract sockets, as far as the kernel supports it. Paths that can't be opened are skipped.
pub(super) fn restrict<'p>(rules: impl Iterator<Item = (&'p Path, u32)>) -> io::Result<()> {
    let (on, unused) = (1_usize, 0_usize);
    // SAFETY: this option takes no pointers.
    check(unsafe { libc::prctl(libc::PR_SET_NO_NEW_PRIVS, on, unused, unused, unused) })?;
    let scopes = LANDLOCK_SCOPE_SIGNAL | LANDLOCK_SCOPE_ABSTRACT_UNIX_SOCKET;
    let (newest_right, scopes) = match version() {
        ..=0 => return Ok(()),
        1 => (LANDLOCK_ACCESS_FS_MAKE_SYM, 0),
        2 => (LANDLOCK_ACCESS_FS_REFER, 0),
        3 | 4 => (LANDLOCK_ACCESS_FS_TRUNCATE, 0),
        5 => (LANDLOCK_ACCESS_FS_IOCTL_DEV, 0),
        6.. => (LANDLOCK_ACCESS_FS_IOCTL_DEV, scopes),
    };
    let handled = newest_right | (newest_right - 1);
    let attr = landlock_ruleset_attr {
        handled_access_fs: handled.into(),
        handled_access_net: 0,
        scoped: scopes.into(),
    };
    let size = size_of_val(&attr);
    // SAFETY: `attr` outlives the call. The descriptor is new, so nothing else owns it.
    let ruleset = unsafe {
        let fd = libc::syscall(libc::SYS_landlock_create_ruleset, &attr, size, 0);
        OwnedFd::from_raw_fd(check(fd as _)?)
    };
    let fd = ruleset.as_raw_fd();
    for (path, rights) in rules {
        let Ok(file) = rustix::fs::open(path, OFlags::PATH | OFlags::CLOEXEC, Mode::empty()) else {
            continue;
        };
        let is_dir = FileType::from_raw_mode(rustix::fs::fstat(&file)?.st_mode).is_dir();
        let rule = landlock_path_beneath_attr {
            allowed_access: (handled & if is_dir { rights } else { rights & FILE }).into(),
            parent_fd: file.as_raw_fd(),
        };
        let kind = landlock_rule_type::LANDLOCK_RULE_PATH_BENEATH as u32;
        // SAFETY: `rule` is the structure that `kind` names, and it outlives the call.
        check(unsafe { libc::syscall(libc::SYS_landlock_add_rule, fd, kind, &rule, 0) } as _)?;
    }
    // SAFETY: the call takes no pointers.
    check(unsafe { libc::syscall(libc::SYS_landlock_restrict_self, fd, 0) } as _).map(drop)
}
