//! Measures the resident set size (RSS) of a service.

use std::fs;
use std::process::Command;

/// A process's ID, its parent's ID, and its RSS in KiB.
type Process = [u32; 3];

/// Returns the RSS of a process and its descendants, in KiB.
pub fn resident(pid: u32) -> u32 {
    let all = if cfg!(target_os = "linux") {
        from_proc()
    } else {
        from_ps()
    };
    let root = all.iter().find(|[id, ..]| *id == pid);
    total(&all, root.expect("the service isn't in the process list"))
}

fn total(all: &[Process], [pid, _, rss]: &Process) -> u32 {
    let children = all.iter().filter(|[_, parent, _]| parent == pid);
    rss + children.map(|it| total(all, it)).sum::<u32>()
}

fn from_proc() -> Vec<Process> {
    let parse = |entry: fs::DirEntry| {
        let pid = entry.file_name().to_str()?.parse().ok()?;
        let status = fs::read_to_string(entry.path().join("status")).ok()?;
        let field = |name: &str| {
            let value = status.lines().find_map(|line| line.strip_prefix(name))?;
            value.split_whitespace().next()?.parse().ok()
        };
        Some([pid, field("PPid:")?, field("VmRSS:")?])
    };
    let entries = fs::read_dir("/proc").expect("can't read /proc");
    entries.flatten().filter_map(parse).collect()
}

fn from_ps() -> Vec<Process> {
    let parse = |line: &str| {
        let fields: Vec<u32> = line.split_whitespace().flat_map(str::parse).collect();
        fields.try_into().ok()
    };
    let args = ["-A", "-o", "pid=", "-o", "ppid=", "-o", "rss="];
    let ps = Command::new("ps")
        .args(args)
        .output()
        .expect("can't run `ps`");
    String::from_utf8_lossy(&ps.stdout)
        .lines()
        .filter_map(parse)
        .collect()
}
