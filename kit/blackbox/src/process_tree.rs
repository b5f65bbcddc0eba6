//! The processes that a start command has created, and which of them is the service.

use std::process::Command;
use std::time::Duration;
use std::{fs, iter};

/// The unit of the CPU times in `/proc`.
const CLOCK_TICK: Duration = Duration::from_millis(10);

#[derive(Clone, Copy, Default)]
struct Entry {
    pid: u32,
    parent: u32,
    is_runnable: bool,
    /// Includes the children that the process has waited for.
    cpu_time: Option<Duration>,
}

/// A snapshot of a process and its descendants, parents first.
pub(crate) struct ProcessTree(Vec<Entry>);

impl ProcessTree {
    pub(crate) fn of(root: u32) -> Self {
        let all = if cfg!(target_os = "linux") {
            entries_from_proc()
        } else {
            entries_from_ps()
        };
        let found = all.iter().find(|it| it.pid == root).copied();
        let mut tree = vec![Entry {
            pid: root,
            ..found.unwrap_or_default()
        }];
        let mut next = 0;
        while let Some(&current) = tree.get(next) {
            tree.extend(all.iter().filter(|it| it.parent == current.pid));
            next += 1;
        }
        Self(tree)
    }

    pub(crate) fn pids(&self) -> Vec<u32> {
        self.0.iter().map(|it| it.pid).collect()
    }

    /// Returns the CPU time so far, or `None` if the system doesn't report it.
    pub(crate) fn cpu_time(&self) -> Option<Duration> {
        self.0.iter().map(|it| it.cpu_time).sum()
    }

    /// Returns whether a process is running, or only waiting for a core or the disk.
    pub(crate) fn is_runnable(&self) -> bool {
        self.0.iter().any(|it| it.is_runnable)
    }

    /// Returns the service's main process, given the processes that listen on its port.
    ///
    /// This is their lowest common ancestor: it's below a wrapper such as `npm start`, and above the
    /// workers of a pre-fork server. Without listeners, a parent with one child counts as a wrapper.
    pub(crate) fn main_process(&self, listeners: &[u32]) -> u32 {
        let mut current = self.0[0].pid;
        loop {
            let has_all_listeners = |child: &u32| {
                let is_below = |pid: &u32| self.ancestors(*pid).any(|it| it == *child);
                listeners.iter().all(is_below)
            };
            let children = self.0.iter().filter(|it| it.parent == current);
            let candidates: Vec<u32> = children
                .map(|it| it.pid)
                .filter(has_all_listeners)
                .collect();
            match candidates[..] {
                [child] if listeners == [child] && is_worker_of(child, current) => return current,
                [child] => current = child,
                _ => return current,
            }
        }
    }

    /// Returns `pid`, its parent, and so on.
    fn ancestors(&self, pid: u32) -> impl Iterator<Item = u32> {
        let parent = |pid: &u32| Some(self.0.iter().find(|it| it.pid == *pid)?.parent);
        iter::successors(Some(pid), parent)
    }
}

/// Recognizes the only worker of a pre-fork server whose workers open their own sockets.
fn is_worker_of(child: u32, parent: u32) -> bool {
    let command = |pid| fs::read_to_string(format!("/proc/{pid}/cmdline")).ok();
    command(child)
        .is_some_and(|it| it.contains("--multiprocessing-fork") || Some(it) == command(parent))
}

fn entries_from_proc() -> Vec<Entry> {
    let entries = fs::read_dir("/proc").into_iter().flatten().flatten();
    let parse = |entry: fs::DirEntry| {
        let pid = entry.file_name().to_str()?.parse().ok()?;
        let stat = fs::read_to_string(entry.path().join("stat")).ok()?;
        // The command name before these fields may contain spaces and parentheses.
        let mut fields = stat.rsplit_once(')')?.1.split_whitespace();
        let is_runnable = matches!(fields.next()?, "R" | "D");
        let parent = fields.next()?.parse().ok()?;
        // These are `utime`, `stime`, `cutime` and `cstime`.
        let times = fields.skip(9).take(4);
        let cpu_time = times.map(|it| Some(CLOCK_TICK * it.parse().ok()?)).sum();
        Some(Entry {
            pid,
            parent,
            is_runnable,
            cpu_time,
        })
    };
    entries.filter_map(parse).collect()
}

fn entries_from_ps() -> Vec<Entry> {
    let ps = Command::new("ps")
        .args(["-A", "-o", "pid=", "-o", "ppid="])
        .output();
    let table = ps.map(|output| output.stdout).unwrap_or_default();
    let parse = |line: &str| {
        let mut fields = line.split_whitespace();
        Some(Entry {
            pid: fields.next()?.parse().ok()?,
            parent: fields.next()?.parse().ok()?,
            ..Entry::default()
        })
    };
    let table = String::from_utf8_lossy(&table);
    table.lines().filter_map(parse).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    #[cfg(target_os = "linux")]
    fn a_process_is_only_runnable_while_it_has_work() {
        use std::process::Stdio;

        let mut shell = Command::new("sh");
        shell.args(["-c", "read line; while :; do :; done"]);
        let mut child = shell.stdin(Stdio::piped()).spawn().unwrap();
        let pid = child.id();
        let becomes = |expected| {
            let check = || (ProcessTree::of(pid).is_runnable() == expected).then_some(());
            crate::process::poll(crate::PATIENCE, check).is_some()
        };
        let waits = becomes(false);
        child.stdin = None;
        let works = becomes(true);
        child.kill().unwrap();
        child.wait().unwrap();
        assert!(waits && works);
    }

    #[test]
    fn the_main_process_is_below_wrappers_and_above_workers() {
        // No real process has such an ID.
        let [npm, shell, tee, server, first, second] = [0, 1, 2, 3, 4, 5].map(|it| u32::MAX - it);
        let parents = [
            (npm, 1),
            (shell, npm),
            (tee, shell),
            (server, shell),
            (first, server),
            (second, server),
        ];
        let entry = |(pid, parent)| Entry {
            pid,
            parent,
            ..Entry::default()
        };
        let tree = ProcessTree(parents.map(entry).into());
        assert_eq!(tree.main_process(&[server]), server);
        assert_eq!(tree.main_process(&[server, first]), server);
        assert_eq!(tree.main_process(&[first, second]), server);
        assert_eq!(tree.main_process(&[]), shell);
    }
}
