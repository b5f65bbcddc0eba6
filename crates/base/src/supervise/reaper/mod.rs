//! The reaper: a small process between backlings and a job's program that makes sure no descendant
//! outlives the job.
//!
//! The reaper is single-threaded. Its stdin is the control socket. Its stdout and stderr are meant
//! for the program, so the reaper releases them as soon as the program is running. It never logs.

mod args;
mod child;
pub(super) mod handle;
#[cfg(target_os = "macos")]
mod libproc;
pub(super) mod protocol;
mod session;
pub(super) mod tree;

use std::io::{self, Read as _};
use std::mem::MaybeUninit;
use std::os::unix::net::UnixStream;
use std::path::Path;
use std::process::ExitCode;
use std::time::{Duration, Instant};

use rustix::event::{PollFd, PollFlags, Timespec, poll};

use super::launch::Launch;
use super::monitor::{UsageMonitor, UsageSource as _};
use super::poll_timeout::time_until;
use super::sandbox::launcher::{self, CONFINE_ARG};
use super::{scratch, startups};
use args::{REAPER_ARG, ReaperArgs};
use protocol::ReaperMessage;
use tree::Tree;

/// How long a job may take to exit after `SIGQUIT`.
const QUIT_TIMEOUT: Duration = Duration::from_secs(8);

/// Runs the reaper or the sandbox's launcher and returns its exit code, if this process was started
/// as one. Call this first in `main`, and exit with the code if there is one.
pub fn dispatch() -> Option<ExitCode> {
    let mut args = std::env::args_os().skip(1);
    let role = args.next()?;
    let role = role.to_str()?;

    let exit_code = match role {
        REAPER_ARG => ReaperArgs::decode(args).map(|plan| {
            run(&plan);
            ExitCode::SUCCESS
        }),
        CONFINE_ARG => launcher::run(args),
        _ => return None,
    };
    exit_code.or_else(|| {
        eprintln!("`{role}` is internal to backlings and is not meant to be run by hand");
        Some(ExitCode::from(2))
    })
}

/// Runs the job, removes its scratch directory, and tells backlings how the job ended.
fn run(plan: &ReaperArgs) {
    let messages = match start(plan) {
        Ok((tree, child_exits)) => {
            let cpu_limit = if tree::MEASURABLE {
                plan.limits.cpu_limit
            } else {
                None
            };
            let monitor = UsageMonitor::new(plan.limits.memory, cpu_limit);
            watch(tree, child_exits, monitor, plan.launch)
        }
        Err(failure) => vec![failure],
    };

    // Clean up before sending the final message, so that the directory is gone when backlings
    // receives it.
    if let Some(path) = &plan.scratch {
        // Some systems can't remove a directory that is a process's working directory.
        let _ = std::env::set_current_dir("/");
        // If this fails, backlings tries again and logs the error.
        let _ = scratch::try_remove(path);
    }

    send(&messages);
}

/// Starts the program. Also returns a socket that becomes readable whenever a child exits.
fn start(plan: &ReaperArgs) -> Result<(Tree, UnixStream), ReaperMessage> {
    let errno = |error: io::Error| error.raw_os_error().unwrap_or(libc::EIO);
    let spawn_failed = |error| ReaperMessage::SpawnFailed(errno(error));

    become_reaper();
    let ended = child_events().map_err(spawn_failed)?;

    if let Some(path) = &plan.scratch {
        prepare_scratch(path, plan).map_err(|error| ReaperMessage::ScratchFailed(errno(error)))?;
    }

    let program = child::spawn(plan).map_err(spawn_failed)?;
    let startup_log = startups::log(plan.launch, plan.scratch.as_deref());

    Ok((Tree::new(program, startup_log), ended))
}

fn prepare_scratch(path: &Path, plan: &ReaperArgs) -> io::Result<()> {
    scratch::create(path)?;
    if plan.run_in_scratch {
        std::env::set_current_dir(path)?;
    }
    if let Some(user) = plan.launch.user {
        std::os::unix::fs::chown(path, Some(user.uid), Some(user.gid))?;
    }

    Ok(())
}

/// Prepares this process to adopt orphans and to survive termination signals.
fn become_reaper() {
    #[cfg(target_os = "linux")]
    {
        // Otherwise `ps` and `top` would show `exe`. The name is limited to 15 bytes.
        let _ = std::fs::write("/proc/self/comm", "backlings-reap");
        // Orphans become our children, even if they have left their process group.
        let _ = rustix::process::set_child_subreaper(Some(rustix::process::getpid()));
    }

    unblock_signals();
    // Only the control socket tells the reaper to stop.
    for signal in [
        libc::SIGHUP,
        libc::SIGINT,
        libc::SIGQUIT,
        libc::SIGTERM,
        libc::SIGPIPE,
    ] {
        // SAFETY: no handler is installed, and there is only one thread.
        unsafe { libc::signal(signal, libc::SIG_IGN) };
    }
}

fn child_events() -> io::Result<UnixStream> {
    let (ended, notify) = UnixStream::pair()?;
    ended.set_nonblocking(true)?;
    signal_hook::low_level::pipe::register(libc::SIGCHLD, notify)?;
    Ok(ended)
}

fn unblock_signals() {
    let mut none = MaybeUninit::uninit();
    // SAFETY: `sigemptyset` initializes the set before it is used.
    unsafe {
        libc::sigemptyset(none.as_mut_ptr());
        libc::pthread_sigmask(libc::SIG_SETMASK, none.as_ptr(), std::ptr::null_mut());
    }
}

/// Waits until all of the job's processes are gone, killing them if the control socket closes or a
/// limit is exceeded. Returns the messages that remain to be sent.
fn watch(
    mut tree: Tree,
    mut child_exits: UnixStream,
    mut monitor: UsageMonitor,
    launch: Launch,
) -> Vec<ReaperMessage> {
    let mut exit_sent = false;
    loop {
        let is_control_closed = wait(&mut child_exits, monitor.next());
        tree.reap();

        let mut messages = Vec::new();
        if !exit_sent && let Some(exit) = tree.exit() {
            messages.push(ReaperMessage::Exited(exit));
        }
        if tree.is_empty() {
            messages.extend(final_messages(&tree, 0));
            return messages;
        }
        if !messages.is_empty() {
            send(&messages);
            exit_sent = true;
        }

        if let Some(limit) = monitor.sample(&tree) {
            send(&[ReaperMessage::Exceeded(limit)]);
            break;
        }
        if is_control_closed {
            break;
        }
    }

    if launch.quit_first {
        quit(&mut tree, &mut child_exits);
    }
    let killed = tree.kill_all();

    // Processes only count as left behind if the program had ended on its own.
    let left_behind = if exit_sent { killed } else { 0 };
    final_messages(&tree, left_behind).into()
}

fn final_messages(tree: &Tree, left_behind: usize) -> [ReaperMessage; 2] {
    let cpu_time = tree::reaped_cpu_time().saturating_sub(tree.free_cpu());

    [
        ReaperMessage::CpuTime(cpu_time),
        ReaperMessage::Finished(i32::try_from(left_behind).unwrap_or(i32::MAX)),
    ]
}

/// Asks the program to quit, and waits for at most [`QUIT_TIMEOUT`] until it has.
fn quit(tree: &mut Tree, ended: &mut UnixStream) {
    const INTERVAL: Timespec = Timespec {
        tv_sec: 0,
        tv_nsec: 50_000_000,
    };

    let deadline = Instant::now() + QUIT_TIMEOUT;
    tree.quit();
    while !tree.is_empty() && Instant::now() < deadline {
        let _ = poll(&mut [PollFd::new(ended, PollFlags::IN)], Some(&INTERVAL));
        while ended.read(&mut [0; 64]).is_ok_and(|read| read > 0) {}
        tree.reap();
    }
}

/// Waits until a child exits, the control socket closes or the next sample is due. Returns whether
/// the socket closed.
fn wait(ended: &mut UnixStream, until: Option<Instant>) -> bool {
    let control = rustix::stdio::stdin();
    let mut fds = [
        PollFd::new(&control, PollFlags::IN),
        PollFd::new(ended, PollFlags::IN),
    ];
    let timeout = until.and_then(time_until);
    if poll(&mut fds, timeout.as_ref()).is_err() {
        // Interrupted by a signal. The caller checks the job's state again.
        return false;
    }

    let closed = !fds[0].revents().is_empty();
    while ended.read(&mut [0; 64]).is_ok_and(|read| read > 0) {}
    closed
}

/// Sends messages over the control socket. Errors are ignored, because they mean that backlings is
/// gone.
fn send(messages: &[ReaperMessage]) {
    let bytes: Vec<u8> = messages
        .iter()
        .flat_map(|message| message.encode())
        .collect();
    let _ = rustix::io::write(rustix::stdio::stdin(), &bytes);
}
