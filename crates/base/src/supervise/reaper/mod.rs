//! The reaper: a small process between backlings and a job's program that makes sure no descendant
//! outlives the job.
//!
//! The reaper is single-threaded. Its stdin is the control socket. Its stdout and stderr are meant
//! for the program, so the reaper releases them as soon as the program is running.

pub(super) mod handle;
#[cfg(target_os = "macos")]
mod libproc;
#[cfg(target_os = "linux")]
pub(super) mod procfs;
pub(super) mod protocol;
pub(super) mod tree;

use std::ffi::OsString;
use std::fs::OpenOptions;
use std::io::{self, Read as _};
use std::mem::MaybeUninit;
use std::os::fd::OwnedFd;
use std::os::unix::net::UnixStream;
use std::os::unix::process::CommandExt as _;
use std::path::PathBuf;
use std::process::{Command, ExitCode, Stdio};
use std::time::{Duration, Instant};

use rustix::event::{PollFd, PollFlags, Timespec, poll};
use rustix::process::{self, Pid, Resource, Rlimit};

use super::monitor::{UsageMonitor, UsageSource as _};
use super::{Job, Launch, Sandbox, User, scratch, startups};
use protocol::ReaperMessage;
use tree::Tree;

/// The hidden first argument that makes backlings run as a reaper.
const REAPER_ARG: &str = "__reaper";

/// How many files a program may open, unless the hard limit is lower. The default on macOS is only
/// 256, which is too few for tests that run many clients in parallel. This is macOS's `OPEN_MAX`.
const MIN_OPEN_FILES: u64 = 10_240;

/// How long a job may take to exit after `SIGQUIT`.
const QUIT_TIMEOUT: Duration = Duration::from_secs(8);

/// Runs the reaper and returns its exit code, if this process was started as one. Call this first
/// in `main`, and exit with the code if there is one.
pub fn dispatch() -> Option<ExitCode> {
    let mut args = std::env::args_os().skip(1);
    if args.next()? != REAPER_ARG {
        return None;
    }
    let Some(plan) = ReaperArgs::decode(args) else {
        eprintln!("`{REAPER_ARG}` is internal to backlings and is not meant to be run by hand");
        return Some(ExitCode::from(2));
    };
    run(&plan);
    Some(ExitCode::SUCCESS)
}

/// The reaper's command-line arguments. The working directory and the environment are inherited.
pub(super) struct ReaperArgs {
    scratch: Option<PathBuf>,
    /// Whether the program runs in the scratch directory.
    run_in_scratch: bool,
    limits: ResourceLimits,
    launch: Launch,
    sandbox: Option<Sandbox>,
    program: OsString,
    args: Vec<OsString>,
}

/// The limits that the reaper and the kernel enforce on the program.
#[derive(Clone, Copy)]
struct ResourceLimits {
    cpu_limit: Option<Duration>,
    memory: Option<u64>,
    file_size: Option<u64>,
}

impl ReaperArgs {
    /// Returns the reaper's arguments for `job`.
    pub(super) fn encode(
        job: &Job,
        scratch: Option<PathBuf>,
        sandbox: Option<&Sandbox>,
        launch: Launch,
    ) -> Vec<OsString> {
        let number = |limit: Option<u64>| {
            limit
                .map(|limit| limit.to_string())
                .unwrap_or_default()
                .into()
        };
        let mut args = vec![
            REAPER_ARG.into(),
            scratch.unwrap_or_default().into(),
            if job.works_in_scratch() { "inside" } else { "" }.into(),
            number(job.limits.cpu.map(microseconds)),
            number(job.limits.memory),
            number(job.limits.file_size),
            number(launch.user.map(|user| user.uid.into())),
            number(launch.user.map(|user| user.gid.into())),
            if launch.quit_first { "quit" } else { "" }.into(),
            if launch.free_startups { "free" } else { "" }.into(),
            sandbox
                .map_or("", |it| if it.offline { "offline" } else { "sandboxed" })
                .into(),
        ];
        // An empty argument terminates each list.
        for paths in sandbox
            .iter()
            .flat_map(|sandbox| [&sandbox.read, &sandbox.write])
        {
            args.extend(paths.iter().map(OsString::from).chain([OsString::new()]));
        }
        args.push(job.program.clone().into());
        args.extend(job.args.iter().cloned());
        args
    }

    /// Parses the arguments that follow [`REAPER_ARG`].
    fn decode(mut args: impl Iterator<Item = OsString>) -> Option<Self> {
        let non_empty = |arg: OsString| Some(arg).filter(|arg| !arg.is_empty());
        let number = |arg: OsString| match non_empty(arg) {
            Some(arg) => arg.to_str()?.parse().ok().map(Some),
            None => Some(None),
        };
        Some(Self {
            scratch: non_empty(args.next()?).map(PathBuf::from),
            run_in_scratch: non_empty(args.next()?).is_some(),
            limits: ResourceLimits {
                cpu_limit: number(args.next()?)?.map(Duration::from_micros),
                memory: number(args.next()?)?,
                file_size: number(args.next()?)?,
            },
            launch: Launch {
                user: match (number(args.next()?)?, number(args.next()?)?) {
                    (Some(uid), Some(gid)) => Some(User {
                        uid: uid.try_into().ok()?,
                        gid: gid.try_into().ok()?,
                    }),
                    _ => None,
                },
                quit_first: non_empty(args.next()?).is_some(),
                free_startups: non_empty(args.next()?).is_some(),
            },
            sandbox: non_empty(args.next()?).map(|mode| {
                let mut list = || {
                    args.by_ref()
                        .map_while(non_empty)
                        .map(PathBuf::from)
                        .collect()
                };
                Sandbox {
                    offline: mode == "offline",
                    read: list(),
                    write: list(),
                }
            }),
            program: args.next()?,
            args: args.collect(),
        })
    }
}

fn microseconds(time: Duration) -> u64 {
    time.as_micros().try_into().unwrap_or(u64::MAX)
}

fn run(plan: &ReaperArgs) {
    let messages = match start(plan) {
        Ok((tree, ended)) => {
            let cpu = plan.limits.cpu_limit.filter(|_| tree::MEASURABLE);
            let usage = UsageMonitor::new(plan.limits.memory, cpu);
            watch(tree, ended, usage, plan.launch)
        }
        Err(failure) => vec![failure],
    };
    // Clean up before sending the final message, so that the directory is gone when backlings
    // receives it.
    if let Some(path) = &plan.scratch {
        // Some systems can't remove a directory that is a process's working directory.
        let _ = std::env::set_current_dir("/");
        scratch::remove(path);
    }
    send(&messages);
}

/// Starts the program. Also returns a socket that becomes readable whenever a child exits.
fn start(plan: &ReaperArgs) -> Result<(Tree, UnixStream), ReaperMessage> {
    let failed =
        |error: io::Error| ReaperMessage::SpawnFailed(error.raw_os_error().unwrap_or(libc::EIO));
    become_reaper();
    let ended = child_events().map_err(failed)?;
    if let Some(path) = &plan.scratch {
        let enter = || {
            if plan.run_in_scratch {
                std::env::set_current_dir(path)
            } else {
                Ok(())
            }
        };
        scratch::create(path)
            .and_then(|()| enter())
            .and_then(|()| match plan.launch.user {
                Some(user) => std::os::unix::fs::chown(path, Some(user.uid), Some(user.gid)),
                None => Ok(()),
            })
            .map_err(|error| {
                ReaperMessage::ScratchFailed(error.raw_os_error().unwrap_or(libc::EIO))
            })?;
    }
    let program = spawn(plan).map_err(failed)?;
    let startup_log = startups::log(plan.launch, plan.scratch.as_deref());
    Ok((Tree::new(program, startup_log), ended))
}

/// Prepares this process to adopt orphans and to survive termination signals.
fn become_reaper() {
    #[cfg(target_os = "linux")]
    {
        // Otherwise `ps` and `top` would show `exe`. The name is limited to 15 bytes.
        let _ = std::fs::write("/proc/self/comm", "backlings-reap");
        // Orphans become our children, even if they have left their process group.
        let _ = process::set_child_subreaper(Some(process::getpid()));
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

fn spawn(plan: &ReaperArgs) -> io::Result<Pid> {
    let mut command = Command::new(&plan.program);
    command.args(&plan.args).stdin(Stdio::null());
    if let Some(user) = plan.launch.user {
        user.apply(&mut command);
    }
    let (limits, reaper) = (plan.limits, process::getpid());
    // By the time the closure runs, stdin is no longer the control socket.
    let control = rustix::io::fcntl_dupfd_cloexec(rustix::stdio::stdin(), 3)?;
    // SAFETY: the closure only makes system calls; it neither allocates nor locks.
    unsafe { command.pre_exec(move || prepare_child(limits, reaper, &control)) };
    if let Some(mut sandbox) = plan.sandbox.clone() {
        sandbox.write.extend(plan.scratch.clone());
        sandbox.read.push(plan.program.clone().into());
        // SAFETY: the reaper is single-threaded, so no lock is held when it forks and the closure
        // may allocate.
        unsafe { command.pre_exec(move || sandbox.enforce()) };
    }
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
    limit(
        Resource::Core,
        if cfg!(target_os = "linux") { 1 } else { 0 },
    )?;
    if let Some(bytes) = limits.file_size {
        limit(Resource::Fsize, bytes)?;
    }
    raise_open_file_limit();
    // Where possible, the reaper enforces the CPU limit on the whole tree instead.
    if let Some(time) = limits.cpu_limit.filter(|_| !tree::MEASURABLE) {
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
        .map_or(value, |capped| capped.min(value));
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
    mut ended: UnixStream,
    mut usage: UsageMonitor,
    launch: Launch,
) -> Vec<ReaperMessage> {
    let cpu_time = |tree: &Tree| {
        ReaperMessage::CpuTime(tree::reaped_cpu_time().saturating_sub(tree.free_cpu()))
    };
    let mut exit_sent = false;
    loop {
        let closed = wait(&mut ended, usage.next());
        tree.reap();
        let exited = tree
            .exit()
            .filter(|_| !exit_sent)
            .map(ReaperMessage::Exited);
        if tree.is_empty() {
            return exited
                .into_iter()
                .chain([cpu_time(&tree), ReaperMessage::Finished(0)])
                .collect();
        }
        if let Some(message) = exited {
            send(&[message]);
            exit_sent = true;
        }
        let exceeded = usage.sample(&tree);
        if closed || exceeded.is_some() {
            send(&Vec::from_iter(exceeded.map(ReaperMessage::Exceeded)));
            if launch.quit_first {
                quit(&mut tree, &mut ended);
            }
            let killed = tree.kill_all();
            let left = if exit_sent {
                i32::try_from(killed).unwrap_or(i32::MAX)
            } else {
                0
            };
            return vec![cpu_time(&tree), ReaperMessage::Finished(left)];
        }
    }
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
    let timeout = until.and_then(super::os::time_until);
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
