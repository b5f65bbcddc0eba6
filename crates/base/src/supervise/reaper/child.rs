//! Starts a job's program from the reaper, with its resource limits and its sandbox.

use std::fs::OpenOptions;
use std::io;
use std::os::fd::OwnedFd;
use std::os::unix::process::CommandExt as _;
use std::process::{Command, Stdio};

use rustix::process::{self, Pid, Resource, Rlimit};

use super::args::{ReaperArgs, ResourceLimits};
use super::protocol::ReaperMessage;
use super::tree;
use crate::supervise::sandbox::Level;
use crate::supervise::scratch;

/// How many files a program may open, unless the hard limit is lower. The default on macOS is only
/// 256, which is too few for tests that run many clients in parallel. This is macOS's `OPEN_MAX`.
const MIN_OPEN_FILES: u64 = 10_240;

/// Starts the program, and returns its PID.
pub(super) fn spawn(plan: &ReaperArgs) -> io::Result<Pid> {
    let mut command = match plan.policy.clone() {
        Some(mut policy) => {
            policy.sandbox.write.extend(plan.scratch.clone());
            policy.sandbox.read.push(plan.program.clone().into());
            let writes_only = policy.level == Level::WritesOnly;

            let mut command = policy.command(&plan.program);
            if writes_only && let Some(dir) = &plan.scratch {
                scratch::redirect_other_files(&mut command, dir);
            }
            command
        }
        None => Command::new(&plan.program),
    };
    command.args(&plan.args).stdin(Stdio::null());
    if let Some(user) = plan.launch.user {
        user.apply(&mut command);
    }

    let limits = plan.limits;
    let reaper = process::getpid();
    // By the time the closure runs, stdin is no longer the control socket.
    let control = rustix::io::fcntl_dupfd_cloexec(rustix::stdio::stdin(), 3)?;
    // SAFETY: the closure only makes system calls; it neither allocates nor locks.
    unsafe { command.pre_exec(move || prepare_child(limits, reaper, &control)) };

    let dev_null = OpenOptions::new().write(true).open("/dev/null")?;
    let child = command.spawn()?;

    // Release our ends of the pipes, so that they close when the program's do. The program is
    // already running, so it's too late to fail.
    let _ = rustix::stdio::dup2_stdout(&dev_null);
    let _ = rustix::stdio::dup2_stderr(&dev_null);
    Ok(Pid::from_child(&child))
}

/// Sets up the child process between `fork` and `exec`.
fn prepare_child(limits: ResourceLimits, reaper: Pid, control: &OwnedFd) -> io::Result<()> {
    // Detach from the terminal, so that the program can't open it and receives neither Ctrl-C nor a
    // hangup.
    process::setsid()?;
    for signal in 1..=64 {
        // SAFETY: the default disposition is always valid, and invalid signal numbers are rejected.
        unsafe { libc::signal(signal, libc::SIG_DFL) };
    }

    #[cfg(target_os = "linux")]
    process::set_parent_process_death_signal(Some(process::Signal::KILL))?;
    if process::getppid() != Some(reaper) {
        // The reaper has already died, so the parent-death signal will never arrive.
        return Err(io::Error::from_raw_os_error(libc::ESRCH));
    }

    // On Linux, a limit of 0 still runs a crash reporter named in `core_pattern`. A limit of 1
    // doesn't, and is too small for a core file.
    let core_size = if cfg!(target_os = "linux") { 1 } else { 0 };
    limit(Resource::Core, core_size)?;
    if let Some(bytes) = limits.file_size {
        limit(Resource::Fsize, bytes)?;
    }
    raise_open_file_limit();
    // Where possible, the reaper enforces the CPU limit on the whole tree instead.
    if !tree::MEASURABLE
        && let Some(time) = limits.cpu_limit
    {
        limit(Resource::Cpu, time.as_secs().max(1))?;
    }

    // Report the PID from here, so that backlings learns it even if the program immediately kills
    // the reaper.
    rustix::io::write(
        control,
        &ReaperMessage::Started(process::getpid().as_raw_pid()).encode(),
    )?;
    Ok(())
}

/// Sets both the soft and the hard limit, so that the program can't raise it. The value is capped
/// at the current hard limit.
fn limit(resource: Resource, value: u64) -> io::Result<()> {
    let capped = process::getrlimit(resource)
        .maximum
        .map_or(value, |maximum| maximum.min(value));
    process::setrlimit(
        resource,
        Rlimit {
            current: Some(capped),
            maximum: Some(capped),
        },
    )?;
    Ok(())
}

/// Raises the soft limit on open files to [`MIN_OPEN_FILES`]. Errors are ignored, because most
/// programs don't need that many.
fn raise_open_file_limit() {
    let mut files = process::getrlimit(Resource::Nofile);
    let wanted = files.maximum.unwrap_or(u64::MAX).min(MIN_OPEN_FILES);
    if files.current.is_some_and(|current| current < wanted) {
        files.current = Some(wanted);
        let _ = process::setrlimit(Resource::Nofile, files);
    }
}
