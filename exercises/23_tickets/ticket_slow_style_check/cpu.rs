//! Measures the CPU time of a service. Unlike wall-clock time, it barely grows on a busy machine.

use std::fs;
use std::process::Command;
use std::time::Duration;

struct Process {
    pid: u32,
    parent: u32,
    seconds: f64,
}

/// Returns the CPU time of a process and its descendants, in steps of 10 ms.
pub fn time(pid: u32) -> Duration {
    let all = if cfg!(target_os = "linux") {
        from_proc()
    } else {
        from_ps()
    };
    let root = all.iter().find(|it| it.pid == pid);
    Duration::from_secs_f64(total(
        &all,
        root.expect("the service isn't in the process list"),
    ))
}

fn total(all: &[Process], root: &Process) -> f64 {
    let children = all.iter().filter(|it| it.parent == root.pid);
    root.seconds + children.map(|it| total(all, it)).sum::<f64>()
}

fn from_proc() -> Vec<Process> {
    let parse = |entry: fs::DirEntry| {
        let pid = entry.file_name().to_str()?.parse().ok()?;
        let stat = fs::read_to_string(entry.path().join("stat")).ok()?;
        let mut fields = stat.rsplit_once(')')?.1.split_whitespace();
        let parent = fields.nth(1)?.parse().ok()?;
        // These are `utime`, `stime`, `cutime` and `cstime`.
        let ticks: f64 = fields.skip(9).take(4).flat_map(str::parse::<f64>).sum();
        Some(Process {
            pid,
            parent,
            seconds: ticks / 100.0,
        })
    };
    let entries = fs::read_dir("/proc").expect("can't read /proc");
    entries.flatten().filter_map(parse).collect()
}

fn from_ps() -> Vec<Process> {
    let parse = |line: &str| {
        let mut fields = line.split_whitespace();
        let pid = fields.next()?.parse().ok()?;
        let parent = fields.next()?.parse().ok()?;
        // macOS prints minutes and seconds, such as `1:02.35`.
        let parts = fields.next()?.split(':').flat_map(str::parse::<f64>);
        let seconds = parts.fold(0.0, |sum, part| sum * 60.0 + part);
        Some(Process {
            pid,
            parent,
            seconds,
        })
    };
    let args = ["-A", "-o", "pid=", "-o", "ppid=", "-o", "time="];
    let ps = Command::new("ps").args(args).env("LC_ALL", "C").output();
    let table = ps.expect("can't run `ps`").stdout;
    String::from_utf8_lossy(&table)
        .lines()
        .filter_map(parse)
        .collect()
}
