//! Moves a process into its own Linux network namespace, which has only a loopback interface.

use std::ffi::CStr;
use std::io;
use std::os::fd::{AsRawFd as _, FromRawFd as _, OwnedFd};
use std::os::unix::process::CommandExt as _;
use std::process::Command;
use std::sync::LazyLock;

use rustix::fs::{Mode, OFlags};
use rustix::process::{getegid, geteuid};

/// Returns whether [`Isolation::enter`] works on this system. It is tried in a child process,
/// because it can fail halfway: AppArmor may allow a namespace but not configuring it.
pub(super) fn can_isolate() -> bool {
    static WORKS: LazyLock<bool> = LazyLock::new(|| {
        let isolation = Isolation::new();
        let mut probe = Command::new("/proc/self/exe");
        // SAFETY: the closure only makes system calls, and exits before the program is started.
        unsafe { probe.pre_exec(move || libc::_exit(isolation.enter().is_err().into())) };
        crate::supervise::probe(&mut probe).is_ok_and(|output| output.status.success())
    });
    *WORKS
}

/// The ID mappings that let a process keep its user and group in a new user namespace.
pub(super) struct Isolation {
    uid_map: String,
    gid_map: String,
}

impl Isolation {
    pub(super) fn new() -> Self {
        let identity = |id: u32| format!("{id} {id} 1");
        Self {
            uid_map: identity(geteuid().as_raw()),
            gid_map: identity(getegid().as_raw()),
        }
    }

    /// Isolates the current process, which must be single-threaded. This neither allocates nor
    /// locks, so it can be called between `fork` and `exec`.
    pub(super) fn enter(&self) -> io::Result<()> {
        // An unprivileged process can create a network namespace only inside a user namespace.
        if unshare(libc::CLONE_NEWNET).is_err() {
            unshare(libc::CLONE_NEWUSER | libc::CLONE_NEWNET)?;
            write(c"/proc/self/setgroups", "deny")?;
            write(c"/proc/self/uid_map", &self.uid_map)?;
            write(c"/proc/self/gid_map", &self.gid_map)?;
        }
        bring_up_loopback()
    }
}

fn unshare(namespaces: libc::c_int) -> io::Result<()> {
    // SAFETY: the call takes no pointers, and the callers' flags don't affect file descriptors.
    check(unsafe { libc::unshare(namespaces) }).map(drop)
}

fn write(path: &CStr, text: &str) -> io::Result<()> {
    let file = rustix::fs::open(path, OFlags::WRONLY | OFlags::CLOEXEC, Mode::empty())?;
    rustix::io::write(file, text.as_bytes())?;
    Ok(())
}

fn bring_up_loopback() -> io::Result<()> {
    // SAFETY: the descriptor is new, so nothing else owns it. All zeros is a valid `ifreq`, and the
    // request outlives the call that reads it.
    unsafe {
        let socket = libc::socket(libc::AF_INET, libc::SOCK_DGRAM | libc::SOCK_CLOEXEC, 0);
        let socket = OwnedFd::from_raw_fd(check(socket)?);
        let mut request: libc::ifreq = std::mem::zeroed();
        request.ifr_name[..2].copy_from_slice(&b"lo".map(|byte| byte as libc::c_char));
        request.ifr_ifru.ifru_flags = libc::IFF_UP as libc::c_short;
        let set_flags = libc::SIOCSIFFLAGS as libc::Ioctl;
        check(libc::ioctl(socket.as_raw_fd(), set_flags, &request)).map(drop)
    }
}

/// Converts the return value of a system call.
fn check(result: libc::c_int) -> io::Result<libc::c_int> {
    match result {
        -1 => Err(io::Error::last_os_error()),
        _ => Ok(result),
    }
}
