//! An HTTP load balancer with readiness checks.
//!
//! It sends requests to its backends in turn (round-robin), each on a new connection, and never
//! retries. It responds with 502 if a backend doesn't respond, and with 503 if none is in rotation.
//! The header `X-Served-By` names the backend.
//!
//! Readiness checks only run when [`Balancer::check`] is called, so a test decides how long the load
//! balancer takes to notice a change.

use std::io::{self, BufRead, BufReader, Read, Write};
use std::net::{Shutdown, SocketAddr, TcpStream};
use std::sync::{Arc, Condvar, Mutex, MutexGuard};
use std::thread;

use http_tests::wire::http::MAX_RESPONSE_BYTES;
use http_tests::{PATIENCE, Wait, lock};
use serde_json::json;

use crate::http::{self, Head};
use crate::server::Server;

/// A load balancer. It stops listening on drop.
pub struct Balancer {
    shared: Arc<Shared>,
    server: Server,
}

/// The load balancer's view of one backend.
#[derive(Clone, Debug)]
pub struct Backend {
    /// The name that it was added with.
    pub name: String,
    /// The address that it listens on.
    pub address: SocketAddr,
    /// Whether it gets new requests.
    pub is_in_rotation: bool,
    /// The number of requests that have been sent to it.
    pub started: usize,
    /// The number of those requests that have ended, with or without a response.
    pub finished: usize,
}

#[derive(Default)]
struct Shared {
    state: Mutex<State>,
    changed: Condvar,
}

#[derive(Default)]
struct State {
    /// Backends are never removed, so their indexes are stable.
    backends: Vec<Backend>,
    requests: usize,
}

impl Balancer {
    /// Starts a load balancer without backends on a free port.
    pub fn start() -> Self {
        Self::start_on(0).expect("the tests can't find a free port on 127.0.0.1")
    }

    /// Starts a load balancer without backends on `port`.
    pub fn start_on(port: u16) -> io::Result<Self> {
        let shared = Arc::new(Shared::default());
        let handler = shared.clone();
        let server = Server::start(port, move |client| drop(handler.handle(&client)))?;
        Ok(Self { shared, server })
    }

    /// Returns the address that clients connect to.
    pub fn address(&self) -> SocketAddr {
        self.server.address
    }

    /// Puts a backend in rotation. If `name` is already known, this replaces its address.
    pub fn add(&self, name: &str, address: SocketAddr) {
        let backends = &mut self.shared.lock().backends;
        match backends.iter_mut().find(|backend| backend.name == name) {
            Some(backend) => (backend.address, backend.is_in_rotation) = (address, true),
            None => backends.push(Backend {
                name: name.into(),
                address,
                is_in_rotation: true,
                started: 0,
                finished: 0,
            }),
        }
    }

    /// Takes the backend called `name` out of rotation. Requests in flight aren't affected.
    pub fn remove(&self, name: &str) {
        let index = self.index(name);
        self.shared.lock().backends[index].is_in_rotation = false;
    }

    /// Sends `GET path` to the backend called `name`. It's in rotation afterward if and only if the
    /// status is 200, which is also the result. Requests in flight aren't affected.
    pub fn check(&self, name: &str, path: &str) -> bool {
        let index = self.index(name);
        let address = self.shared.lock().backends[index].address;
        let _wait = Wait::begin(
            format_args!("a response to GET {path} from {name}"),
            PATIENCE,
        );
        let response = minreq::get(format!("http://{address}{path}"))
            .with_header("Connection", "close")
            .with_follow_redirects(false)
            .with_timeout(PATIENCE.as_secs())
            .send();
        let is_ready = response.is_ok_and(|response| response.status_code == 200);
        self.shared.lock().backends[index].is_in_rotation = is_ready;
        is_ready
    }

    /// Returns the current state of the backend called `name`.
    pub fn backend(&self, name: &str) -> Backend {
        let index = self.index(name);
        self.shared.lock().backends[index].clone()
    }

    /// Waits until the backend called `name` has finished `count` requests that start after this
    /// call. Returns `false` if that takes more than eight seconds.
    pub fn wait_for_requests(&self, name: &str, count: usize) -> bool {
        let target = self.backend(name).started + count;
        self.wait_until(name, |backend| backend.finished >= target)
    }

    /// Waits until the backend called `name` has no request in flight. Returns `false` if that takes
    /// more than eight seconds.
    pub fn wait_until_drained(&self, name: &str) -> bool {
        self.wait_until(name, |backend| backend.finished == backend.started)
    }

    fn wait_until(&self, name: &str, condition: impl Fn(&Backend) -> bool) -> bool {
        let _wait = Wait::begin(format_args!("{name} to finish its requests"), PATIENCE);
        let index = self.index(name);
        let is_pending = |state: &mut State| !condition(&state.backends[index]);
        let (state, changed) = (self.shared.lock(), &self.shared.changed);
        let outcome = changed.wait_timeout_while(state, PATIENCE, is_pending);
        outcome.is_ok_and(|(_, wait)| !wait.timed_out())
    }

    fn index(&self, name: &str) -> usize {
        let state = self.shared.lock();
        let index = state.backends.iter().position(|it| it.name == name);
        index.unwrap_or_else(|| panic!("the load balancer has no backend called {name}"))
    }
}

impl Shared {
    fn lock(&self) -> MutexGuard<'_, State> {
        lock(&self.state)
    }

    fn handle(&self, client: &TcpStream) -> io::Result<()> {
        let mut request = BufReader::new(client);
        let head = Head::read(&mut request)?;
        let Some((index, backend)) = self.lock().choose() else {
            return reject(client, request, 503, "no backend is ready");
        };
        let outcome = forward(&head, &mut request, client, &backend);
        self.lock().backends[index].finished += 1;
        self.changed.notify_all();
        outcome.or_else(|error| {
            let why = format!("{}: {}", backend.name, error.kind());
            reject(client, request, 502, &why)
        })
    }
}

impl State {
    fn choose(&mut self) -> Option<(usize, Backend)> {
        let indexes = 0..self.backends.len();
        let ready: Vec<usize> = indexes
            .filter(|index| self.backends[*index].is_in_rotation)
            .collect();
        let index = ready[self.requests.checked_rem(ready.len())?];
        self.requests += 1;
        self.backends[index].started += 1;
        Some((index, self.backends[index].clone()))
    }
}

/// Relays a request and its response. An error means that the client hasn't been sent anything.
fn forward(
    head: &Head,
    body: &mut (impl BufRead + Send),
    mut client: &TcpStream,
    backend: &Backend,
) -> io::Result<()> {
    let mut upstream = &TcpStream::connect(backend.address)?;
    upstream.set_nodelay(true).ok();
    let mut text = format!("{} {} HTTP/1.1\r\n", head.method, head.path);
    for (name, value) in &head.headers {
        if !name.eq_ignore_ascii_case("Connection") {
            text += &format!("{name}: {value}\r\n");
        }
    }
    upstream.write_all((text + "Connection: close\r\n\r\n").as_bytes())?;
    thread::scope(|scope| {
        scope.spawn(move || {
            io::copy(body, &mut upstream).ok();
            // The client has disconnected, or the response has ended.
            upstream.shutdown(Shutdown::Both).ok();
        });
        let (mut response, mut line) = (BufReader::new(upstream), String::new());
        let outcome = match response
            .by_ref()
            .take(MAX_RESPONSE_BYTES)
            .read_line(&mut line)
        {
            Ok(0) => Err(io::ErrorKind::ConnectionReset.into()),
            outcome => outcome.map(drop),
        };
        if outcome.is_ok() {
            line += &format!("X-Served-By: {}\r\n", backend.name);
            client.write_all(line.as_bytes()).ok();
            io::copy(&mut response, &mut client).ok();
        }
        client.shutdown(Shutdown::Read).ok();
        outcome
    })
}

fn reject(
    mut client: &TcpStream,
    mut body: impl BufRead,
    status: u16,
    why: &str,
) -> io::Result<()> {
    let error = json!({"load_balancer": why}).to_string();
    client.write_all(http::response(status, &error).as_bytes())?;
    client.shutdown(Shutdown::Write)?;
    // Closing a socket that has unread data would reset the connection.
    io::copy(&mut body, &mut io::sink()).map(drop)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fake::{Fake, Reply};
    use crate::http::tests::{post, receive};

    fn balancer_with(names: [&'static str; 2]) -> (Balancer, [Fake; 2]) {
        let balancer = Balancer::start();
        let start = |name: &'static str| {
            let fake = Fake::start(name, move |call| {
                Reply::Respond(200, format!("{name} got {}", call.body))
            });
            balancer.add(name, fake.address());
            fake
        };
        let fakes = names.map(start);
        (balancer, fakes)
    }

    fn send(balancer: &Balancer) -> String {
        receive(post(balancer.address(), "it"))
    }

    #[test]
    fn requests_go_to_the_backends_in_turn() {
        let (balancer, _fakes) = balancer_with(["a", "b"]);
        for name in ["a", "b", "a"] {
            let response = send(&balancer);
            assert!(response.contains(&format!("X-Served-By: {name}\r\n")));
            assert!(response.ends_with(&format!("{name} got it")), "{response}");
        }
    }

    #[test]
    fn a_broken_backend_causes_errors_until_it_is_checked() {
        let (balancer, [a, b]) = balancer_with(["a", "b"]);
        a.always(Reply::Close);
        assert!(send(&balancer).starts_with("HTTP/1.1 502"));
        assert!(!balancer.check("a", "/ready") && balancer.check("b", "/ready"));
        assert!(balancer.wait_until_drained("a"));
        assert!((0..2).all(|_| send(&balancer).ends_with("b got it")));

        b.always(Reply::status(503));
        assert!(!balancer.check("b", "/ready"));
        assert!(send(&balancer).contains("no backend is ready"));
    }
}
