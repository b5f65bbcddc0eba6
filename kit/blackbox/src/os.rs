//! Signals, process trees and socket tables.

use std::fs;
use std::net::{IpAddr, SocketAddr};
use std::process::Command;

/// A request to shut down.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Signal {
    /// SIGTERM, which process managers send.
    Term,
    /// SIGINT, which Ctrl-C sends.
    Int,
    /// SIGKILL (`kill -9`), which a process can't handle.
    Kill,
}

impl Signal {
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Term => "SIGTERM",
            Self::Int => "SIGINT",
            Self::Kill => "SIGKILL",
        }
    }

    #[cfg(unix)]
    pub(crate) fn send(self, pid: u32) {
        let number = match self {
            Self::Term => libc::SIGTERM,
            Self::Int => libc::SIGINT,
            Self::Kill => libc::SIGKILL,
        };
        // SAFETY: `kill` takes no pointers.
        unsafe { libc::kill(pid.cast_signed(), number) };
    }

    #[cfg(not(unix))]
    pub(crate) fn send(self, _pid: u32) {}
}

/// Restores the default action for SIGINT, which a shell's background jobs inherit as ignored.
#[cfg(unix)]
pub(crate) fn reset_sigint(command: &mut Command) {
    use std::os::unix::process::CommandExt;
    // SAFETY: `signal` is async-signal-safe, so it may be called between `fork` and `exec`.
    unsafe {
        command.pre_exec(|| {
            libc::signal(libc::SIGINT, libc::SIG_DFL);
            Ok(())
        });
    }
}

#[cfg(not(unix))]
pub(crate) fn reset_sigint(_command: &mut Command) {}

/// Returns `root` and its descendants, parents first.
pub(crate) fn process_tree(root: u32) -> Vec<u32> {
    let processes = if cfg!(target_os = "linux") {
        parents_from_proc()
    } else {
        parents_from_ps()
    };
    let mut tree = vec![root];
    let mut next = 0;
    while let Some(&current) = tree.get(next) {
        let children = processes.iter().filter(|(_, parent)| *parent == current);
        tree.extend(children.map(|(pid, _)| pid));
        next += 1;
    }
    tree
}

/// Returns the ID of every process, with the ID of its parent.
fn parents_from_proc() -> Vec<(u32, u32)> {
    let entries = fs::read_dir("/proc").into_iter().flatten().flatten();
    let parse = |entry: fs::DirEntry| {
        let pid = entry.file_name().to_str()?.parse().ok()?;
        let stat = fs::read_to_string(entry.path().join("stat")).ok()?;
        // The command name before these fields may contain spaces and parentheses.
        let mut fields = stat.rsplit_once(')')?.1.split_whitespace();
        Some((pid, fields.nth(1)?.parse().ok()?))
    };
    entries.filter_map(parse).collect()
}

fn parents_from_ps() -> Vec<(u32, u32)> {
    let ps = Command::new("ps")
        .args(["-A", "-o", "pid=", "-o", "ppid="])
        .output();
    let table = ps.map(|output| output.stdout).unwrap_or_default();
    let parse = |line: &str| {
        let mut fields = line.split_whitespace();
        Some((fields.next()?.parse().ok()?, fields.next()?.parse().ok()?))
    };
    let table = String::from_utf8_lossy(&table);
    table.lines().filter_map(parse).collect()
}

/// A row of Linux's TCP socket table.
pub(crate) struct Socket {
    pub(crate) local: SocketAddr,
    pub(crate) remote: SocketAddr,
    pub(crate) is_listening: bool,
    /// The number of bytes that have arrived but haven't been read.
    pub(crate) unread: u64,
}

/// Returns the TCP sockets of `root` and its descendants, or `None` if the system doesn't list them.
pub(crate) fn sockets(root: u32) -> Option<Vec<Socket>> {
    fs::read_dir(format!("/proc/{root}/fd")).ok()?;
    let tree = process_tree(root);
    let directories = tree.iter().map(|pid| format!("/proc/{pid}/fd"));
    let files = directories.flat_map(fs::read_dir).flatten().flatten();
    let open: Vec<_> = files.flat_map(|file| fs::read_link(file.path())).collect();
    let ipv4 = fs::read_to_string("/proc/net/tcp").ok()?;
    let ipv6 = fs::read_to_string("/proc/net/tcp6").unwrap_or_default();
    let parse = |row: &str| {
        let fields: Vec<&str> = row.split_whitespace().collect();
        let name = format!("socket:[{}]", fields.get(9)?);
        open.iter().find(|file| file.as_os_str() == name.as_str())?;
        Some(Socket {
            local: address(fields[1])?,
            remote: address(fields[2])?,
            is_listening: fields[3] == "0A",
            unread: u64::from_str_radix(fields[4].split_once(':')?.1, 16).ok()?,
        })
    };
    Some(ipv4.lines().chain(ipv6.lines()).filter_map(parse).collect())
}

/// Parses an address such as `0100007F:1F90`, which consists of 32-bit words in native byte order.
fn address(text: &str) -> Option<SocketAddr> {
    let (words, port) = text.split_once(':')?;
    let mut bytes = Vec::new();
    for start in (0..words.len()).step_by(8) {
        let word = u32::from_str_radix(words.get(start..start + 8)?, 16).ok()?;
        bytes.extend(word.to_ne_bytes());
    }
    let ip = match <[u8; 4]>::try_from(bytes) {
        Ok(ipv4) => IpAddr::from(ipv4),
        Err(bytes) => IpAddr::from(<[u8; 16]>::try_from(bytes).ok()?),
    };
    let port = u16::from_str_radix(port, 16).ok()?;
    Some(SocketAddr::new(ip.to_canonical(), port))
}

#[cfg(all(test, target_os = "linux"))]
mod tests {
    use super::*;
    use std::net::TcpListener;

    #[test]
    fn a_listener_is_found_by_its_process() {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let address = listener.local_addr().unwrap();
        let sockets = sockets(std::process::id()).unwrap();
        assert!(sockets.iter().any(|s| s.is_listening && s.local == address));
    }
}
