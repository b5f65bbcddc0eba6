//! Runs `ps` and `lsof`, for systems that have no `/proc`.

use std::net::{IpAddr, Ipv4Addr, SocketAddr};
use std::path::Path;
use std::process::{Command, Stdio};
use std::time::Duration;

use super::{Entry, Socket};
use crate::lock;
use crate::port::SPAWNING;

/// Where to look for a tool before searching `PATH`, which often lacks macOS's `/usr/sbin`.
const SYSTEM_DIRS: [&str; 3] = ["/bin", "/usr/bin", "/usr/sbin"];

pub(super) fn processes() -> Vec<Entry> {
    let table = output("ps", "-A -o pid= -o ppid= -o state= -o time=");
    let table = table.unwrap_or_default();
    table.lines().filter_map(parse_process).collect()
}

pub(super) fn command_line(pid: u32) -> Option<String> {
    output("ps", &format!("-ww -o args= -p {pid}")).filter(|line| !line.is_empty())
}

pub(super) fn resident_kib(pid: u32) -> Option<u64> {
    let size = output("ps", &format!("-o rss= -p {pid}"))?;
    size.trim().parse().ok()
}

#[cfg(not(target_os = "macos"))]
pub(super) fn handled_signals(pid: u32) -> Option<u128> {
    let masks = output("ps", &format!("-o caught= -o blocked= -p {pid}"))?;
    let mut masks = masks.split_whitespace();
    let mut next = || u128::from_str_radix(masks.next()?, 16).ok();
    Some(next()? | next()?)
}

pub(super) fn sockets(pids: &[u32]) -> Option<Vec<Socket>> {
    let pids: Vec<String> = pids.iter().map(u32::to_string).collect();
    let arguments = format!("-nPw -a -p {} -iTCP -Tqs -FpfnT", pids.join(","));
    Some(parse_sockets(&output("lsof", &arguments)?))
}

/// Returns what a tool printed, or `None` if it isn't installed. Both tools fail if nothing matches,
/// so the exit status means little.
fn output(tool: &str, arguments: &str) -> Option<String> {
    let mut paths = SYSTEM_DIRS.iter().map(|dir| Path::new(dir).join(tool));
    let mut command = Command::new(paths.find(|it| it.is_file()).unwrap_or(tool.into()));
    command.args(arguments.split(' ')).env("LC_ALL", "C");
    command.stdin(Stdio::null()).stderr(Stdio::null());
    let spawning = lock(&SPAWNING);
    let child = command.stdout(Stdio::piped()).spawn().ok()?;
    drop(spawning);
    Some(String::from_utf8_lossy(&child.wait_with_output().ok()?.stdout).into())
}

fn parse_process(line: &str) -> Option<Entry> {
    let mut fields = line.split_whitespace();
    Some(Entry {
        pid: fields.next()?.parse().ok()?,
        parent: fields.next()?.parse().ok()?,
        // A process that waits for the disk is in state U on macOS, and D elsewhere.
        is_runnable: fields.next()?.starts_with(['R', 'U', 'D']),
        cpu_time: fields.next().and_then(parse_time),
    })
}

/// Parses `1:02.35` from macOS, or `00:01:02` from Linux.
fn parse_time(text: &str) -> Option<Duration> {
    let add = |sum: f64, part: &str| Some(sum * 60.0 + part.parse::<f64>().ok()?);
    Duration::try_from_secs_f64(text.split(':').try_fold(0.0, add)?).ok()
}

/// Parses lsof's field output, in which each line starts with the letter of a field.
fn parse_sockets(text: &str) -> Vec<Socket> {
    let mut sockets = Vec::new();
    for process in format!("\n{text}").split("\np").skip(1) {
        let mut files = process.split("\nf");
        if let Some(Ok(pid)) = files.next().map(|pid| pid.trim().parse()) {
            sockets.extend(files.filter_map(|file| parse_socket(pid, file)));
        }
    }
    sockets
}

fn parse_socket(pid: u32, file: &str) -> Option<Socket> {
    let field = |prefix| file.lines().find_map(|line| line.strip_prefix(prefix));
    let name = field("n")?;
    let (local, remote) = name.split_once("->").unwrap_or((name, "*:0"));
    Some(Socket {
        owners: vec![pid],
        local: parse_address(local)?,
        remote: parse_address(remote)?,
        is_listening: field("TST=") == Some("LISTEN"),
        unread: field("TQR=").and_then(|it| it.parse().ok()).unwrap_or(0),
    })
}

fn parse_address(text: &str) -> Option<SocketAddr> {
    let (host, port) = text.rsplit_once(':')?;
    let ip: IpAddr = match host.trim_matches(['[', ']']) {
        "*" => Ipv4Addr::UNSPECIFIED.into(),
        // An IPv6 socket with an IPv4 address may appear as `::127.0.0.1` or `::ffff:127.0.0.1`.
        host if host.contains('.') => host.rsplit(':').next()?.parse().ok()?,
        host => host.parse().ok()?,
    };
    Some(SocketAddr::new(ip, port.parse().ok()?))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_process_is_read_in_the_formats_of_macos_and_linux() {
        let macos = parse_process("  512     1 U+     1:02.25").unwrap();
        assert_eq!((macos.pid, macos.parent, macos.is_runnable), (512, 1, true));
        assert_eq!(macos.cpu_time, Some(Duration::from_millis(62_250)));
        let linux = parse_process("  512     1 S 01:00:02").unwrap();
        assert!(!linux.is_runnable);
        assert_eq!(linux.cpu_time, Some(Duration::from_secs(3602)));
    }

    #[test]
    fn each_socket_has_its_owner_addresses_and_queue() {
        let text = "p7\nf3\nn*:80\nTST=LISTEN\nTQR=0\nf4\nn[::1]:81\nTST=LISTEN\nf5\nn*:*\n\
                    p8\nf9\nn[::127.0.0.1]:80->127.0.0.1:5000\nTST=ESTABLISHED\nTQR=3\nTQS=0\n";
        let describe = |it: &Socket| {
            let (owners, local, remote) = (&it.owners, it.local, it.remote);
            format!(
                "{owners:?} {local} {remote} {} {}",
                it.is_listening, it.unread
            )
        };
        assert_eq!(
            Vec::from_iter(parse_sockets(text).iter().map(describe)),
            [
                "[7] 0.0.0.0:80 0.0.0.0:0 true 0",
                "[7] [::1]:81 0.0.0.0:0 true 0",
                "[8] 127.0.0.1:80 127.0.0.1:5000 false 3",
            ]
        );
    }
}
