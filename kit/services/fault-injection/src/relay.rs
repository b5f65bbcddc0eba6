//! The connections behind a proxy, for any protocol.

use std::collections::HashMap;
use std::net::{Ipv4Addr, Shutdown, SocketAddr, TcpStream};
use std::sync::{Arc, Mutex};
use std::time::Duration;
use std::{io, thread};

use http_tests::{Port, ServerUrl, lock, poll_for};

use crate::server::Server;

/// A client's connection, and the proxy's own connection to the server.
pub struct Link {
    /// The connection that the proxy accepted.
    pub client: TcpStream,
    /// The connection that the proxy opened.
    pub server: TcpStream,
}

impl Link {
    fn open(client: TcpStream, server: SocketAddr) -> io::Result<Self> {
        let server = TcpStream::connect(server)?;
        server.set_nodelay(true)?;
        Ok(Self { client, server })
    }

    fn close(&self) {
        let _ = self.client.shutdown(Shutdown::Both);
        let _ = self.server.shutdown(Shutdown::Both);
    }

    /// Runs both directions at once, and closes the link as soon as either ends.
    pub fn run(
        &self,
        requests: impl FnOnce() -> io::Result<()>,
        responses: impl FnOnce() -> io::Result<()> + Send,
    ) {
        thread::scope(|scope| {
            scope.spawn(|| {
                let _ = responses();
                self.close();
            });
            let _ = requests();
            self.close();
        });
    }
}

#[derive(Default)]
struct State {
    links: HashMap<usize, Arc<Link>>,
    accepted: usize,
    is_down: bool,
}

/// Connects each client to a server. Dropping it closes all connections.
pub struct Relay {
    /// It stays reserved while the relay is down.
    port: Port,
    listener: Mutex<Option<Server>>,
    accept: Arc<dyn Fn(TcpStream) + Send + Sync>,
    state: Arc<Mutex<State>>,
}

impl Relay {
    /// Calls `serve` on a new thread for each client, once the proxy has connected to `server`.
    pub fn start(server: SocketAddr, serve: impl Fn(&Link) + Send + Sync + 'static) -> Self {
        let state = Arc::<Mutex<State>>::default();
        let shared = state.clone();
        let accept = move |client| {
            let Ok(link) = Link::open(client, server).map(Arc::new) else {
                return;
            };
            let id = {
                let mut state = lock(&shared);
                if state.is_down {
                    return;
                }
                let id = state.accepted;
                state.accepted += 1;
                state.links.insert(id, link.clone());
                id
            };
            serve(&link);
            lock(&shared).links.remove(&id);
        };
        let relay = Self {
            port: Port::reserve(),
            listener: Mutex::default(),
            accept: Arc::new(accept),
            state,
        };
        relay.set_down(false);
        relay
    }

    /// Returns the address that clients connect to.
    pub fn address(&self) -> SocketAddr {
        (Ipv4Addr::LOCALHOST, self.port.number()).into()
    }

    pub(crate) fn accepted(&self) -> usize {
        lock(&self.state).accepted
    }

    pub(crate) fn open(&self) -> usize {
        lock(&self.state).links.len()
    }

    pub(crate) fn cut_connections(&self) {
        for (_, link) in lock(&self.state).links.drain() {
            link.close();
        }
    }

    /// While the relay is down, it has no connections and refuses new ones.
    pub(crate) fn set_down(&self, is_down: bool) {
        let mut listener = lock(&self.listener);
        lock(&self.state).is_down = is_down;
        if is_down {
            *listener = None;
            self.cut_connections();
        } else if listener.is_none() {
            let listen = || {
                let accept = self.accept.clone();
                Server::start(self.port.number(), move |client| accept(client)).ok()
            };
            // A process that is just being started may have inherited the previous listener.
            *listener = Some(
                poll_for(
                    "the proxy's port to be free",
                    Duration::from_secs(10),
                    listen,
                )
                .expect("the proxy can't listen"),
            );
        }
    }
}

impl Drop for Relay {
    fn drop(&mut self) {
        self.set_down(true);
    }
}

#[track_caller]
pub(crate) fn parse_url(url: &str) -> ServerUrl {
    ServerUrl::parse(url).expect("a proxy needs a URL with a host and a port")
}
