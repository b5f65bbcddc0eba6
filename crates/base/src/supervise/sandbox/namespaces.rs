//! Moves a process into its own Linux network and mount namespaces.

use std::os::fd::{AsRawFd as _, FromRawFd as _, OwnedFd};
use std::{fs, io};

use rustix::mount::{MountPropagationFlags, mount_change};
use rustix::process::{getegid, geteuid};
use rustix::thread::UnshareFlags;

/// Gives this process, which must be single-threaded, a network that has only a loopback interface,
/// its own copy of the mounts, or both.
pub(super) fn enter(network: bool, mounts: bool) -> io::Result<()> {
    let mut namespaces = UnshareFlags::empty();
    namespaces.set(UnshareFlags::NEWNET, network);
    namespaces.set(UnshareFlags::NEWNS, mounts);
    if namespaces.is_empty() {
        return Ok(());
    }

    // An unprivileged process can create them only inside a user namespace.
    if unshare(namespaces).is_err() {
        enter_user_namespace()?;
        unshare(namespaces)?;
    }

    if network {
        bring_up_loopback()?;
    }
    if mounts {
        // Otherwise, new mounts could propagate to the rest of the system.
        let private = MountPropagationFlags::PRIVATE | MountPropagationFlags::REC;
        mount_change("/", private)?;
    }
    Ok(())
}

/// Enters a new user namespace, with the same user and group.
fn enter_user_namespace() -> io::Result<()> {
    let uid = geteuid().as_raw();
    let gid = getegid().as_raw();

    unshare(UnshareFlags::NEWUSER)?;
    fs::write("/proc/self/setgroups", "deny")?;
    fs::write("/proc/self/uid_map", format!("{uid} {uid} 1"))?;
    fs::write("/proc/self/gid_map", format!("{gid} {gid} 1"))
}

fn unshare(namespaces: UnshareFlags) -> io::Result<()> {
    // SAFETY: the callers' flags don't affect file descriptors.
    Ok(unsafe { rustix::thread::unshare_unsafe(namespaces) }?)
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
pub(super) fn check<T: From<i8> + PartialEq>(result: T) -> io::Result<T> {
    if result == T::from(-1) {
        return Err(io::Error::last_os_error());
    }
    Ok(result)
}
