//! Finds a job's processes on a system without `/proc`. They stay in the program's session even if they
//! start their own process groups, as the shell exercises' scripts do.

use rustix::process::Pid;

/// Returns the processes in the session that `leader` started.
pub(super) fn members(leader: Pid) -> impl Iterator<Item = Pid> {
    // SAFETY: `getsid` takes no pointers. rustix's version can't return 0, which a kernel thread has.
    let is_member = move |&pid: &libc::pid_t| unsafe { libc::getsid(pid) } == leader.as_raw_pid();
    candidates(leader)
        .filter(is_member)
        .filter_map(Pid::from_raw)
}

#[cfg(target_os = "macos")]
fn candidates(_leader: Pid) -> impl Iterator<Item = libc::pid_t> {
    super::libproc::all_processes().into_iter()
}

/// Returns every possible PID. Those after the leader's come first, because they are assigned in order.
#[cfg(not(target_os = "macos"))]
fn candidates(leader: Pid) -> impl Iterator<Item = libc::pid_t> {
    const MAX_PID: libc::pid_t = if cfg!(target_os = "linux") {
        1 << 22
    } else {
        99_999
    };

    let first = leader.as_raw_pid();
    (first..=MAX_PID).chain(1..first)
}
