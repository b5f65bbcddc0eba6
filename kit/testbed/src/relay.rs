//! The connections behind a proxy, for any protocol.

use std::collections::HashMap;
use std::net::{Ipv4Addr, Shutdown, SocketAddr, TcpStream};
use std::sync::{Arc, Mutex};
use std::time::Duration;
use std::{io, thread};

use blackbox::{Port, poll};

use crate::lock;
use crate::server::Server;

/// A client's connection, and the proxy's own connection to the server.
pub struct Link {
    /// The connection that the proxy accepted.
    pub client: TcpStream,
    /// The connection that the proxy opened.
    pub server: TcpStream,
}

impl Link {
    fn open(client: TcpStream, server: &str) -> io::Result<Self> {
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
    /// Calls `serve` on a new thread for each client that wants the server at `HOST:PORT`.
    pub fn start(server: &str, serve: impl Fn(&Link) + Send + Sync + 'static) -> Self {
        let state = Arc::<Mutex<State>>::default();
        let (server, shared) = (server.to_string(), state.clone());
        let accept = move |client| {
            let Ok(link) = Link::open(client, &server).map(Arc::new) else {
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

    /// Returns `url` with the relay's address in place of the server's.
    pub(crate) fn redirect(&self, url: &str) -> String {
        let (before, _, after) = split_url(url);
        format!("{before}{}{after}", self.address())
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
            *listener =
                Some(poll(Duration::from_secs(10), listen).expect("the proxy can't listen"));
        }
    }
}

impl Drop for Relay {
    fn drop(&mut self) {
        self.set_down(true);
    }
}

/// Returns what comes before a URL's `HOST:PORT`, that part, and what comes after it.
pub(crate) fn split_url(url: &str) -> (&str, &str, &str) {
    let scheme = url.find("://").map_or(0, |index| index + 3);
    let path = url[scheme..].find(['/', '?']);
    let end = path.map_or(url.len(), |index| scheme + index);
    let start = url[..end].rfind('@').map_or(scheme, |index| index + 1);
    (&url[..start], &url[start..end], &url[end..])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_address_is_found_with_and_without_credentials() {
        let parts = split_url("postgres://u:p@127.0.0.1:5/db?a=b@c");
        assert_eq!(parts, ("postgres://u:p@", "127.0.0.1:5", "/db?a=b@c"));
        let parts = split_url("redis://127.0.0.1:6");
        assert_eq!(parts, ("redis://", "127.0.0.1:6", ""));
    }
}
