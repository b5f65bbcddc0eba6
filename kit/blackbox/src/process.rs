//! One run of the service's process.

use std::env;
use std::fs::File;
use std::io::Write;
use std::net::{IpAddr, Ipv4Addr, SocketAddr};
use std::process::{Child, Command, ExitStatus, Stdio};
use std::sync::Mutex;
use std::thread::{self, JoinHandle};
use std::time::{Duration, Instant};

use crate::lock;
use crate::log::Log;
use crate::port::Port;
use crate::process_tree::ProcessTree;
use crate::shutdown::Shutdown;
use crate::signal::{self, Signal};
use crate::sockets::{self, Socket};

const MIN_POLL_INTERVAL: Duration = Duration::from_millis(2);
const MAX_POLL_INTERVAL: Duration = Duration::from_millis(25);

pub(crate) struct Process {
    pub(crate) address: SocketAddr,
    child: Mutex<Child>,
    readers: [JoinHandle<()>; 2],
    /// The processes that were last seen. They may outlive their parent, such as a wrapper script.
    known: Mutex<Vec<u32>>,
    /// When the process was spawned, or `None` once its startup has ended.
    starting_since: Mutex<Option<Instant>>,
    shutdown: Mutex<Option<Shutdown>>,
    _port: Port,
}

impl Process {
    /// Runs `command` on a port of its own. The process stays in this process group, so that
    /// backlings can kill it together with the tests.
    pub(crate) fn spawn(mut command: Command, log: &Log) -> Result<Self, String> {
        // A fork would inherit the listener with which another thread is checking its port.
        static SPAWNING: Mutex<()> = Mutex::new(());
        let _spawning = lock(&SPAWNING);
        let port = Port::reserve();
        let variable = |name: &str| command.get_envs().find(|(key, _)| *key == name);
        let host = variable("HOST").and_then(|(_, host)| host?.to_str()?.parse().ok());
        let host = host.filter(IpAddr::is_loopback);
        if variable("PORT").is_none() {
            command.env("PORT", port.number().to_string());
        }
        signal::reset_sigint(&mut command);
        command.stdin(Stdio::null());
        command.stdout(Stdio::piped()).stderr(Stdio::piped());
        let mut child = command.spawn().map_err(|error| {
            let program = command.get_program().display();
            format!("the start command can't be run: {program}: {error}")
        })?;
        let readers = [
            log.drain(child.stdout.take().expect("stdout is piped")),
            log.drain(child.stderr.take().expect("stderr is piped")),
        ];
        Ok(Self {
            address: SocketAddr::new(host.unwrap_or(Ipv4Addr::LOCALHOST.into()), port.number()),
            child: Mutex::new(child),
            readers,
            known: Mutex::default(),
            starting_since: Mutex::new(Some(Instant::now())),
            shutdown: Mutex::default(),
            _port: port,
        })
    }

    /// Sends SIGKILL to every process, or another signal to the service's main process.
    pub(crate) fn signal(&self, signal: Signal) {
        self.end_startup();
        // The lock keeps other threads from reaping the child, which would free its ID for reuse.
        let mut child = lock(&self.child);
        let tree = self.tree(&mut child);
        if signal == Signal::Kill || cfg!(not(unix)) {
            let mut known = lock(&self.known);
            if tree.is_none() {
                known.retain(|pid| *pid != child.id() && !self.output_has_ended());
            }
            known.drain(..).for_each(|pid| signal.send(pid));
            child.kill().ok();
            child.wait().ok();
        } else if let Some(tree) = tree {
            self.request_shutdown(signal, child.id(), &tree);
        }
    }

    fn request_shutdown(&self, signal: Signal, root: u32, tree: &ProcessTree) {
        let mut shutdown = lock(&self.shutdown);
        let pid = match *shutdown {
            // The service may have closed its listener since the first signal.
            Some(earlier) => earlier.pid,
            None if tree.pids() == [root] => root,
            None => tree.main_process(&sockets::listening_processes(root, self.address.port())),
        };
        if tree.pids().contains(&pid) {
            *shutdown = Some(Shutdown {
                signal,
                pid,
                has_handler: signal.is_handled_by(pid).unwrap_or(true),
                is_wrapped: pid != root,
            });
            signal.send(pid);
        }
    }

    /// Returns the last request to shut down.
    pub(crate) fn shutdown(&self) -> Option<Shutdown> {
        *lock(&self.shutdown)
    }

    /// Tells backlings how long the startup took, so that it doesn't count against the time limits.
    /// Only the first call has an effect.
    pub(crate) fn end_startup(&self) {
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

    /// Returns the CPU time of a running process and its descendants, if the system reports it.
    pub(crate) fn cpu_time(&self) -> Option<Duration> {
        self.tree(&mut lock(&self.child))?.cpu_time()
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

    /// Waits for the process to exit, and then for the rest of its output.
    pub(crate) fn wait(&self, limit: Duration) -> Option<ExitStatus> {
        let status = poll(limit, || lock(&self.child).try_wait().ok().flatten())?;
        self.end_startup();
        // A descendant may keep the pipes open.
        poll(Duration::from_secs(2), || {
            self.output_has_ended().then_some(())
        });
        Some(status)
    }

    pub(crate) fn pid(&self) -> u32 {
        lock(&self.child).id()
    }

    pub(crate) fn sockets(&self) -> Option<Vec<Socket>> {
        sockets::sockets(self.pid())
    }

    pub(crate) fn listeners(&self) -> Option<Vec<SocketAddr>> {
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

/// Calls `check` until it returns a value or `limit` has passed. The calls become less frequent.
pub fn poll<T>(limit: Duration, mut check: impl FnMut() -> Option<T>) -> Option<T> {
    let start = Instant::now();
    loop {
        // Read the clock first, so that the last check happens after the deadline.
        let is_last = start.elapsed() >= limit;
        let value = check();
        if value.is_some() || is_last {
            return value;
        }
        thread::sleep((start.elapsed() / 25).clamp(MIN_POLL_INTERVAL, MAX_POLL_INTERVAL));
    }
}

/// Describes an exit, for example as "exited with status 1".
pub(crate) fn describe_exit(status: ExitStatus) -> String {
    match status.code() {
        Some(code) => format!("exited with status {code}"),
        None => format!("was killed by {status}")
            .replace("signal:", "signal")
            .replace(" (core dumped)", ""),
    }
}
