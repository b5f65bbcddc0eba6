//! Asks the operating system about processes and their sockets.

#[cfg(target_os = "macos")]
mod macos;
mod procfs;
mod tools;

use std::env;
use std::net::SocketAddr;
use std::path::PathBuf;
use std::time::Duration;

/// A row of the process table.
#[derive(Clone, Copy, Default)]
pub(crate) struct Entry {
    pub(crate) pid: u32,
    pub(crate) parent: u32,
    pub(crate) is_runnable: bool,
    /// On Linux, this includes the children that the process has waited for.
    pub(crate) cpu_time: Option<Duration>,
}

/// A TCP socket.
#[derive(Debug)]
pub struct Socket {
    /// The processes that have the socket open.
    pub(crate) owners: Vec<u32>,
    pub(crate) local: SocketAddr,
    /// The peer's address. Its port is 0 if there is no peer.
    pub remote: SocketAddr,
    pub(crate) is_listening: bool,
    /// The number of bytes that have arrived but haven't been read.
    pub unread: u64,
}

/// Returns whether tests can rely on Linux's features, such as `/proc`. Set `BACKLINGS_NO_PROC` to make
/// this false on Linux too, and run the code that other systems use.
pub fn is_linux() -> bool {
    cfg!(target_os = "linux") && env::var_os("BACKLINGS_NO_PROC").is_none()
}

/// Returns a process table that has at least the descendants of this process.
pub(crate) fn processes() -> Vec<Entry> {
    if is_linux() {
        procfs::processes()
    } else {
        tools::processes()
    }
}

pub(crate) fn has_runnable_thread(pids: &[u32]) -> bool {
    if is_linux() {
        let mut threads = pids.iter().copied().flat_map(procfs::threads);
        threads.any(|it| it.is_runnable)
    } else {
        let mut processes = tools::processes().into_iter();
        processes.any(|it| it.is_runnable && pids.contains(&it.pid))
    }
}

pub(crate) fn command_line(pid: u32) -> Option<String> {
    if is_linux() {
        procfs::command_line(pid)
    } else {
        tools::command_line(pid)
    }
}

/// Returns the file that a process runs, if the system says.
pub(crate) fn executable(pid: u32) -> Option<PathBuf> {
    is_linux().then(|| procfs::executable(pid))?
}

/// Returns a process's resident set size (RSS) in KiB, or `None` if it has exited.
pub(crate) fn resident_kib(pid: u32) -> Option<u64> {
    if is_linux() {
        procfs::resident_kib(pid)
    } else {
        tools::resident_kib(pid)
    }
}

/// Returns whether a process catches or blocks the signal, or `None` if the system doesn't say.
pub(crate) fn handles(pid: u32, signal_number: i32) -> Option<bool> {
    let mask = if is_linux() {
        procfs::handled_signals(pid)
    } else {
        #[cfg(target_os = "macos")]
        use macos::handled_signals;
        #[cfg(not(target_os = "macos"))]
        use tools::handled_signals;
        handled_signals(pid)
    };
    Some(mask? & (1 << (signal_number - 1)) != 0)
}

/// Returns the TCP sockets of the processes, or `None` if the system doesn't list them.
pub(crate) fn sockets(pids: &[u32]) -> Option<Vec<Socket>> {
    if is_linux() {
        procfs::sockets(pids)
    } else {
        tools::sockets(pids)
    }
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;
    use std::net::TcpListener;

    #[test]
    fn a_listener_is_found_by_its_process() {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let address = listener.local_addr().unwrap();
        let sockets = sockets(&[std::process::id()]).unwrap();
        assert!(sockets.iter().any(|s| s.is_listening && s.local == address));
    }
}
