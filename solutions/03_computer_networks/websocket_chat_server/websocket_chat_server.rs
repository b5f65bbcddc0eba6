use std::collections::{BTreeMap, VecDeque};
use std::io::{Read, Write};
use std::net::{Shutdown, SocketAddr, TcpListener, TcpStream};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::mpsc::{Receiver, SyncSender, sync_channel};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::thread::{self, JoinHandle};
use std::time::Duration;

mod http;
mod wake;
mod ws;
use http::{Event, Head, RequestParser};
use ws::{CloseCode, Frame, Incoming, MessageReader, Response};

/// The number of lines of history that each room keeps.
pub const HISTORY: usize = 20;

/// The maximum message size, in bytes.
pub const MAX_MESSAGE: usize = 4096;

const MAX_MISSED_PINGS: u64 = 2;

// Close codes (RFC 6455, section 7.4.1).
const GOING_AWAY: u16 = 1001;
const UNSUPPORTED_DATA: u16 = 1003;

/// The server's settings.
#[derive(Clone, Debug)]
pub struct Config {
    /// The origins that are allowed to connect, such as `https://example.com`.
    pub origins: Vec<String>,
    /// The maximum number of frames queued for one client.
    pub outbox: usize,
    /// The timeout for writes and for closing a connection.
    pub patience: Duration,
}

/// Given: a running server.
pub struct ChatServer {
    addr: SocketAddr,
    shared: Arc<Shared>,
    accepting: JoinHandle<()>,
}

struct Shared {
    config: Config,
    state: Mutex<State>,
}

#[derive(Default)]
struct State {
    stopped: bool,
    next_id: u64,
    /// The number of ticks so far.
    ticks: u64,
    clients: BTreeMap<u64, Client>,
    /// The most recent lines in each room.
    rooms: BTreeMap<String, VecDeque<String>>,
}

struct Client {
    stream: TcpStream,
    name: String,
    room: Option<String>,
    /// The queue that the client's writer thread drains. Dropping the sender ends that thread,
    /// which closes the connection.
    outbox: Option<SyncSender<Vec<u8>>>,
    /// The number of the latest ping that the client answered. Starts at the last tick before the
    /// client connected.
    answered: u64,
}

impl ChatServer {
    /// Given: starts the server on background threads.
    pub fn start(listener: TcpListener, config: Config) -> Self {
        let addr = listener.local_addr().expect("a listener has an address");
        let shared = Arc::new(Shared {
            config,
            state: Mutex::default(),
        });
        let theirs = shared.clone();
        let accepting = thread::spawn(move || accept(listener, &theirs));
        Self {
            addr,
            shared,
            accepting,
        }
    }

    /// Runs one heartbeat: drops unresponsive clients and pings the rest.
    pub fn tick(&self) {
        let mut state = self.shared.state();
        state.ticks += 1;
        let tick = state.ticks;

        // A client whose network has dropped sends nothing, not even a close, so only pongs prove
        // that it is still there.
        let is_alive = |id: &u64| state.clients[id].answered + MAX_MISSED_PINGS >= tick;
        let (alive, unresponsive): (Vec<u64>, Vec<u64>) =
            state.clients.keys().copied().partition(is_alive);
        for id in unresponsive {
            state.cut(id);
        }

        state.send(&alive, &frame(ws::PING, tick.to_string().as_bytes()));
    }

    /// Shuts the server down as described in rule 6.
    pub fn shutdown(self) {
        let mut state = self.shared.state();
        state.stopped = true;
        let all: Vec<u64> = state.clients.keys().copied().collect();
        for id in all {
            state.leave(id, Some(close(GOING_AWAY, "going away")));
            // The client's thread is blocked in a read. This wakes it, and writes still work.
            wake::shutdown(&state.clients[&id].stream, Shutdown::Read);
        }
        drop(state);

        // `accept` only checks `stopped` when a connection arrives.
        drop(TcpStream::connect(self.addr));
        self.accepting.join().expect("accept does not panic");
    }
}

impl Shared {
    /// Given: locks the state. Never block while holding this lock.
    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Given: registers a new client and returns its ID and the receiving end of its outbox, or
    /// `None` if the server has stopped.
    fn enter(&self, name: &str, stream: &TcpStream) -> Option<(u64, Receiver<Vec<u8>>)> {
        let mut state = self.state();
        if state.stopped {
            return None;
        }
        let id = state.next_id;
        state.next_id += 1;
        let (outbox, frames) = sync_channel(self.config.outbox);
        let client = Client {
            stream: stream.try_clone().ok()?,
            name: name.to_string(),
            room: None,
            outbox: Some(outbox),
            answered: state.ticks,
        };
        state.clients.insert(id, client);
        Some((id, frames))
    }
}

/// Given: accepts connections until the server stops, with one thread per connection.
fn accept(listener: TcpListener, shared: &Shared) {
    thread::scope(|scope| {
        for stream in listener.incoming().flatten() {
            if shared.state().stopped {
                break;
            }
            // The read timeout handles clients that connect and never send anything.
            let patience = Some(shared.config.patience);
            stream.set_nodelay(true).ok();
            stream.set_write_timeout(patience).ok();
            stream.set_read_timeout(patience).ok();
            scope.spawn(move || {
                catch_unwind(AssertUnwindSafe(|| serve(shared, &stream))).ok();
                stream.shutdown(Shutdown::Both).ok();
            });
        }
    });
}

/// Given: runs the handshake and the session, then closes the connection.
fn serve(shared: &Shared, stream: &TcpStream) -> Option<()> {
    let (head, rest) = read_head(stream)?;
    let response = admit(&head, &shared.config);
    let (Ok(answer) | Err(answer)) = &response;
    let name = head.path().trim_start_matches('/');
    let entered = match response {
        Ok(_) => Some(shared.enter(name, stream)?),
        Err(_) => None,
    };
    let mut bytes = format!("HTTP/1.1 {} \r\n", answer.status);
    for (name, value) in &answer.headers {
        bytes += &format!("{name}: {value}\r\n");
    }
    let Some((id, frames)) = entered else {
        // Without a body, a browser shows its own error page, whose origin is `null`.
        let page = "This is a WebSocket chat server.\n";
        bytes += &format!(
            "Content-Type: text/plain\r\nContent-Length: {}\r\n",
            page.len()
        );
        bytes += &format!("Connection: close\r\n\r\n{page}");
        return (&*stream).write_all(bytes.as_bytes()).ok();
    };
    thread::scope(|scope| {
        scope.spawn(move || {
            write_frames(stream, (bytes + "\r\n").into_bytes(), frames);
        });
        stream.set_read_timeout(None).ok();
        let session = catch_unwind(AssertUnwindSafe(|| session(shared, id, stream, rest)));
        shared.state().leave(id, session.unwrap_or(None));
    });
    // If the client is still sending, closing now would reset the connection and lose the last data
    // we sent.
    stream.set_read_timeout(Some(shared.config.patience)).ok();
    let mut ignored = [0; 4096];
    while let Ok(1..) = (&*stream).read(&mut ignored) {}
    shared.state().clients.remove(&id);
    Some(())
}

/// Given: reads a request without a body and returns it with any bytes that follow it.
fn read_head(mut stream: &TcpStream) -> Option<(Head, Vec<u8>)> {
    let mut parser = RequestParser::new(0);
    let mut buffer = [0; 4096];
    let mut head = None;
    loop {
        match parser.next().ok()? {
            Some(Event::Head(new)) => head = Some(new),
            Some(Event::End) => return Some((head?, parser.into_rest())),
            Some(_) => return None,
            None => {
                let n = stream.read(&mut buffer).ok().filter(|n| *n > 0)?;
                parser.feed(&buffer[..n]);
            }
        }
    }
}

/// Given: writes the handshake response, then frames until the outbox closes.
fn write_frames(mut stream: &TcpStream, start: Vec<u8>, frames: Receiver<Vec<u8>>) {
    for bytes in std::iter::once(start).chain(frames) {
        if stream.write_all(&bytes).is_err() {
            // The client is too slow or has disconnected.
            wake::shutdown(stream, Shutdown::Both);
            return;
        }
    }
    stream.shutdown(Shutdown::Write).ok();
}

/// Returns the response to a handshake: `Ok` for a 101, `Err` for a rejection.
fn admit(head: &Head, config: &Config) -> Result<Response, Response> {
    // Browsers let any page open a WebSocket with the user's cookies, so the server has to check
    // the origin (cross-site WebSocket hijacking).
    let is_foreign = |origin: &str| !config.origins.iter().any(|allowed| allowed == origin);
    if head.values("origin").any(is_foreign) {
        return Err(Response {
            status: 403,
            headers: Vec::new(),
        });
    }

    ws::upgrade(head, &[])
}

/// Reads and handles messages until the client closes, violates the protocol or disconnects.
/// Returns the payload of the close frame to send to it, if any.
fn session(shared: &Shared, id: u64, mut stream: &TcpStream, rest: Vec<u8>) -> Option<Vec<u8>> {
    let mut reader = MessageReader::new(MAX_MESSAGE);
    // The read that completed the HTTP request may also have returned the first frames.
    reader.feed(&rest);
    let mut buffer = [0; 16_384];
    loop {
        match reader.next() {
            Ok(Some(Incoming::Text(text))) => shared.state().obey(id, &text),
            Ok(Some(Incoming::Binary(_))) => return Some(close(UNSUPPORTED_DATA, "text only")),
            Ok(Some(Incoming::Ping(payload))) => {
                shared.state().send(&[id], &frame(ws::PONG, &payload));
            }
            Ok(Some(Incoming::Pong(payload))) => shared.state().answered(id, &payload),
            // The reply to a close frame echoes its payload.
            Ok(Some(Incoming::Close(None))) => return Some(Vec::new()),
            Ok(Some(Incoming::Close(Some((code, reason))))) => return Some(close(code, &reason)),
            Err(CloseCode(code)) => return Some(close(code, "")),
            Ok(None) => match stream.read(&mut buffer) {
                Ok(n @ 1..) => reader.feed(&buffer[..n]),
                // The connection has ended, so there is nobody to send a close frame to.
                _ => return None,
            },
        }
    }
}

/// Given: serializes a frame.
fn frame(opcode: u8, payload: &[u8]) -> Vec<u8> {
    let payload = payload.to_vec();
    let frame = Frame {
        fin: true,
        opcode,
        payload,
    };
    ws::encode(&frame, None)
}

/// Given: builds the payload of a close frame.
fn close(code: u16, reason: &str) -> Vec<u8> {
    [&code.to_be_bytes(), reason.as_bytes()].concat()
}

impl State {
    /// Executes the command in a text message.
    fn obey(&mut self, id: u64, text: &str) {
        let (command, rest) = text.split_once(' ').unwrap_or((text, ""));
        let Some(client) = self.clients.get_mut(&id) else {
            return;
        };
        // The client has been dropped, but some of its messages were already read.
        if client.outbox.is_none() {
            return;
        }

        match (command, client.room.clone()) {
            ("join", _) if !rest.is_empty() => {
                // Joining and reading the history share one lock, so no line is missed or repeated.
                client.room = Some(rest.to_string());
                for line in self.rooms.get(rest).cloned().unwrap_or_default() {
                    self.tell(id, &line);
                }
                self.tell(id, &format!("joined {rest}"));
            }
            ("say" | "who", None) => self.tell(id, "error join first"),
            ("say", Some(room)) => {
                let line = format!("said {} {rest}", client.name);
                self.send(&self.members(&room), &frame(ws::TEXT, line.as_bytes()));

                let history = self.rooms.entry(room).or_default();
                history.push_back(line);
                if history.len() > HISTORY {
                    history.pop_front();
                }
            }
            ("who", Some(room)) => {
                let members = self.members(&room);
                let mut names: Vec<&str> = members
                    .iter()
                    .map(|id| self.clients[id].name.as_str())
                    .collect();
                names.sort_unstable();
                let response = format!("who {}", names.join(" "));
                self.tell(id, &response);
            }
            _ => self.tell(id, "error unknown command"),
        }
    }

    /// Records a client's pong.
    fn answered(&mut self, id: u64, payload: &[u8]) {
        // The payload must match byte for byte, but `parse` alone would accept `+1` and `01`.
        let text = String::from_utf8_lossy(payload);
        let number = text.parse().ok().filter(|n: &u64| n.to_string() == text);

        // Ignore a pong for a ping that wasn't sent yet, and don't let a late one move us back.
        if let (Some(client), Some(number)) = (self.clients.get_mut(&id), number)
            && number <= self.ticks
        {
            client.answered = client.answered.max(number);
        }
    }

    /// Returns the members of a room.
    fn members(&self, room: &str) -> Vec<u64> {
        self.clients
            .iter()
            .filter(|(_, client)| client.room.as_deref() == Some(room))
            .map(|(&id, _)| id)
            .collect()
    }

    /// Given: sends a text message to a client.
    fn tell(&mut self, id: u64, text: &str) {
        self.send(&[id], &frame(ws::TEXT, text.as_bytes()));
    }

    /// Queues a frame in each of these clients' outboxes, and drops any client whose outbox is
    /// full.
    fn send(&mut self, to: &[u64], bytes: &[u8]) {
        for id in to {
            // Never wait for room, because the lock is held. Skipping the frame would leave a gap,
            // so a slow client is dropped instead.
            let client = self.clients.get(id);
            if let Some(outbox) = client.and_then(|client| client.outbox.as_ref())
                && outbox.try_send(bytes.to_vec()).is_err()
            {
                self.cut(*id);
            }
        }
    }

    /// Given: disconnects a client immediately, without a close frame.
    fn cut(&mut self, id: u64) {
        if let Some(client) = self.clients.get(&id) {
            wake::shutdown(&client.stream, Shutdown::Both);
        }
        self.leave(id, None);
    }

    /// Given: removes a client from its room and closes its outbox, after queuing a close frame if
    /// one is provided. Queued frames are still written unless `cut` disconnects the client.
    fn leave(&mut self, id: u64, close: Option<Vec<u8>>) {
        let Some(client) = self.clients.get_mut(&id) else {
            return;
        };
        client.room = None;
        if let (Some(outbox), Some(close)) = (client.outbox.take(), close)
            && outbox.try_send(frame(ws::CLOSE, &close)).is_err()
        {
            wake::shutdown(&client.stream, Shutdown::Both);
        }
    }
}

/// Given: runs your server until you stop it with Ctrl-C.
#[test]
#[ignore = "runs until you stop it"]
fn serve_until_stopped() {
    let port = std::env::var("BACKLINGS_PORT").unwrap_or("0".into());
    let listener = TcpListener::bind(format!("127.0.0.1:{port}")).expect("the port is free");
    let addr = listener.local_addr().expect("the listener is bound");
    println!("Open http://{addr}/ in two browser windows and paste this into each console (F12):");
    println!("ws = new WebSocket('ws://{addr}/ann'); ws.onmessage = m => console.log(m.data)");
    println!("ws.send('join lobby'); ws.send('say hi'); ws.send('who')");
    let config = Config {
        origins: vec![format!("http://{addr}")],
        outbox: 100,
        patience: Duration::from_secs(10),
    };
    let server = ChatServer::start(listener, config);
    loop {
        thread::park_timeout(Duration::from_secs(30));
        server.tick();
    }
}

#[cfg(test)]
mod tests;
