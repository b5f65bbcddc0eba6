//! Starting and stopping a server under test.

use std::collections::HashMap;
use std::net::{Ipv4Addr, SocketAddr, TcpListener, TcpStream};
use std::sync::{LazyLock, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use crate::gate::{bounded, eventually};
use crate::threads::Mark;
use crate::{Client, DEADLINE};

/// A server under test.
pub struct Server<S> {
    name: String,
    addr: SocketAddr,
    mark: Mark,
    server: S,
    deadline: Duration,
}

impl<S: Send + 'static> Server<S> {
    /// Binds a free port and passes the listener to `start`, which must start serving on background
    /// threads and then return. `name` identifies the server in messages.
    ///
    /// # Panics
    /// Panics if `start` panics or does not return within [`DEADLINE`].
    #[track_caller]
    pub fn start(name: &str, start: impl FnOnce(TcpListener) -> S + Send + 'static) -> Self {
        Self::start_within(DEADLINE, name, start)
    }

    #[track_caller]
    fn start_within(
        deadline: Duration,
        name: &str,
        start: impl FnOnce(TcpListener) -> S + Send + 'static,
    ) -> Self {
        let mark = Mark::new();
        let (listener, addr) = listen(&mark);
        let under = mark.clone();
        let what = format!("starting the {name}");
        let server = bounded(deadline, &what, move || under.over(|| start(listener)));
        Self {
            name: name.to_string(),
            addr,
            mark,
            server,
            deadline,
        }
    }

    /// Returns the address that the server listens on.
    pub fn addr(&self) -> SocketAddr {
        self.addr
    }

    /// Returns the value that `start` returned.
    pub fn inner(&self) -> &S {
        &self.server
    }

    /// Connects a new client.
    #[track_caller]
    pub fn client(&self, name: &str) -> Client {
        Client::connect(name, self.addr)
    }

    /// Stops the server by calling `stop`, then checks that its port is closed and its threads have
    /// exited.
    ///
    /// # Panics
    /// Panics if `stop` panics or does not return within [`DEADLINE`], if the port is still open,
    /// or if a thread keeps running.
    #[track_caller]
    pub fn stop<R: Send + 'static>(self, stop: impl FnOnce(S) -> R + Send + 'static) -> R {
        let Self { server, name, .. } = self;
        let what = format!("stopping the {name}");
        let result = bounded(self.deadline, &what, move || stop(server));
        assert!(
            !is_open(self.addr, &self.mark),
            "the {name} was stopped, but its port is still open\n  hint: does something still \
             own the listener or a clone of it?"
        );
        let ended = eventually(self.deadline, || self.mark.count() == 0);
        assert!(
            ended,
            "the {name} was stopped, but {} of its threads did not exit\n  hint: is a thread \
             blocked on a client, or on a channel that is never closed? Is every thread joined?",
            self.mark.count()
        );
        result
    }
}

/// Maps each port that this process has bound to its owner. The lock is held while binding or
/// probing a port, because the OS may give a just-freed port to a concurrent test.
fn ports() -> MutexGuard<'static, HashMap<u16, u32>> {
    static PORTS: LazyLock<Mutex<HashMap<u16, u32>>> = LazyLock::new(Mutex::default);
    PORTS.lock().unwrap_or_else(PoisonError::into_inner)
}

fn listen(mark: &Mark) -> (TcpListener, SocketAddr) {
    let mut ports = ports();
    let listener =
        TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).expect("failed to bind a loopback port");
    let addr = listener.local_addr().expect("a listener has an address");
    ports.insert(addr.port(), mark.number());
    (listener, addr)
}

fn is_open(addr: SocketAddr, mark: &Mark) -> bool {
    let ports = ports();
    if ports.get(&addr.port()) != Some(&mark.number()) {
        return false;
    }
    match TcpStream::connect_timeout(&addr, DEADLINE) {
        // If the OS picks the target port as the source port, the socket connects to itself (a TCP
        // self-connect).
        Ok(stream) => stream.local_addr().ok() != Some(addr),
        Err(_) => false,
    }
}

/// Returns both ends of a loopback connection.
///
/// # Panics
/// Panics if the connection cannot be established.
pub fn pair() -> (TcpStream, TcpStream) {
    let (listener, addr) = listen(&Mark::new());
    let near =
        TcpStream::connect_timeout(&addr, DEADLINE).expect("failed to connect over loopback");
    loop {
        let (far, from) = listener.accept().expect("failed to connect over loopback");
        // Another client may have connected first.
        if near.local_addr().ok() == Some(from) {
            far.set_nodelay(true).expect("failed to set TCP_NODELAY");
            near.set_nodelay(true).expect("failed to set TCP_NODELAY");
            return (near, far);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::io::{Read, Write};
    use std::panic::{AssertUnwindSafe, catch_unwind};
    use std::sync::Arc;
    use std::sync::atomic::{AtomicBool, Ordering};
    use std::thread::{self, JoinHandle};

    const SOON: Duration = Duration::from_millis(50);

    /// An echo server that handles one client at a time. It exits on the first connection after it
    /// is told to stop.
    struct Echo {
        stop: Arc<AtomicBool>,
        thread: JoinHandle<()>,
        addr: SocketAddr,
    }

    impl Echo {
        fn start(listener: TcpListener) -> Self {
            let stop = Arc::new(AtomicBool::new(false));
            let (told, addr) = (stop.clone(), listener.local_addr().unwrap());
            let serve = move || {
                for stream in listener.incoming() {
                    if told.load(Ordering::SeqCst) {
                        return;
                    }
                    let (mut stream, mut bytes) = (stream.unwrap(), [0; 100]);
                    while let Ok(n @ 1..) = stream.read(&mut bytes) {
                        stream.write_all(&bytes[..n]).unwrap();
                    }
                }
            };
            let thread = thread::spawn(serve);
            Self { stop, thread, addr }
        }

        fn shutdown(self) {
            self.stop.store(true, Ordering::SeqCst);
            TcpStream::connect(self.addr).unwrap();
            self.thread.join().unwrap();
        }
    }

    #[track_caller]
    fn stop_fails<S: Send + 'static>(mut server: Server<S>, stop: fn(S), part: &str) {
        server.deadline = SOON;
        let act = AssertUnwindSafe(|| server.stop(stop));
        let panic = catch_unwind(act).expect_err("expected a panic");
        let message = *panic.downcast::<String>().expect("the panic has a message");
        assert!(message.contains(part), "{message}");
    }

    #[test]
    fn a_server_that_shuts_down_cleanly_passes() {
        let server = Server::start("echo", Echo::start);
        assert_eq!(server.inner().addr, server.addr());
        let mut ann = server.client("ann");
        ann.send("hello\n");
        ann.expect_line("hello");
        drop(ann);
        server.stop(Echo::shutdown);
    }

    #[test]
    fn catches_a_start_that_blocks() {
        let started = catch_unwind(|| {
            Server::start_within(SOON, "echo", |listener| {
                for stream in listener.incoming() {
                    drop(stream);
                }
            })
        });
        let message = started.err().expect("expected a panic");
        let message = *message.downcast::<String>().unwrap();
        assert!(
            message.starts_with("starting the echo: did not return"),
            "{message}"
        );
    }

    #[test]
    fn catches_a_shutdown_that_hangs() {
        let server = Server::start("echo", Echo::start);
        let mut ann = server.client("ann");
        ann.send("hello");
        ann.expect("hello");
        // Ann is still connected, so the thread never gets back to `accept`.
        stop_fails(
            server,
            Echo::shutdown,
            "stopping the echo: did not return within",
        );
    }

    #[test]
    fn catches_a_port_that_stays_open() {
        let server = Server::start("echo", Echo::start);
        stop_fails(server, drop, "its port is still open");
    }

    #[test]
    #[cfg(target_os = "linux")]
    fn catches_a_leaked_thread() {
        let server = Server::start("lingerer", |_| {
            let gate = crate::Gate::new("never");
            thread::spawn(move || thread::spawn(move || gate.pass()).join());
        });
        stop_fails(server, drop, "but 2 of its threads did not exit");
    }

    #[test]
    fn another_servers_port_is_not_ours() {
        let (first, second) = (Mark::new(), Mark::new());
        let (listener, addr) = listen(&first);
        assert!(is_open(addr, &first));
        assert!(!is_open(addr, &second));
        drop(listener);
        assert!(!is_open(addr, &first));
    }
}
