//! Reads our descendants and their resource usage from Linux's `/proc`. See `man 5 proc`.

use std::collections::BTreeSet;
use std::fs;
use std::os::unix::fs::DirEntryExt;
use std::path::Path;
use std::sync::Mutex;
use std::time::Duration;

use rustix::process::{self, Pid, Signal};

use super::monitor::Usage;
use crate::sync::lock;

/// Returns our children, including zombies, or `None` if `/proc` can't list them.
pub fn children() -> Option<Vec<Pid>> {
    // Not every kernel is built with this file.
    match fs::read_to_string("/proc/thread-self/children") {
        Ok(list) => Some(pids(&list).collect()),
        Err(_) => Some(children_in(process::getpid(), &scan()?)),
    }
}

/// Returns all of our descendants. A process that is just being spawned or orphaned may be missing.
pub(crate) fn descendants() -> Vec<Pid> {
    if lists_children() {
        with_descendants(children().unwrap_or_default(), None)
    } else {
        descendants_of(process::getpid())
    }
}

/// Like [`descendants`], for one of them.
pub(crate) fn descendants_of(process: Pid) -> Vec<Pid> {
    let scanned = if lists_children() { None } else { scan() };
    with_descendants(vec![process], scanned.as_deref()).split_off(1)
}

fn lists_children() -> bool {
    Path::new("/proc/thread-self/children").exists()
}

fn with_descendants(mut found: Vec<Pid>, scanned: Option<&[(Pid, Pid)]>) -> Vec<Pid> {
    let mut next = 0;
    while let Some(&pid) = found.get(next) {
        match scanned {
            Some(all) => found.extend(children_in(pid, all)),
            None => found.extend(children_of(pid)),
        }
        next += 1;
    }
    found
}

/// Returns the children of all threads of a process.
fn children_of(process: Pid) -> Vec<Pid> {
    let threads = crate::fs_util::entries(format!("/proc/{process}/task").as_ref()).into_iter();
    let lists = threads.filter_map(|thread| fs::read_to_string(thread.join("children")).ok());
    lists
        .flat_map(|list| pids(&list).collect::<Vec<_>>())
        .collect()
}

/// Returns whether a process has been sent `SIGKILL`, which stays pending until it's reaped.
pub(crate) fn has_been_killed(process: Pid) -> bool {
    let status = fs::read_to_string(format!("/proc/{process}/status")).unwrap_or_default();
    let mask = status.lines().find_map(|line| line.strip_prefix("ShdPnd:"));
    let pending = mask.and_then(|mask| u128::from_str_radix(mask.trim(), 16).ok());
    // The lowest bit stands for signal 1.
    let kill_bit = 1 << (Signal::KILL.as_raw() - 1);
    pending.is_some_and(|pending| pending & kill_bit != 0)
}

/// Returns the combined usage of `processes`: their anonymous, shared and swapped memory, and their
/// CPU time, including that of their terminated children.
pub fn usage(processes: &[Pid]) -> Usage {
    let mut all = Usage::default();
    let read = |pid: Pid, file: &str| fs::read_to_string(format!("/proc/{pid}/{file}"));
    for &pid in processes {
        // A process that has exited in the meantime counts as zero.
        let status = read(pid, "status").unwrap_or_default();
        all.memory += kilobytes(&status, &["RssAnon:", "RssShmem:", "VmSwap:"]) << 10;
        all.cpu += read(pid, "stat").map_or(Duration::ZERO, |stat| cpu_time(&stat));
    }
    all
}

/// Returns the combined memory of `processes`, counting shared pages once. This is slow because the
/// kernel walks every page.
pub(crate) fn exact_memory(processes: &[Pid]) -> u64 {
    let memory = |&pid: &Pid| match fs::read_to_string(format!("/proc/{pid}/smaps_rollup")) {
        Ok(rollup) => kilobytes(&rollup, &["Pss_Anon:", "Pss_Shmem:", "SwapPss:"]) << 10,
        // The process has exited, or the kernel is too old to have this file.
        Err(_) => usage(&[pid]).memory,
    };
    processes.iter().map(memory).sum()
}

/// Returns how many bytes the machine can still allocate without swapping.
pub(crate) fn available_memory() -> Option<u64> {
    let text = fs::read_to_string("/proc/meminfo").ok()?;
    if !text.contains("MemAvailable:") {
        return None;
    }

    Some(kilobytes(&text, &["MemAvailable:"]) << 10)
}

/// Returns how many threads on the whole machine are running or ready to run.
pub(crate) fn runnable_threads() -> Option<usize> {
    // The fourth field is `RUNNABLE/ALL`.
    let text = fs::read_to_string("/proc/loadavg").ok()?;
    let (runnable, _) = text.split_whitespace().nth(3)?.split_once('/')?;
    runnable.parse().ok()
}

/// Sums the named fields in a list of `Name:   123 kB` lines.
fn kilobytes(list: &str, names: &[&str]) -> u64 {
    let field_value = |line: &str| {
        let value = names.iter().find_map(|name| line.strip_prefix(name))?;
        value.split_whitespace().next()?.parse::<u64>().ok()
    };
    list.lines().filter_map(field_value).sum()
}

/// Parses the CPU time of a process and its terminated children from `/proc/PID/stat`.
fn cpu_time(stat: &str) -> Duration {
    // Fields 14 to 17: utime, stime, cutime and cstime.
    let ticks: u64 = fields(stat)
        .skip(11)
        .take(4)
        .filter_map(|ticks| ticks.parse::<u64>().ok())
        .sum();
    Duration::from_millis(ticks * 1000 / rustix::param::clock_ticks_per_second().max(1))
}

/// Returns the fields of `/proc/PID/stat`, starting with the third. The format is
/// `PID (NAME) STATE PARENT …`, and the name may contain spaces and parentheses.
fn fields(stat: &str) -> impl Iterator<Item = &str> {
    let (_, rest) = stat.rsplit_once(')').unwrap_or_default();
    rest.split_whitespace()
}

/// Lists the processes that may be our descendants, each with its parent.
fn scan() -> Option<Vec<(Pid, Pid)>> {
    // The PIDs and inodes of the processes that are older than this one. A reused PID gets a new inode.
    static OLDER: Mutex<BTreeSet<(i32, u64)>> = Mutex::new(BTreeSet::new());

    // If `/proc` belongs to another PID namespace, its PIDs refer to different processes.
    if fs::read_link("/proc/self").ok()?.to_str().and_then(pid) != Some(process::getpid()) {
        return None;
    }

    let own_start = start_time(&fs::read_to_string("/proc/self/stat").ok()?)?;
    let mut older = lock(&OLDER);

    let mut processes = Vec::new();
    for entry in fs::read_dir("/proc").ok()?.flatten() {
        if let Some(process) = entry.file_name().to_str().and_then(pid)
            && let key = (process.as_raw_nonzero().get(), entry.ino())
            && !older.contains(&key)
            && let Ok(stat) = fs::read_to_string(entry.path().join("stat"))
        {
            if start_time(&stat).is_some_and(|start| start < own_start) {
                older.insert(key);
            } else if let Some(parent) = parent(&stat) {
                processes.push((process, parent));
            }
        }
    }

    Some(processes)
}

fn children_in(parent: Pid, all: &[(Pid, Pid)]) -> Vec<Pid> {
    let children = all.iter().filter(|(_, of)| *of == parent);
    children.map(|&(pid, _)| pid).collect()
}

fn parent(stat: &str) -> Option<Pid> {
    pid(fields(stat).nth(1)?)
}

/// Parses field 22 of `/proc/PID/stat`, the clock ticks between the boot and the process's start.
fn start_time(stat: &str) -> Option<u64> {
    fields(stat).nth(19)?.parse().ok()
}

fn pids(list: &str) -> impl Iterator<Item = Pid> {
    list.split_whitespace().filter_map(pid)
}

fn pid(number: &str) -> Option<Pid> {
    Pid::from_raw(number.parse().ok()?)
}

#[cfg(test)]
mod tests {
    use std::process::Command;

    use rustix::process::{WaitId, WaitIdOptions};

    use super::*;

    #[test]
    fn every_method_finds_a_child_but_no_unrelated_process() {
        let mut child = Command::new("sleep").arg("1000").spawn().unwrap();
        let number = Pid::from_child(&child);
        let own = process::getpid();
        let scanned = children_in(own, &scan().unwrap());
        let found = [
            children().unwrap(),
            descendants(),
            children_of(own),
            scanned,
        ];
        child.kill().unwrap();
        child.wait().unwrap();
        for found in found {
            assert!(found.contains(&number), "{found:?}");
            assert!(!found.contains(&Pid::INIT) && !found.contains(&own));
        }
    }

    #[test]
    fn a_process_counts_as_killed_from_the_signal_until_it_is_reaped() {
        let mut child = Command::new("sleep").arg("1000").spawn().unwrap();
        let pid = Pid::from_child(&child);

        let before = has_been_killed(pid);
        child.kill().unwrap();
        let at_once = has_been_killed(pid);
        let without_reaping = WaitIdOptions::EXITED | WaitIdOptions::NOWAIT;
        process::waitid(WaitId::Pid(pid), without_reaping).unwrap();
        let as_zombie = has_been_killed(pid);
        child.wait().unwrap();

        assert_eq!([before, at_once, as_zombie], [false, true, true]);
    }

    #[test]
    fn parses_a_name_with_spaces_and_parentheses() {
        let stat = "7 (a) S 3 (b) R 42 7 7 0 -1 4194304 1 2 3 4 100 20 3 7 20 0 1 0 555\n";
        assert_eq!(parent(stat), Pid::from_raw(42));
        assert_eq!(parent(""), None);
        assert_eq!(start_time(stat), Some(555));
        let ticks = 130 * 1000 / rustix::param::clock_ticks_per_second();
        assert_eq!(cpu_time(stat), Duration::from_millis(ticks));
    }

    #[test]
    fn counts_used_memory_but_not_reserved_memory() {
        let status = "VmSize:\t 9999999 kB\nRssAnon:\t 100 kB\nRssFile:\t 7 kB\nRssShmem:\t 20 kB\nVmSwap:\t 3 kB\n";
        assert_eq!(
            kilobytes(status, &["RssAnon:", "RssShmem:", "VmSwap:"]),
            123
        );
        assert!(available_memory().unwrap() > 0);
    }
}
