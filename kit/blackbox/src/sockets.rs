//! The TCP sockets that processes have open.

use std::fs;
use std::net::{IpAddr, SocketAddr};
use std::process::Command;

use crate::process_tree::ProcessTree;

/// A row of Linux's TCP socket table.
pub(crate) struct Socket {
    /// The processes that have the socket open.
    owners: Vec<u32>,
    pub(crate) local: SocketAddr,
    pub(crate) remote: SocketAddr,
    pub(crate) is_listening: bool,
    /// The number of bytes that have arrived but haven't been read.
    pub(crate) unread: u64,
}

/// Returns the TCP sockets of `root` and its descendants, or `None` if the system doesn't list them.
pub(crate) fn sockets(root: u32) -> Option<Vec<Socket>> {
    fs::read_dir(format!("/proc/{root}/fd")).ok()?;
    let mut open = Vec::new();
    for pid in ProcessTree::of(root).pids() {
        let files = fs::read_dir(format!("/proc/{pid}/fd"))
            .into_iter()
            .flatten()
            .flatten();
        open.extend(files.filter_map(|file| Some((pid, fs::read_link(file.path()).ok()?))));
    }
    let ipv4 = fs::read_to_string("/proc/net/tcp").ok()?;
    let ipv6 = fs::read_to_string("/proc/net/tcp6").unwrap_or_default();
    let parse = |row: &str| {
        let fields: Vec<&str> = row.split_whitespace().collect();
        let name = format!("socket:[{}]", fields.get(9)?);
        let files = open
            .iter()
            .filter(|(_, file)| file.as_os_str() == name.as_str());
        let owners: Vec<u32> = files.map(|(pid, _)| *pid).collect();
        if owners.is_empty() {
            return None;
        }
        Some(Socket {
            owners,
            local: address(fields[1])?,
            remote: address(fields[2])?,
            is_listening: fields[3] == "0A",
            unread: u64::from_str_radix(fields[4].split_once(':')?.1, 16).ok()?,
        })
    };
    Some(ipv4.lines().chain(ipv6.lines()).filter_map(parse).collect())
}

/// Returns the processes that listen on `port`, which is reserved for `root` and its descendants.
pub(crate) fn listening_processes(root: u32, port: u16) -> Vec<u32> {
    let Some(sockets) = sockets(root) else {
        let lsof = Command::new("lsof")
            .args(["-t", &format!("-iTCP:{port}"), "-sTCP:LISTEN"])
            .output();
        let pids = lsof.map(|output| output.stdout).unwrap_or_default();
        return String::from_utf8_lossy(&pids)
            .lines()
            .flat_map(str::parse)
            .collect();
    };
    let listeners = sockets
        .into_iter()
        .filter(|it| it.is_listening && it.local.port() == port);
    let mut pids: Vec<u32> = listeners.flat_map(|it| it.owners).collect();
    pids.dedup();
    pids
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
