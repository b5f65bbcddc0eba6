//! A connection to the server: opening it, sending and closing it. `receive` has the other half.

use std::io::{self, ErrorKind, Write};
use std::net::{Shutdown, SocketAddr, TcpStream};
use std::sync::Arc;
use std::thread;
use std::time::{Duration, Instant};

use seeded::Rng;
use socket2::{Domain, SockRef, Socket, Type};
use subprocess::{Wait, record_timeout, report};
use test_events::Kind;

use crate::patience::{patience, wait_for};
use crate::receive::Inbox;
use crate::transcript::{Action, ClientRecord, Event, Recorder};

/// The pause after a fragment, in which a server that is waiting for data reads it.
const FRAGMENT_PAUSE: Duration = Duration::from_millis(3);

/// The most fragments that [`Client::send_split`] makes.
const MAX_FRAGMENTS: usize = 8;

const SMALL_BUFFER_BYTES: usize = 16 * 1024;

/// How long one blocking read lasts. It's only set once, because macOS rejects it after a reset.
const READ_TIMEOUT: Duration = Duration::from_millis(20);

/// A named TCP connection, which is closed on drop. It can be moved to another thread.
///
/// A client only reads while one of its methods is running, so one that is left alone is a client that
/// has stopped reading. Sending to a server that has closed the connection isn't a failure, because
/// whether the sender notices depends on timing. The next read reports it.
pub struct Client {
    pub(crate) stream: TcpStream,
    pub(crate) inbox: Inbox,
    name: String,
    pub(crate) recorder: Arc<Recorder>,
    /// The client's index in the transcript.
    index: usize,
    closing: Action,
}

impl Client {
    #[track_caller]
    pub(crate) fn connect(
        recorder: &Arc<Recorder>,
        server: usize,
        name: &str,
        has_small_buffer: bool,
        second_address: Option<SocketAddr>,
    ) -> Self {
        let mut transcript = recorder.transcript();
        let (index, address) = (transcript.clients.len(), transcript.servers[server].address);
        transcript.clients.push(ClientRecord {
            name: name.into(),
            server,
            has_small_buffer,
            uses_second_port: second_address.is_some(),
            reproduce: None,
        });
        drop(transcript);
        recorder.record(Event::Client(index, Action::Connect));
        match open(second_address.unwrap_or(address), has_small_buffer) {
            Ok(stream) => Self {
                stream,
                inbox: Inbox::default(),
                name: name.into(),
                recorder: recorder.clone(),
                index,
                closing: Action::Close,
            },
            Err(error) => {
                if error.kind() == ErrorKind::TimedOut {
                    record_timeout();
                }
                recorder.report(Some(index), &[("Error:", error.to_string())]);
                panic!("{name} can't connect to the server")
            }
        }
    }

    /// Returns the name that the client was given.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// Returns the client's own port, by which the server's end of the connection can be found among
    /// [`subprocess::Process::sockets`].
    pub fn local_port(&self) -> Option<u16> {
        self.stream.local_addr().ok().map(|it| it.port())
    }

    /// Offers a better command than `nc` for reproducing a failure, such as the protocol's own client on port
    /// 8080. If this is the test's only client, and it only sent whole messages without a pause, `command` gets
    /// all the bytes that it sent.
    pub fn reproduce_with(&mut self, command: fn(sent: &[u8]) -> Option<String>) {
        self.recorder.transcript().clients[self.index].reproduce = Some(command);
    }

    /// Sends `bytes` in a single write if they fit. While the server isn't accepting more, the client
    /// buffers its responses for later reads, so a large write can't deadlock.
    #[track_caller]
    pub fn send(&mut self, bytes: impl AsRef<[u8]>) {
        self.record(Action::Send(bytes.as_ref().into(), Vec::new()));
        self.write_all(bytes.as_ref());
    }

    /// Sends each fragment as its own TCP segment, a few milliseconds apart. For one byte at a time, pass
    /// `bytes.chunks(1)`.
    #[track_caller]
    pub fn send_fragments(&mut self, fragments: impl IntoIterator<Item = impl AsRef<[u8]>>) {
        let fragments: Vec<_> = fragments.into_iter().collect();
        let fragments: Vec<&[u8]> = fragments.iter().map(AsRef::as_ref).collect();
        let lengths = fragments.iter().map(|it| it.len()).collect();
        self.record(Action::Send(fragments.concat(), lengths));
        for fragment in fragments {
            self.write_all(fragment);
            thread::sleep(FRAGMENT_PAUSE);
        }
    }

    /// Sends `bytes` in up to eight fragments, split at random offsets.
    #[track_caller]
    pub fn send_split(&mut self, bytes: impl AsRef<[u8]>, rng: &mut Rng) {
        let bytes = bytes.as_ref();
        let cuts = rng.range(1..MAX_FRAGMENTS);
        let mut offsets = rng.vec(cuts, |rng| rng.range(0..=bytes.len()));
        offsets.extend([0, bytes.len()]);
        offsets.sort_unstable();
        offsets.dedup();
        self.send_fragments(offsets.windows(2).map(|it| &bytes[it[0]..it[1]]));
    }

    /// Sends without reading, until the server closes the connection or accepts nothing for `stall`.
    /// Returns the number of bytes that were sent.
    pub fn send_without_reading(&mut self, bytes: impl AsRef<[u8]>, stall: Duration) -> usize {
        let bytes = bytes.as_ref();
        let (Ok(sent) | Err(sent)) = self.write(bytes, || stall, false);
        self.record(Action::Flood(bytes[..sent].into()));
        sent
    }

    /// Like [`eventually`](crate::eventually), for an exchange that changes nothing: one [`Client::send`], followed by calls to
    /// [`Client::read_message`]. Reports only show the last attempt, and replay scripts poll too.
    pub fn poll<T>(&mut self, mut attempt: impl FnMut(&mut Self) -> Option<T>) -> Option<T> {
        let (first_event, mut start) = (self.recorder.transcript().events.len(), None);
        let expected = format!(
            "the expected response to the request that {} repeats",
            self.name
        );
        let value = wait_for(expected, || {
            self.recorder.transcript().forget(self.index, first_event);
            let elapsed = start.map_or(Duration::ZERO, |it: Instant| it.elapsed());
            self.record(Action::Poll(elapsed, Vec::new()));
            start.get_or_insert_with(Instant::now);
            self.inbox.polled = Some(Vec::new());
            attempt(self)
        });
        let messages = self.inbox.polled.take().filter(|_| value.is_some());
        for event in &mut self.recorder.transcript().events[first_event..] {
            if let Event::Client(client, Action::Poll(_, accepted)) = event
                && *client == self.index
            {
                *accepted = messages.clone().unwrap_or_default();
            }
        }
        value
    }

    /// Shuts down the sending side, so that the server reads the end of the stream but can still respond.
    pub fn half_close(&mut self) {
        self.record(Action::HalfClose);
        self.stream.shutdown(Shutdown::Write).ok();
    }

    /// Aborts the connection with a TCP reset (RST), so that the server's next read or write fails.
    pub fn reset(mut self) {
        let socket = SockRef::from(&self.stream);
        socket.set_linger(Some(Duration::ZERO)).ok();
        self.closing = Action::Reset;
    }

    /// Prints the report, and panics with `message`.
    #[track_caller]
    pub fn fail(&self, message: &str) -> ! {
        self.fail_with(message, &[])
    }

    /// Like [`Client::fail`], and adds rows to the report, such as `("Expected:", text)`. Whatever depends
    /// on the implementation belongs in those rows.
    #[track_caller]
    pub fn fail_with(&self, message: &str, details: &[(&str, String)]) -> ! {
        self.recorder.report(Some(self.index), details);
        report::fail(message)
    }

    /// Returns how many bytes and lines the server has logged.
    pub(crate) fn log_size(&self) -> (u64, usize) {
        let transcript = self.recorder.transcript();
        let server = transcript.clients[self.index].server;
        let log = &transcript.servers[server].log;
        (log.bytes_written(), log.position())
    }

    /// Begins a wait for something that this client's server should do.
    pub(crate) fn begin_wait(&self, expected: &str, limit: Duration) -> Wait {
        let transcript = self.recorder.transcript();
        let server = transcript.clients[self.index].server;
        match transcript.servers[server].process.upgrade() {
            Some(process) => process.begin_wait(expected, limit),
            None => Wait::begin(expected, limit),
        }
    }

    pub(crate) fn record_hang(&self) {
        self.recorder.transcript().record_hang(self.index);
    }

    pub(crate) fn record(&self, action: Action) {
        self.recorder.record(Event::Client(self.index, action));
    }

    #[track_caller]
    fn write_all(&mut self, bytes: &[u8]) {
        if self.write(bytes, patience, true).is_err() {
            record_timeout();
            self.record_hang();
            let name = &self.name;
            let message = format!("{name} timed out sending, because the server stopped reading");
            self.fail(&Kind::Timeout.of(message));
        }
    }

    /// Returns the number of bytes that were sent, as an error if nothing happened for `limit`.
    fn write(
        &mut self,
        bytes: &[u8],
        limit: impl Fn() -> Duration,
        reads: bool,
    ) -> Result<usize, usize> {
        self.stream.set_nonblocking(true).ok();
        let (mut sent, mut last_progress) = (0, Instant::now());
        let mut last_write = last_progress;
        let mut wait = None;
        while sent < bytes.len() {
            // Read the clock first, so that the last attempt happens after the deadline.
            let is_last = last_progress.elapsed() >= limit();
            // A server that only sends would otherwise make progress forever.
            let is_stuck = last_write.elapsed() >= 2 * limit();
            match self.stream.write(&bytes[sent..]) {
                Ok(count) => {
                    last_write = Instant::now();
                    (sent, last_progress) = (sent + count, last_write);
                }
                Err(error) if !is_temporary(&error) => break,
                Err(_) if is_stuck => return Err(sent),
                Err(_) if reads && self.inbox.fill(&self.stream) => last_progress = Instant::now(),
                Err(_) if is_last => return Err(sent),
                Err(_) => {
                    // A client that doesn't read expects the server to stop reading too.
                    if reads {
                        let expected = format!("the server to read what {} sends", self.name);
                        wait.get_or_insert_with(|| self.begin_wait(&expected, limit()))
                            .set_remaining(limit().saturating_sub(last_progress.elapsed()));
                    }
                    thread::sleep(Duration::from_millis(1));
                }
            }
        }
        Ok(sent)
    }
}

impl Drop for Client {
    fn drop(&mut self) {
        if thread::panicking() {
            self.recorder.report_panic();
        }
        let closing = std::mem::replace(&mut self.closing, Action::Close);
        self.record(closing);
    }
}

fn open(address: SocketAddr, has_small_buffer: bool) -> io::Result<TcpStream> {
    let socket = Socket::new(Domain::IPV4, Type::STREAM, None)?;
    if has_small_buffer {
        // The window is negotiated during the handshake, so this has to come first.
        socket.set_recv_buffer_size(SMALL_BUFFER_BYTES)?;
    }
    socket.set_tcp_nodelay(true)?;
    socket.set_read_timeout(Some(READ_TIMEOUT))?;
    socket.connect_timeout(&address.into(), patience())?;
    Ok(socket.into())
}

pub(crate) fn is_temporary(error: &io::Error) -> bool {
    use ErrorKind::{Interrupted, TimedOut, WouldBlock};
    matches!(error.kind(), WouldBlock | TimedOut | Interrupted)
}
