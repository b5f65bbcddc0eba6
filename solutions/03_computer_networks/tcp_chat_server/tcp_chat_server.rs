use std::collections::BTreeMap;
use std::io::{self, BufRead, BufReader, Read, Write};
use std::net::{Shutdown, SocketAddr, TcpListener, TcpStream};
use std::sync::mpsc::{Receiver, SyncSender, sync_channel};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::thread::{self, JoinHandle};

mod wake;

/// The maximum length of a line in bytes, excluding the line ending.
pub const MAX_LINE: usize = 4096;

const MAX_NICK: usize = 20;

/// A running chat server.
pub struct ChatServer {
    addr: SocketAddr,
    room: Arc<Room>,
    accepting: JoinHandle<()>,
}

impl ChatServer {
    /// Starts serving on background threads. Each client may have up to `outbox` lines queued.
    pub fn start(listener: TcpListener, outbox: usize) -> Self {
        let addr = listener.local_addr().expect("a listener has an address");
        let room = Arc::new(Room {
            outbox,
            state: Mutex::default(),
        });
        let shared = room.clone();
        let accepting = thread::spawn(move || accept(listener, &shared));
        Self {
            addr,
            room,
            accepting,
        }
    }

    /// Closes all connections and waits for all threads.
    pub fn shutdown(self) {
        let mut state = self.room.state();
        state.stopped = true;
        for client in state.clients.values() {
            // This wakes the client's reader and writer threads.
            wake::shutdown(&client.stream, Shutdown::Both);
        }
        drop(state);

        // `accept` checks `stopped` whenever a client connects.
        drop(TcpStream::connect(self.addr));
        self.accepting.join().expect("accept does not panic");
    }
}

/// Accepts clients until the room is stopped, and then waits for their threads.
fn accept(listener: TcpListener, room: &Arc<Room>) {
    thread::scope(|scope| {
        for stream in listener.incoming().flatten() {
            match room.enter(&stream) {
                Some((id, lines)) => drop(scope.spawn(move || serve(room, id, &stream, lines))),
                None if room.state().stopped => break,
                // The process is out of file descriptors, so drop only this connection.
                None => {}
            }
        }
    });
}

/// Given: the state shared by all threads.
struct Room {
    outbox: usize,
    state: Mutex<State>,
}

#[derive(Default)]
struct State {
    stopped: bool,
    next_id: u64,
    clients: BTreeMap<u64, Client>,
}

struct Client {
    /// Lets other threads close the connection. `wake::shutdown(&stream, Shutdown::Both)` unblocks
    /// the client's reader and writer threads.
    stream: TcpStream,
    /// Set only if the client is a member.
    nick: Option<String>,
    /// Feeds the client's writer thread. `None` once the client has left.
    outbox: Option<SyncSender<String>>,
}

impl Room {
    /// Given: locks the state. Never block while holding the guard.
    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Given: registers a new client and returns its ID and the receiving end of its outbox.
    /// Returns `None` if the room is stopped or the process has run out of file descriptors.
    fn enter(&self, stream: &TcpStream) -> Option<(u64, Receiver<String>)> {
        let mut state = self.state();
        if state.stopped {
            return None;
        }
        // Disable Nagle's algorithm, or a line may wait 40 ms for the previous one's ACK.
        stream.set_nodelay(true).ok();
        let id = state.next_id;
        state.next_id += 1;
        let (sender, receiver) = sync_channel(self.outbox);
        let client = Client {
            stream: stream.try_clone().ok()?,
            nick: None,
            outbox: Some(sender),
        };
        state.clients.insert(id, client);
        Some((id, receiver))
    }
}

/// Reads the next line, without its line ending. Returns `None` if there are no more lines and
/// `Some(None)` if the line is too long.
fn next_line(reader: &mut impl BufRead) -> io::Result<Option<Option<String>>> {
    const LIMIT: usize = MAX_LINE + "\r\n".len();
    let mut line = Vec::new();
    let mut too_long = false;

    // Read at most `LIMIT` bytes at a time, and discard the chunks of an oversized line, so that a
    // client can't fill our memory by never ending its line.
    while reader.take(LIMIT as u64).read_until(b'\n', &mut line)? == LIMIT && !line.ends_with(b"\n")
    {
        too_long = true;
        line.clear();
    }

    // Without a line ending, the connection closed first, so the partial line is ignored.
    let Some(line) = line.strip_suffix(b"\n") else {
        return Ok(None);
    };
    let line = line.strip_suffix(b"\r").unwrap_or(line);
    if too_long || line.len() > MAX_LINE {
        return Ok(Some(None));
    }
    Ok(Some(Some(String::from_utf8_lossy(line).into_owned())))
}

/// Writes lines from an outbox until the channel closes, then closes the connection.
fn write_lines(mut stream: &TcpStream, lines: Receiver<String>) {
    // Only this thread writes to the client's socket, and it holds no lock, so a slow client delays
    // nobody else.
    for line in lines {
        if stream.write_all(line.as_bytes()).is_err() {
            break;
        }
    }
    // This also wakes the reader thread.
    wake::shutdown(stream, Shutdown::Both);
}

/// Serves one client until it disconnects.
fn serve(room: &Room, id: u64, stream: &TcpStream, lines: Receiver<String>) {
    thread::scope(|scope| {
        scope.spawn(|| write_lines(stream, lines));
        let mut reader = BufReader::new(stream);
        while let Ok(Some(line)) = next_line(&mut reader) {
            // One lock covers the whole command, so all members see events in the same order.
            let mut state = room.state();
            let keep_reading = match line {
                Some(line) => state.obey(id, &line),
                None => {
                    state.send(&[id], "ERR line too long");
                    true
                }
            };
            if !keep_reading {
                break;
            }
        }
        room.state().leave(id);
    });
    room.state().clients.remove(&id);
}

impl State {
    /// Executes one command. Returns `false` if the client has quit or was disconnected.
    fn obey(&mut self, id: u64, line: &str) -> bool {
        let (command, rest) = line.split_once(' ').unwrap_or((line, ""));
        // Ignore a client that was disconnected, even if more of its lines were already read.
        let client = self.clients.get(&id);
        if client.is_none_or(|client| client.outbox.is_none()) {
            return false;
        }

        match command {
            "PING" => self.send(&[id], &format!("PONG {rest}")),
            "NICK" => match self.check_nick(id, rest) {
                Ok(()) => {
                    self.send(&[id], &format!("OK {rest}"));
                    // If the reply didn't fit in the outbox, the client left before becoming a
                    // member.
                    let client = self.clients.get_mut(&id);
                    if let Some(client) = client.filter(|client| client.outbox.is_some()) {
                        client.nick = Some(rest.to_string());
                        self.send(&self.others(id), &format!("JOIN {rest}"));
                    }
                }
                Err(reason) => self.send(&[id], &format!("ERR {reason}")),
            },
            "SAY" => match self.nick(id) {
                Some(nick) => self.send(&self.others(id), &format!("SAY {nick} {rest}")),
                None => self.send(&[id], "ERR nick first"),
            },
            "QUIT" => return false,
            _ => self.send(&[id], "ERR unknown command"),
        }
        true
    }

    fn nick(&self, id: u64) -> Option<&str> {
        self.clients.get(&id)?.nick.as_deref()
    }

    fn check_nick(&self, id: u64, nick: &str) -> Result<(), &'static str> {
        let is_valid =
            (1..=MAX_NICK).contains(&nick.len()) && nick.bytes().all(|b| b.is_ascii_alphanumeric());
        if !is_valid {
            return Err("bad nick");
        }
        if self.nick(id).is_some() {
            return Err("nick set");
        }
        if self
            .clients
            .keys()
            .any(|&other| self.nick(other) == Some(nick))
        {
            return Err("nick taken");
        }
        Ok(())
    }

    /// Puts a line into the outboxes of the given clients. Clients whose outbox is full leave.
    fn send(&mut self, to: &[u64], line: &str) {
        // Never wait for room. Blocking with the lock held would stall every client.
        let try_enqueue = |id: &u64| {
            let outbox = self
                .clients
                .get(id)
                .and_then(|client| client.outbox.as_ref());
            outbox.is_none_or(|outbox| outbox.try_send(format!("{line}\n")).is_ok())
        };
        let slow: Vec<u64> = to.iter().copied().filter(|id| !try_enqueue(id)).collect();

        // Remove slow clients only after everyone has the line, or their `LEAVE` would overtake it.
        for id in slow {
            if let Some(client) = self.clients.get(&id) {
                wake::shutdown(&client.stream, Shutdown::Both);
            }
            self.leave(id);
        }
    }

    /// Returns all members except the given client.
    fn others(&self, id: u64) -> Vec<u64> {
        let mut members = Vec::new();
        for (&other, client) in &self.clients {
            if other != id && client.nick.is_some() {
                members.push(other);
            }
        }
        members
    }

    /// Removes a client's nick and outbox, and notifies the other members.
    fn leave(&mut self, id: u64) {
        let Some(client) = self.clients.get_mut(&id) else {
            return;
        };
        // Dropping the sender lets the writer thread drain the outbox and exit.
        client.outbox = None;
        // Taking the nick frees it, and ensures that `LEAVE` is sent only once.
        if let Some(nick) = client.nick.take() {
            self.send(&self.others(id), &format!("LEAVE {nick}"));
        }
    }
}

/// Given: runs your server until you press Ctrl-C.
#[test]
#[ignore = "runs until Ctrl-C"]
fn serve_until_stopped() {
    let port = std::env::var("BACKLINGS_PORT").unwrap_or("0".into());
    let listener = TcpListener::bind(format!("127.0.0.1:{port}")).expect("the port is free");
    let addr = listener.local_addr().expect("it is bound");
    println!("Paste into two other terminals, and type `NICK ann`, `SAY hi`, `QUIT`:");
    println!("  nc 127.0.0.1 {}", addr.port());
    println!(
        "The server closes the connection after QUIT, but some versions of nc keep running \
         until you press Ctrl-C."
    );
    let _server = ChatServer::start(listener, 100);
    loop {
        thread::park();
    }
}

#[cfg(test)]
mod tests;
