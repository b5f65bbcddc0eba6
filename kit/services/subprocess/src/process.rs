//! One run of a program.

use std::env;
use std::ffi::OsStr;
use std::fmt::Display;
use std::fs::File;
use std::io::Write;
use std::net::{IpAddr, Ipv4Addr, SocketAddr};
use std::process::{Child, ChildStderr, ChildStdin, ChildStdout, Command, ExitStatus, Stdio};
use std::sync::{Arc, Mutex};
use std::thread::JoinHandle;
use std::time::{Duration, Instant};

use test_events::{Kind, Wait};

use crate::inspection::{Inspector, StacksFile};
use crate::log::Log;
use crate::port::{Port, SPAWNING};
use crate::process_tree::ProcessTree;
use crate::shutdown::{self, Shutdown};
use crate::signal::{self, Signal};
use crate::system::{self, Socket};
use crate::{lock, poll_silently};

/// A running program and its descendants, which are killed on drop. Threads can share it.
pub struct Process {
    address: SocketAddr,
    child: Mutex<Child>,
    pub(crate) log: Log,
    readers: Vec<JoinHandle<()>>,
    /// The processes that were last seen. They may outlive their parent, such as a wrapper script.
    known: Mutex<Vec<u32>>,
    /// When the process was spawned, or `None` once its startup has ended.
    starting_since: Mutex<Option<Instant>>,
    shutdown: Mutex<Option<Shutdown>>,
    pub(crate) inspector: Arc<Inspector>,
    _port: Option<Arc<Port>>,
}

/// The standard streams of a process.
pub struct Pipes {
    /// Standard input.
    pub stdin: ChildStdin,
    /// Standard output.
    pub stdout: ChildStdout,
    /// Standard error.
    pub stderr: ChildStderr,
}

impl Process {
    /// Runs `command` with a `PORT` of its own, unless it has one, and adds its output to `log`.
    /// An error is a failure message.
    pub fn spawn(command: Command, log: &Log) -> Result<Self, String> {
        Ok(Self::run(command, Stdio::null(), None)?.logging_to(log))
    }

    /// Like [`Process::spawn`], for a program that has to listen on `port`. If `command` sets or
    /// removes `PORT`, for example to test an invalid value, the variable is left as it is.
    pub fn spawn_on(command: Command, port: Arc<Port>, log: &Log) -> Result<Self, String> {
        Ok(Self::run(command, Stdio::null(), Some(port))?.logging_to(log))
    }

    /// Like [`Process::spawn`], but returns the program's stdin and stdout. Only stderr goes to `log`.
    pub fn spawn_piped(
        command: Command,
        log: &Log,
    ) -> Result<(Self, ChildStdin, ChildStdout), String> {
        let (process, pipes) = Self::spawn_with_pipes(command)?;
        lock(&process.child).stderr = Some(pipes.stderr);
        Ok((process.logging_to(log), pipes.stdin, pipes.stdout))
    }

    /// Like [`Process::spawn`], but leaves all three streams to the caller.
    pub fn spawn_with_pipes(command: Command) -> Result<(Self, Pipes), String> {
        let process = Self::run(command, Stdio::piped(), None)?;
        let mut child = lock(&process.child);
        let pipes = Pipes {
            stdin: child.stdin.take().expect("stdin is piped"),
            stdout: child.stdout.take().expect("stdout is piped"),
            stderr: child.stderr.take().expect("stderr is piped"),
        };
        drop(child);
        Ok((process, pipes))
    }

    /// The process stays in this process group, so that backlings can kill it together with the tests.
    fn run(
        mut command: Command,
        stdin: Stdio,
        mut port: Option<Arc<Port>>,
    ) -> Result<Self, String> {
        let variable = |name: &str| command.get_envs().find(|(key, _)| *key == name);
        let host = variable("HOST").map(|(_, host)| host.map(OsStr::to_owned));
        let host = host.unwrap_or_else(|| env::var_os("HOST"));
        let host = host.and_then(|host| host.to_str()?.parse().ok());
        let host = host.filter(IpAddr::is_loopback);
        let number = match variable("PORT").and_then(|(_, it)| it?.to_str()?.parse().ok()) {
            Some(number @ 1..) if port.is_none() => number,
            _ => port.get_or_insert_with(|| Port::reserve().into()).number(),
        };
        if variable("PORT").is_none() {
            command.env("PORT", number.to_string());
        }
        command.env_remove(test_events::VARIABLE);
        let stacks_file = StacksFile::offer_to(&mut command);
        signal::reset_sigint(&mut command);
        command.stdin(stdin);
        command.stdout(Stdio::piped()).stderr(Stdio::piped());
        let _spawning = lock(&SPAWNING);
        let child = command.spawn().map_err(|error| {
            let program = command.get_program().display();
            format!("the start command can't be run: {program}: {error}")
        })?;
        Ok(Self {
            address: SocketAddr::new(host.unwrap_or(Ipv4Addr::LOCALHOST.into()), number),
            inspector: Arc::new(Inspector::new(child.id(), stacks_file)),
            child: Mutex::new(child),
            log: Log::default(),
            readers: Vec::new(),
            known: Mutex::default(),
            starting_since: Mutex::new(Some(Instant::now())),
            shutdown: Mutex::default(),
            _port: port,
        })
    }

    /// Adds the output that the caller doesn't read to `log`.
    fn logging_to(mut self, log: &Log) -> Self {
        let mut child = lock(&self.child);
        log.set_writer(child.id());
        let stderr = child.stderr.take().map(|pipe| log.drain(pipe));
        let stdout = child.stdout.take().map(|pipe| log.drain(pipe));
        drop(child);
        self.readers.extend(stderr.into_iter().chain(stdout));
        self.log = log.clone();
        self
    }

    /// Returns where a server has to listen: on `PORT`, and on `HOST` if that is a loopback address.
    pub fn address(&self) -> SocketAddr {
        self.address
    }

    /// Sends SIGKILL to every process. Another signal goes to the main process: not to a wrapper such
    /// as `npm start`, and not to the workers of a pre-fork server.
    pub fn signal(&self, signal: Signal) {
        self.end_startup();
        // The lock keeps other threads from reaping the child, which would free its ID for reuse.
        let mut child = lock(&self.child);
        if signal == Signal::Kill || cfg!(not(unix)) {
            let mut known = lock(&self.known);
            if matches!(child.try_wait(), Ok(None)) {
                *known = freeze(child.id());
            } else {
                known.retain(|pid| *pid != child.id() && !self.output_has_ended());
            }
            known.drain(..).for_each(|pid| signal.send(pid));
            child.kill().ok();
            child.wait().ok();
        } else if let Some(tree) = self.tree(&mut child) {
            self.request_shutdown(signal, child.id(), &tree);
        }
    }

    fn request_shutdown(&self, signal: Signal, root: u32, tree: &ProcessTree) {
        let mut shutdown = lock(&self.shutdown);
        let pid = match &*shutdown {
            // The service may have closed its listener since the first signal.
            Some(earlier) => earlier.pid,
            None if tree.pids() == [root] => root,
            None => tree.main_process(&tree.listening_on(self.address.port())),
        };
        if tree.pids().contains(&pid) {
            *shutdown = Some(Shutdown {
                signal,
                pid,
                has_handler: system::handles(pid, signal.number()).unwrap_or(true),
                executable: system::executable(pid),
                is_wrapped: pid != root,
            });
            signal.send(pid);
        }
    }

    /// Checks that the process exits within `limit`, either with status 0 or by raising the signal
    /// again after handling it. An error says what happened instead.
    pub fn wait_for_clean_exit(&self, limit: Duration) -> Result<(), String> {
        let status = self.wait(limit);
        shutdown::problem(status, lock(&self.shutdown).as_ref()).map_or(Ok(()), Err)
    }

    /// Tells backlings how long the startup took, so that it doesn't count against the time limits.
    /// Only the first call has an effect, and [`Process::wait_until_ready`] makes one.
    pub fn end_startup(&self) {
        let Some(since) = lock(&self.starting_since).take() else {
            return;
        };
        let wall = since.elapsed();
        let cpu = self.cpu_time().unwrap_or(wall);
        if let Some(path) = env::var_os("BACKLINGS_STARTUP_LOG") {
            // A single write keeps the lines of concurrent starts apart.
            let line = format!("{} {}\n", wall.as_millis(), cpu.as_millis());
            let file = File::options().create(true).append(true).open(path);
            file.and_then(|mut file| file.write_all(line.as_bytes()))
                .ok();
        }
    }

    /// Returns the CPU time of a running process and its descendants, in steps of 10 ms, if the
    /// system reports it.
    pub fn cpu_time(&self) -> Option<Duration> {
        self.tree(&mut lock(&self.child))?.cpu_time()
    }

    /// Returns the resident set size (RSS) of a running process and its descendants, in KiB, if the
    /// system reports it.
    pub fn resident_kib(&self) -> Option<u64> {
        self.tree(&mut lock(&self.child))?.resident_kib()
    }

    /// Returns whether the process or a descendant is known to have work to do right now.
    pub(crate) fn is_runnable(&self) -> bool {
        self.tree(&mut lock(&self.child))
            .is_some_and(|it| it.is_runnable())
    }

    /// Lists and remembers the processes, unless `child` has exited.
    fn tree(&self, child: &mut Child) -> Option<ProcessTree> {
        let tree = matches!(child.try_wait(), Ok(None)).then(|| ProcessTree::of(child.id()))?;
        *lock(&self.known) = tree.pids();
        Some(tree)
    }

    /// Like [`Wait::begin`], for something that this program should do. The report also says whether
    /// the program is busy and, in Python, has its stacks.
    pub fn begin_wait(&self, expected: impl Display, limit: Duration) -> Wait {
        let inspector = self.inspector.clone();
        Wait::begin(expected, limit).inspecting(move || inspector.inspect())
    }

    /// Waits for the process to exit, and then for the rest of its output. Returns `None` if it's still
    /// running after `limit`.
    pub fn wait(&self, limit: Duration) -> Option<ExitStatus> {
        let _wait = self.begin_wait("the program to exit", limit);
        let status = poll_silently(limit, || lock(&self.child).try_wait().ok().flatten())?;
        self.end_startup();
        // A descendant may keep the pipes open.
        poll_silently(Duration::from_secs(2), || {
            self.output_has_ended().then_some(())
        });
        Some(status)
    }

    /// Returns the ID of the process that the command started.
    pub fn pid(&self) -> u32 {
        lock(&self.child).id()
    }

    /// Returns the program's TCP sockets, or `None` if the system doesn't list them.
    pub fn sockets(&self) -> Option<Vec<Socket>> {
        system::sockets(&ProcessTree::of(self.pid()).pids())
    }

    /// Returns the addresses that the program listens on, or `None` if the system doesn't list them.
    pub fn listeners(&self) -> Option<Vec<SocketAddr>> {
        let sockets = self.sockets()?.into_iter();
        let listeners = sockets.filter(|socket| socket.is_listening);
        Some(listeners.map(|socket| socket.local).collect())
    }

    fn output_has_ended(&self) -> bool {
        self.readers.iter().all(JoinHandle::is_finished)
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        self.signal(Signal::Kill);
    }
}

/// Suspends a process and its descendants, and returns them. A pre-fork server could otherwise start
/// a worker just before it's killed, and leave an orphan.
fn freeze(root: u32) -> Vec<u32> {
    let (mut known, mut new) = (vec![root], vec![root]);
    // Another user's process can't be suspended, and may keep forking.
    for _ in 0..10 {
        new.iter().copied().for_each(signal::suspend);
        new = ProcessTree::of(root).pids();
        new.retain(|pid| !known.contains(pid));
        if new.is_empty() {
            break;
        }
        known.extend(&new);
    }
    known
}

/// Describes an exit, for example as "exited with status 1", and reports it for any failure that says so.
pub fn describe_exit(status: ExitStatus) -> String {
    match status.code() {
        Some(0) => Kind::Exit.of("exited with status 0".into()),
        Some(code) => Kind::Crash.of(Kind::Exit.of(format!("exited with status {code}"))),
        None => format!("was killed by {status}")
            .replace("signal:", "signal")
            .replace(" (core dumped)", ""),
    }
}
