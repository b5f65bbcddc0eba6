//! Reads Linux's `/proc`.

use std::collections::BTreeSet;
use std::fs::{self, DirEntry};
use std::net::{IpAddr, SocketAddr};
use std::path::PathBuf;
use std::sync::Mutex;
use std::time::Duration;

use super::{Entry, Socket};
use crate::lock;

/// The unit of the CPU times.
const CLOCK_TICK: Duration = Duration::from_millis(10);

/// The state of a closed connection, which no process owns. A run of tests leaves thousands of them.
const TIME_WAIT: &str = " 06 ";

/// Returns the processes that aren't older than this one, which include its descendants.
pub(super) fn processes() -> Vec<Entry> {
    // The inodes of the others, which are only read once. A reused PID gets a new inode.
    static OLDER: Mutex<BTreeSet<u64>> = Mutex::new(BTreeSet::new());

    let own_stat = fs::read_to_string("/proc/self/stat").unwrap_or_default();
    let own_start = parse_stat(&own_stat).map_or(0, |(_, start)| start);

    let mut dirs = numbered_dirs("/proc");
    let older = lock(&OLDER);
    dirs.retain(|dir| inode(dir).is_none_or(|inode| !older.contains(&inode)));
    drop(older);

    let mut processes = Vec::new();
    for dir in &dirs {
        match read_stat(dir) {
            Some((_, start)) if start < own_start => lock(&OLDER).extend(inode(dir)),
            Some((process, _)) => processes.push(process),
            None => {}
        }
    }
    processes
}

pub(super) fn threads(pid: u32) -> Vec<Entry> {
    let dirs = numbered_dirs(&format!("/proc/{pid}/task"));
    let stats = dirs.iter().filter_map(read_stat);
    stats.map(|(thread, _)| thread).collect()
}

fn numbered_dirs(dir: &str) -> Vec<DirEntry> {
    let is_numbered = |entry: &DirEntry| entry.file_name().as_encoded_bytes()[0].is_ascii_digit();
    match fs::read_dir(dir) {
        Ok(entries) => entries.filter_map(Result::ok).filter(is_numbered).collect(),
        Err(_) => Vec::new(),
    }
}

#[cfg(unix)]
fn inode(dir: &DirEntry) -> Option<u64> {
    // The kernel reports 1 if it couldn't create the inode.
    let inode = std::os::unix::fs::DirEntryExt::ino(dir);
    (inode > 1).then_some(inode)
}

#[cfg(not(unix))]
fn inode(_: &DirEntry) -> Option<u64> {
    None
}

fn read_stat(dir: &DirEntry) -> Option<(Entry, u64)> {
    parse_stat(&fs::read_to_string(dir.path().join("stat")).ok()?)
}

/// Parses a `stat` file. It also returns when the process started, in clock ticks since the boot.
fn parse_stat(stat: &str) -> Option<(Entry, u64)> {
    let pid = stat.split_once(' ')?.0.parse().ok()?;

    // The command name before these fields may contain spaces and parentheses.
    let mut fields = stat.rsplit_once(')')?.1.split_ascii_whitespace();
    let is_runnable = matches!(fields.next()?, "R" | "D");
    let parent = fields.next()?.parse().ok()?;
    // These are `utime`, `stime`, `cutime` and `cstime`.
    let times = fields.by_ref().skip(9).take(4);
    let cpu_time = times.map(|it| Some(CLOCK_TICK * it.parse().ok()?)).sum();
    let start = fields.nth(4)?.parse().ok()?;

    Some((
        Entry {
            pid,
            parent,
            is_runnable,
            cpu_time,
        },
        start,
    ))
}

pub(super) fn command_line(pid: u32) -> Option<String> {
    fs::read_to_string(format!("/proc/{pid}/cmdline")).ok()
}

pub(super) fn executable(pid: u32) -> Option<PathBuf> {
    fs::read_link(format!("/proc/{pid}/exe")).ok()
}

pub(super) fn resident_kib(pid: u32) -> Option<u64> {
    let status = fs::read_to_string(format!("/proc/{pid}/status")).ok()?;
    let size = status.lines().find_map(|it| it.strip_prefix("VmRSS:"))?;
    size.split_whitespace().next()?.parse().ok()
}

pub(super) fn handled_signals(pid: u32) -> Option<u128> {
    let status = fs::read_to_string(format!("/proc/{pid}/status")).ok()?;
    let mask = |name| {
        let mask = status.lines().find_map(|line| line.strip_prefix(name))?;
        u128::from_str_radix(mask.trim(), 16).ok()
    };
    Some(mask("SigCgt:")? | mask("SigBlk:")?)
}

pub(super) fn sockets(pids: &[u32]) -> Option<Vec<Socket>> {
    fs::read_dir(format!("/proc/{}/fd", pids.first()?)).ok()?;
    let mut open = Vec::new();
    for &pid in pids {
        let files = fs::read_dir(format!("/proc/{pid}/fd"))
            .into_iter()
            .flatten()
            .flatten();
        open.extend(files.filter_map(|file| Some((pid, fs::read_link(file.path()).ok()?))));
    }
    let ipv4 = fs::read_to_string("/proc/net/tcp").ok()?;
    let ipv6 = fs::read_to_string("/proc/net/tcp6").unwrap_or_default();
    let parse = |row: &str| {
        let fields: Vec<&str> = row.split_ascii_whitespace().collect();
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
    let rows = ipv4.lines().chain(ipv6.lines());
    let owned_rows = rows.filter(|row| !row.contains(TIME_WAIT));
    Some(owned_rows.filter_map(parse).collect())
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
