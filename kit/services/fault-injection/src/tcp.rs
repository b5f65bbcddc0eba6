//! A TCP proxy that can cut, refuse and stall connections.
//!
//! ```no_run
//! use http_tests::{Database, Launch};
//! use fault_injection::tcp::Proxy;
//!
//! let database = Database::create();
//! let proxy = Proxy::start(database.address());
//! let url = database.url_via(proxy.address());
//! let service = Launch::new().database(&database).env("DATABASE_URL", url).start();
//! proxy.refuse();
//! service.get("/notes").send().expect_status(503);
//! ```
//!
//! When either side closes a connection, the proxy closes the other side too.

use std::io::{self, Read, Write};
use std::net::{SocketAddr, TcpStream};
use std::sync::{Arc, Condvar, Mutex};

use http_tests::lock;

use crate::hold::{Hold, Holds};
use crate::relay::Relay;

/// A proxy on a loopback port. Dropping it closes all of its connections.
pub struct Proxy {
    relay: Relay,
    shared: Arc<Shared>,
}

#[derive(Default)]
struct Shared {
    is_stalled: Mutex<bool>,
    resumed: Condvar,
    responses: Holds,
}

impl Proxy {
    /// Starts a proxy for the server at `upstream`.
    pub fn start(upstream: SocketAddr) -> Self {
        let shared = Arc::<Shared>::default();
        let faults = shared.clone();
        let relay = Relay::start(upstream, move |link| {
            link.run(
                || faults.forward(&link.client, &link.server, None),
                || faults.forward(&link.server, &link.client, Some(&faults.responses)),
            );
        });
        Self { relay, shared }
    }

    /// Returns the address that clients connect to.
    pub fn address(&self) -> SocketAddr {
        self.relay.address()
    }

    /// Closes all open connections. New ones are still accepted.
    pub fn cut(&self) {
        self.relay.cut_connections();
    }

    /// Closes all open connections and refuses new ones, like a server that is down.
    pub fn refuse(&self) {
        self.relay.set_down(true);
    }

    /// Stops forwarding data in both directions, like a server that hangs. Connections stay open,
    /// and new ones are accepted.
    pub fn stall(&self) {
        self.shared.set_stalled(true);
    }

    /// Ends [`Proxy::refuse`] and [`Proxy::stall`]. Data that was held up is delivered.
    pub fn resume(&self) {
        self.shared.set_stalled(false);
        self.relay.set_down(false);
    }

    /// Returns the number of connections that have been accepted so far.
    pub fn accepted(&self) -> usize {
        self.relay.accepted()
    }

    /// Returns the number of connections that are open.
    pub fn open(&self) -> usize {
        self.relay.open()
    }

    /// Holds the next chunk from the server that `matches`. A chunk is whatever one `read` returns,
    /// which on loopback is one or more whole writes.
    pub fn hold_response(&self, matches: impl FnMut(&str) -> bool + Send + 'static) -> Hold {
        self.shared.responses.add(matches)
    }
}

impl Drop for Proxy {
    fn drop(&mut self) {
        self.refuse();
        self.shared.set_stalled(false);
    }
}

impl Shared {
    fn set_stalled(&self, is_stalled: bool) {
        *lock(&self.is_stalled) = is_stalled;
        self.resumed.notify_all();
    }

    /// Copies one direction of a connection until it is closed.
    fn forward(
        &self,
        mut from: &TcpStream,
        mut to: &TcpStream,
        holds: Option<&Holds>,
    ) -> io::Result<()> {
        let mut buffer = vec![0; 64 * 1024];
        while let length @ 1.. = from.read(&mut buffer)? {
            let chunk = &buffer[..length];
            if let Some(holds) = holds {
                holds.pass(&String::from_utf8_lossy(chunk))?;
            }
            drop(self.resumed.wait_while(lock(&self.is_stalled), |it| *it));
            to.write_all(chunk)?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::io::ErrorKind;
    use std::net::{Ipv4Addr, TcpListener};
    use std::thread;
    use std::time::Duration;

    const LIMIT: Duration = Duration::from_secs(10);

    fn echo_proxy() -> Proxy {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).unwrap();
        let proxy = Proxy::start(listener.local_addr().unwrap());
        thread::spawn(move || {
            for stream in listener.incoming().flatten() {
                thread::spawn(move || io::copy(&mut &stream, &mut &stream));
            }
        });
        proxy
    }

    fn connect(proxy: &Proxy) -> TcpStream {
        let stream = TcpStream::connect(proxy.address()).unwrap();
        stream.set_read_timeout(Some(LIMIT)).unwrap();
        stream
    }

    fn receive(mut stream: &TcpStream) -> String {
        let mut buffer = [0; 64];
        let length = stream.read(&mut buffer).unwrap();
        String::from_utf8_lossy(&buffer[..length]).into()
    }

    fn echo(mut stream: &TcpStream, text: &str) -> String {
        stream.write_all(text.as_bytes()).unwrap();
        receive(stream)
    }

    #[test]
    fn a_held_chunk_blocks_only_its_connection_until_it_is_released() {
        let proxy = echo_proxy();
        let hold = proxy.hold_response(|chunk| chunk == "slow");
        let (mut slow, fast) = (connect(&proxy), connect(&proxy));
        slow.write_all(b"slow").unwrap();
        assert!(hold.wait(LIMIT));
        assert_eq!(echo(&fast, "fast"), "fast");
        hold.release();
        assert_eq!(receive(&slow), "slow");
        proxy.cut();
        assert_eq!(receive(&fast), "");
        assert_eq!((proxy.accepted(), proxy.open()), (2, 0));
    }

    #[test]
    fn an_outage_closes_and_refuses_connections_until_it_ends() {
        let proxy = echo_proxy();
        let stream = connect(&proxy);
        assert_eq!(echo(&stream, "up"), "up");
        proxy.refuse();
        assert_eq!(receive(&stream), "");
        let error = TcpStream::connect(proxy.address()).unwrap_err();
        assert_eq!(error.kind(), ErrorKind::ConnectionRefused);
        proxy.resume();
        assert_eq!(echo(&connect(&proxy), "back"), "back");
    }

    #[test]
    fn stalled_data_is_delivered_afterward() {
        let proxy = echo_proxy();
        proxy.stall();
        let mut stream = connect(&proxy);
        stream.write_all(b"late").unwrap();
        stream
            .set_read_timeout(Some(Duration::from_millis(50)))
            .unwrap();
        assert!(stream.read(&mut [0]).is_err());
        stream.set_read_timeout(Some(LIMIT)).unwrap();
        proxy.resume();
        assert_eq!(receive(&stream), "late");
    }
}
