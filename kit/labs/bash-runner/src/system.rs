//! The operations that only Unix has.

pub(crate) use platform::*;

#[cfg(unix)]
mod platform {
    use std::fs::{self, File, Permissions};
    use std::io;
    use std::os::fd::{AsRawFd, OwnedFd};
    use std::os::unix::fs::PermissionsExt;
    use std::os::unix::process::{CommandExt, ExitStatusExt};
    use std::path::Path;
    use std::process::{Child, Command, ExitStatus};

    pub(crate) fn spawn_group(command: &mut Command) -> io::Result<Child> {
        command.process_group(0).spawn()
    }

    pub(crate) fn terminate(pid: u32) {
        // SAFETY: `kill` takes no pointers.
        unsafe { libc::kill(pid.cast_signed(), libc::SIGTERM) };
    }

    pub(crate) fn stop(pid: u32) {
        // SAFETY: `kill` takes no pointers.
        unsafe { libc::kill(pid.cast_signed(), libc::SIGSTOP) };
    }

    pub(crate) fn lower_priority(pid: u32) {
        // SAFETY: `setpriority` takes no pointers.
        unsafe { libc::setpriority(libc::PRIO_PROCESS, pid, 1) };
    }

    pub(crate) fn kill_group(leader: u32) {
        // SAFETY: `killpg` takes no pointers.
        unsafe { libc::killpg(leader.cast_signed(), libc::SIGKILL) };
    }

    pub(crate) fn signal_of(status: ExitStatus) -> Option<i32> {
        status.signal()
    }

    pub(crate) fn make_executable(path: &Path) -> io::Result<()> {
        fs::set_permissions(path, Permissions::from_mode(0o755))
    }

    /// Like [`pass_descriptor`], but the new process also locks the file.
    pub(crate) fn pass_locked(command: &mut Command, file: File) {
        let descriptor = file.as_raw_fd();
        pass_descriptor(command, file);
        // SAFETY: `flock` is a plain system call, and the command keeps the descriptor open.
        unsafe {
            command.pre_exec(move || {
                libc::flock(descriptor, libc::LOCK_EX | libc::LOCK_NB);
                Ok(())
            });
        }
    }

    /// Lets the command inherit a file or socket, and adds the descriptor's number to its arguments.
    pub(crate) fn pass_descriptor(command: &mut Command, file: impl Into<OwnedFd>) {
        let file = file.into();
        command.arg(file.as_raw_fd().to_string());
        // SAFETY: `fcntl` is async-signal-safe, so it may be called between `fork` and `exec`.
        unsafe {
            command.pre_exec(move || {
                libc::fcntl(file.as_raw_fd(), libc::F_SETFD, 0);
                Ok(())
            });
        }
    }
}

#[cfg(not(unix))]
mod platform {
    use std::fs::File;
    use std::io;
    use std::path::Path;
    use std::process::{Child, Command, ExitStatus};

    pub(crate) fn spawn_group(_command: &mut Command) -> io::Result<Child> {
        Err(io::Error::other("on Windows, the shell exercises need WSL"))
    }

    pub(crate) fn terminate(_pid: u32) {}

    pub(crate) fn stop(_pid: u32) {}

    pub(crate) fn lower_priority(_pid: u32) {}

    pub(crate) fn kill_group(_leader: u32) {}

    pub(crate) fn signal_of(_status: ExitStatus) -> Option<i32> {
        None
    }

    pub(crate) fn make_executable(_path: &Path) -> io::Result<()> {
        Ok(())
    }

    pub(crate) fn pass_locked(_command: &mut Command, _file: File) {}

    pub(crate) fn pass_descriptor<T>(_command: &mut Command, _file: T) {}
}
