//! The operations that only Unix has.

pub(crate) use platform::*;

#[cfg(unix)]
mod platform {
    use std::fs::{self, Permissions};
    use std::io;
    use std::net::TcpListener;
    use std::os::fd::AsRawFd;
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

    /// Lets the command inherit a socket, and adds the descriptor's number to its arguments.
    pub(crate) fn pass_socket(command: &mut Command, socket: TcpListener) {
        command.arg(socket.as_raw_fd().to_string());
        // SAFETY: `fcntl` is async-signal-safe, so it may be called between `fork` and `exec`.
        unsafe {
            command.pre_exec(move || {
                libc::fcntl(socket.as_raw_fd(), libc::F_SETFD, 0);
                Ok(())
            });
        }
    }
}

#[cfg(not(unix))]
mod platform {
    use std::io;
    use std::net::TcpListener;
    use std::path::Path;
    use std::process::{Child, Command, ExitStatus};

    pub(crate) fn spawn_group(_command: &mut Command) -> io::Result<Child> {
        Err(io::Error::other("on Windows, the shell exercises need WSL"))
    }

    pub(crate) fn terminate(_pid: u32) {}

    pub(crate) fn kill_group(_leader: u32) {}

    pub(crate) fn signal_of(_status: ExitStatus) -> Option<i32> {
        None
    }

    pub(crate) fn make_executable(_path: &Path) -> io::Result<()> {
        Ok(())
    }

    pub(crate) fn pass_socket(_command: &mut Command, _socket: TcpListener) {}
}
