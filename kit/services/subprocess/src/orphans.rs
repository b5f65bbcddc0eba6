//! Ends a program's descendants along with it, as a container does.

/// Kills the descendants of the child `pid` as soon as it exits. The workers of a pre-fork server would
/// otherwise outlive a `kill -9`, and shut down gracefully.
#[cfg(unix)]
pub fn kill_descendants_on_exit(pid: u32) {
    use std::sync::{Arc, Mutex};
    use std::thread;
    use std::time::Duration;

    use crate::process_tree::ProcessTree;
    use crate::{Signal, lock};

    // Orphans get a new parent, so they have to be listed beforehand.
    let known = Arc::new(Mutex::new(ProcessTree::of(pid).pids()));
    let listed = Arc::clone(&known);
    thread::spawn(move || {
        loop {
            thread::sleep(Duration::from_millis(200));
            let pids = ProcessTree::of(pid).pids();
            if has_exited(pid, libc::WNOHANG) {
                return;
            }
            *lock(&listed) = pids;
        }
    });

    // Polling would leave a worker the time to notice.
    thread::spawn(move || {
        while !has_exited(pid, 0) {}
        for &descendant in lock(&known).iter().filter(|it| **it != pid) {
            Signal::Kill.send(descendant);
        }
    });
}

/// Does nothing, because this system has no pre-fork servers.
#[cfg(not(unix))]
pub fn kill_descendants_on_exit(_pid: u32) {}

/// Waits for a child without reaping it, unless `options` has `WNOHANG`.
#[cfg(unix)]
fn has_exited(pid: u32, options: libc::c_int) -> bool {
    let options = options | libc::WEXITED | libc::WNOWAIT;
    // SAFETY: `siginfo_t` is plain data, for which all zeros are valid.
    let mut info: libc::siginfo_t = unsafe { std::mem::zeroed() };
    // SAFETY: `info` outlives the call.
    if unsafe { libc::waitid(libc::P_PID, pid, &raw mut info, options) } == 0 {
        return info.si_signo != 0;
    }
    std::io::Error::last_os_error().kind() != std::io::ErrorKind::Interrupted
}

#[cfg(all(test, unix))]
mod tests {
    use std::io::{self, BufRead, BufReader};
    use std::process::{Command, Stdio};

    use super::*;

    #[test]
    fn a_worker_dies_with_its_parent() {
        let mut command = Command::new("sh");
        command.args([
            "-c",
            "(sleep 60 & echo started; wait; echo survived) & wait",
        ]);
        let mut parent = command.stdout(Stdio::piped()).spawn().unwrap();
        let mut output = BufReader::new(parent.stdout.take().unwrap());
        output.read_line(&mut String::new()).unwrap();

        kill_descendants_on_exit(parent.id());
        parent.kill().unwrap();

        assert_eq!(io::read_to_string(output).unwrap(), "");
        parent.wait().unwrap();
    }
}
