//! Tracks, reaps and kills a job's process tree from inside the reaper.

use std::collections::HashSet;
use std::mem::MaybeUninit;
use std::path::PathBuf;
use std::time::Duration;

use rustix::process::{self, Pid, Signal, WaitOptions, WaitStatus};

use super::session;
use crate::supervise::monitor::{Usage, UsageSource};
use crate::supervise::outcome::ExitKind;
#[cfg(target_os = "linux")]
use crate::supervise::procfs;
use crate::supervise::startups::Startups;

/// Whether this system can report the resource usage of running processes.
pub(crate) const MEASURABLE: bool = cfg!(any(target_os = "linux", target_os = "macos"));

/// The program and all of its descendants.
#[derive(Debug)]
pub struct Tree {
    program: Pid,
    exit: Option<ExitKind>,
    childless: bool,
    startup_log: Option<PathBuf>,
}

impl Tree {
    /// Creates the tree rooted at `program`, which must be our child and a session leader.
    pub fn new(program: Pid, startup_log: Option<PathBuf>) -> Self {
        Self {
            program,
            exit: None,
            childless: false,
            startup_log,
        }
    }

    /// Returns how the program ended, or `None` if it is still running.
    pub fn exit(&self) -> Option<ExitKind> {
        self.exit
    }

    /// Sends `SIGQUIT` to the program, unless it has exited. Stopping its children is up to it.
    pub fn quit(&self) {
        if self.exit.is_none() {
            let _ = process::kill_process(self.program, Signal::QUIT);
        }
    }

    /// Reaps every child that has exited.
    pub(crate) fn reap(&mut self) {
        while self.reap_one(WaitOptions::NOHANG).is_some() {}
    }

    /// Returns whether no process was left at the last [`Tree::reap`].
    #[cfg(target_os = "linux")]
    pub fn is_empty(&self) -> bool {
        // Orphans are reparented to us, so having no children means having no descendants.
        self.childless
    }

    /// Returns whether no process was left at the last [`Tree::reap`].
    #[cfg(not(target_os = "linux"))]
    pub fn is_empty(&self) -> bool {
        self.childless && session::members(self.program).next().is_none()
    }

    /// Kills all remaining processes and waits for them. Returns how many were killed, apart from
    /// those that the program had killed before it exited.
    #[cfg(target_os = "linux")]
    pub(crate) fn kill_all(&mut self) -> usize {
        // On a busy machine, a process that was killed can outlast the one that killed it.
        let mut dying = HashSet::new();
        if self.exit.is_some() {
            let processes = procfs::descendants().into_iter();
            dying.extend(processes.filter(|&pid| procfs::has_been_killed(pid)));
        }

        let mut killed = 0;
        loop {
            let Some(children) = procfs::children() else {
                return self.kill_session();
            };
            linux::kill(&children);

            // An orphan may have been reparented to us after the list was read. It hasn't been
            // killed, so reread the list instead of blocking on it.
            let mut options = if children.is_empty() {
                WaitOptions::NOHANG
            } else {
                WaitOptions::empty()
            };
            while let Some((pid, status)) = self.reap_one(options) {
                let was_killed = status.terminating_signal() == Some(Signal::KILL.as_raw());
                killed += usize::from(was_killed && !dying.contains(&pid));
                options = WaitOptions::NOHANG;
            }

            if self.childless {
                return killed;
            }
        }
    }

    /// Kills all remaining processes. Returns 1 if there were any.
    #[cfg(not(target_os = "linux"))]
    pub(crate) fn kill_all(&mut self) -> usize {
        self.kill_session()
    }

    /// Kills the process groups in the program's session, which is all we can reach without `/proc`.
    /// Returns 1 if there were any.
    fn kill_session(&mut self) -> usize {
        let mut signaled = HashSet::new();
        let mut has_killed = false;
        let mut next = Some(self.program);
        while let Some(group) = next {
            signaled.insert(group);
            if process::kill_process_group(group, Signal::KILL).is_ok() {
                has_killed = true;
                self.reap_group(group);
            }

            // A process can start a new group until it is killed, so search again after each one.
            self.reap();
            next = self.group_other_than(&signaled);
        }

        // macOS can't signal a program that is already exiting.
        while self.exit.is_none() && !self.childless {
            self.reap_one(WaitOptions::empty());
        }
        usize::from(has_killed)
    }

    /// Returns a process group in the program's session that isn't in `known`.
    fn group_other_than(&self, known: &HashSet<Pid>) -> Option<Pid> {
        // On Linux, this is much faster than a search that finds nothing.
        if self.is_empty() {
            return None;
        }

        let members = session::members(self.program);
        let mut groups = members.filter_map(|member| process::getpgid(Some(member)).ok());
        groups.find(|group| !known.contains(group))
    }

    /// Waits for our children in a group that has been killed.
    fn reap_group(&mut self, group: Pid) {
        let wait = || rustix::io::retry_on_intr(|| process::waitpgid(group, WaitOptions::empty()));
        while let Ok(Some((pid, status))) = wait() {
            if pid == self.program {
                self.exit = exit(status);
            }
        }
    }

    /// Reaps one child. Returns `None` if no child has exited or there are no children.
    fn reap_one(&mut self, options: WaitOptions) -> Option<(Pid, WaitStatus)> {
        match rustix::io::retry_on_intr(|| process::wait(options)) {
            Ok(Some((pid, status))) => {
                if pid == self.program {
                    self.exit = exit(status);
                }
                Some((pid, status))
            }
            Ok(None) => None,
            Err(_) => {
                self.childless = true;
                None
            }
        }
    }
}

impl UsageSource for Tree {
    fn free_cpu(&self) -> Duration {
        Startups::read(self.startup_log.as_deref()).cpu
    }

    fn usage(&self) -> Usage {
        #[cfg(target_os = "linux")]
        let running = procfs::usage(&procfs::descendants());
        #[cfg(target_os = "macos")]
        let running = super::libproc::usage(session::members(self.program));
        #[cfg(not(any(target_os = "linux", target_os = "macos")))]
        let running = Usage::default();
        Usage {
            cpu: running.cpu + reaped_cpu_time(),
            ..running
        }
    }

    #[cfg(target_os = "linux")]
    fn exact_memory(&self) -> Option<u64> {
        Some(procfs::exact_memory(&procfs::descendants()))
    }

    #[cfg(target_os = "linux")]
    fn available_memory(&self) -> Option<u64> {
        procfs::available_memory()
    }
}

/// Returns the CPU time of all reaped children, including adopted orphans on Linux, and of the
/// descendants they waited for.
pub(crate) fn reaped_cpu_time() -> Duration {
    let mut usage = MaybeUninit::<libc::rusage>::zeroed();
    // SAFETY: zeroed memory is a valid `rusage`, and the call writes nowhere else.
    let usage = unsafe {
        libc::getrusage(libc::RUSAGE_CHILDREN, usage.as_mut_ptr());
        usage.assume_init()
    };
    // Neither field is ever negative, and their types vary by platform.
    let time = |time: libc::timeval| {
        Duration::from_secs(time.tv_sec as u64) + Duration::from_micros(time.tv_usec as u64)
    };
    time(usage.ru_utime) + time(usage.ru_stime)
}

fn exit(status: WaitStatus) -> Option<ExitKind> {
    let code = status.exit_status().map(ExitKind::Code);
    code.or_else(|| status.terminating_signal().map(ExitKind::Signal))
}

#[cfg(target_os = "linux")]
mod linux {
    use std::collections::HashSet;

    use rustix::process::{self, Pid, Signal};

    /// Kills the given children and their process groups.
    pub fn kill(children: &[Pid]) {
        let own = process::getpgrp();
        let groups = children
            .iter()
            .filter_map(|&child| process::getpgid(Some(child)).ok());
        // Signaling a group reaches all of its members atomically, so none can escape by forking.
        // The children haven't been reaped, so their PIDs and group IDs can't have been reused. The
        // program leads its own session, so only its descendants can be in these groups.
        for group in groups.filter(|&group| group != own).collect::<HashSet<_>>() {
            let _ = process::kill_process_group(group, Signal::KILL);
        }
        // A child may have changed its group in the meantime.
        for &child in children {
            let _ = process::kill_process(child, Signal::KILL);
        }
    }
}
