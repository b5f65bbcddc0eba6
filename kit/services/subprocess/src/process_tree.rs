//! The processes that a start command has created, and which of them is the service.

use std::iter;
use std::time::Duration;

use crate::system::{self, Entry};

/// A snapshot of a process and its descendants, parents first.
pub(crate) struct ProcessTree(Vec<Entry>);

impl ProcessTree {
    pub(crate) fn of(root: u32) -> Self {
        let all = system::processes();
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

    /// Returns the root's parent, or 0 if the root doesn't exist.
    pub(crate) fn parent(&self) -> u32 {
        self.0[0].parent
    }

    pub(crate) fn pids(&self) -> Vec<u32> {
        self.0.iter().map(|it| it.pid).collect()
    }

    /// Returns the CPU time so far, or `None` if the system doesn't report it.
    pub(crate) fn cpu_time(&self) -> Option<Duration> {
        self.0.iter().map(|it| it.cpu_time).sum()
    }

    /// Returns the total resident set size in KiB, or `None` if the system doesn't report it.
    pub(crate) fn resident_kib(&self) -> Option<u64> {
        let sizes = self.0.iter().filter_map(|it| system::resident_kib(it.pid));
        sizes.reduce(|sum, size| sum + size)
    }

    /// Returns whether a process is running, or only waiting for a core or the disk.
    pub(crate) fn is_runnable(&self) -> bool {
        self.0.iter().any(|it| it.is_runnable)
    }

    /// Returns the processes that are known to listen on `port`.
    pub(crate) fn listening_on(&self, port: u16) -> Vec<u32> {
        let sockets = system::sockets(&self.pids()).into_iter().flatten();
        let listeners = sockets.filter(|it| it.is_listening && it.local.port() == port);
        let mut pids: Vec<u32> = listeners.flat_map(|it| it.owners).collect();
        pids.dedup();
        pids
    }

    /// Returns the service's main process, given the processes that listen on its port.
    ///
    /// This is their lowest common ancestor: it's below a wrapper such as `npm start`, and above the
    /// workers of a pre-fork server. Without listeners, a parent with one child counts as a wrapper,
    /// unless that child looks like its worker.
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
            let serves_alone = |child: u32| match listeners {
                [] => self.0.iter().all(|it| it.parent != child),
                _ => listeners == [child],
            };
            match candidates[..] {
                [child] if serves_alone(child) && is_worker_of(child, current) => return current,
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

/// Recognizes the worker of a pre-fork server by its command line.
fn is_worker_of(child: u32, parent: u32) -> bool {
    system::command_line(child).is_some_and(|it| {
        it.contains("--multiprocessing-fork") || Some(it) == system::command_line(parent)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    #[cfg(unix)]
    fn a_process_is_only_runnable_while_it_has_work() {
        use std::process::{Command, Stdio};

        let mut shell = Command::new("sh");
        shell.args(["-c", "read line; while :; do :; done"]);
        let mut child = shell.stdin(Stdio::piped()).spawn().unwrap();
        let pid = child.id();
        let becomes = |expected| {
            let check = || (ProcessTree::of(pid).is_runnable() == expected).then_some(());
            crate::poll(crate::PATIENCE, check).is_some()
        };
        let waits = becomes(false);
        child.stdin = None;
        let works = becomes(true);
        child.kill().unwrap();
        child.wait().unwrap();
        assert!(waits && works);
    }

    #[test]
    #[cfg(unix)]
    fn an_only_worker_is_recognized_without_a_list_of_sockets() {
        use std::process::{Command, Stdio};

        // The subshell is a fork with the same command line.
        let mut shell = Command::new("sh");
        shell.args(["-c", "(read line); exit"]);
        let mut server = shell.stdin(Stdio::piped()).spawn().unwrap();
        let with_worker = || Some(ProcessTree::of(server.id())).filter(|it| it.0.len() == 2);
        let main = crate::poll(crate::PATIENCE, with_worker).map(|tree| tree.main_process(&[]));
        server.wait().unwrap();
        assert_eq!(main, Some(server.id()));
    }

    #[test]
    #[cfg(unix)]
    fn the_resident_memory_includes_descendants() {
        use std::process::{Command, Stdio};

        // Only the subshell holds the string, which has 16 MiB.
        let script = "(s=x; while [ ${#s} -lt 16777216 ]; do s=$s$s; done; read line); exit";
        let mut shell = Command::new("sh");
        shell.args(["-c", script]).env("LC_ALL", "C");
        let mut parent = shell.stdin(Stdio::piped()).spawn().unwrap();
        let has_grown = || {
            let total = ProcessTree::of(parent.id()).resident_kib()?;
            (total > system::resident_kib(parent.id())? + 16 * 1024).then_some(())
        };
        let grew = crate::poll(crate::PATIENCE, has_grown).is_some();
        parent.wait().unwrap();
        assert!(grew);
        assert_eq!(ProcessTree::of(parent.id()).resident_kib(), None);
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
