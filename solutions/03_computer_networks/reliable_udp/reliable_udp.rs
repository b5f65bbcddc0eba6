use std::collections::{HashMap, VecDeque};
use std::io;
use std::net::UdpSocket;
use std::time::{Duration, Instant};

/// Larger than an ACK, so that a longer datagram isn't truncated into something that looks like
/// one.
const RECEIVE_BUFFER_LEN: usize = 64;

/// The sending side. Keeps up to one window of packets in flight and retransmits unacknowledged
/// ones.
pub struct Sender {
    window: usize,
    timeout: Duration,
    /// The sequence number of the next message.
    next: u16,
    /// The unacknowledged packets, oldest first.
    open: VecDeque<Open>,
}

struct Open {
    packet: Packet,
    /// When the packet was last sent.
    sent: Option<Instant>,
}

impl Sender {
    /// Creates a sender whose first message has sequence number `first`. The window is 1 to 32,768.
    pub fn new(first: u16, window: u16, timeout: Duration) -> Self {
        Self {
            window: usize::from(window),
            timeout,
            next: first,
            open: VecDeque::new(),
        }
    }

    /// Accepts a message if there is room in the window. Returns whether it was accepted.
    pub fn offer(&mut self, message: &[u8]) -> bool {
        if self.open.len() >= self.window {
            return false;
        }

        let (seq, payload) = (self.next, message.to_vec());
        let packet = Packet { seq, payload };
        self.open.push_back(Open { packet, sent: None });
        self.next = self.next.wrapping_add(1);
        true
    }

    /// Handles an incoming ACK.
    pub fn on_ack(&mut self, ack: Ack) {
        // Packets are first sent in order, so those in flight are a prefix of `open`.
        let in_flight = self.open.partition_point(|open| open.sent.is_some()) as u16;
        let oldest = self.next.wrapping_sub(self.open.len() as u16);

        // The number of packets that this ACK covers. A stale ACK appears to cover a huge number.
        let acknowledged = ack.next.wrapping_sub(oldest);
        if acknowledged <= in_flight {
            self.open.drain(..usize::from(acknowledged));
        }
    }

    /// Returns a packet that is due to be sent, if any.
    pub fn poll(&mut self, now: Instant) -> Option<Packet> {
        let timeout = self.timeout;
        // Each packet has its own timer, which restarts every time the packet is sent.
        let is_due = |open: &&mut Open| open.sent.is_none_or(|sent| now >= sent + timeout);
        let due = self.open.iter_mut().find(is_due)?;

        due.sent = Some(now);
        Some(due.packet.clone())
    }

    /// Returns when the next packet will be due if nothing arrives first.
    pub fn next_wakeup(&self) -> Option<Instant> {
        let sent = self.open.iter().filter_map(|open| open.sent);
        Some(sent.min()? + self.timeout)
    }
}

/// Sends all messages on a connected socket and returns once they are acknowledged.
pub fn transfer(socket: &UdpSocket, sender: &mut Sender, messages: &[Vec<u8>]) -> io::Result<()> {
    let mut messages = messages.iter().peekable();
    let mut datagram = [0; RECEIVE_BUFFER_LEN];

    loop {
        // A message that doesn't fit in the window stays in the iterator until there is room.
        while let Some(message) = messages.peek()
            && sender.offer(message)
        {
            messages.next();
        }
        while let Some(packet) = sender.poll(Instant::now()) {
            socket.send(&packet.encode())?;
        }

        // Without a wakeup, the window is empty, so every message has been acknowledged.
        let Some(wakeup) = sender.next_wakeup() else {
            return Ok(());
        };

        // Wait only until the next retransmission is due. A zero timeout would be rejected.
        let wait = wakeup.saturating_duration_since(Instant::now());
        socket.set_read_timeout(Some(wait.max(Duration::from_millis(1))))?;
        match socket.recv(&mut datagram) {
            Ok(length) => {
                if let Some(ack) = Ack::decode(&datagram[..length]) {
                    sender.on_ack(ack);
                }
            }
            Err(error) if is_timeout(&error) => {}
            Err(error) => return Err(error),
        }
    }
}

/// Given: returns whether the error is just a read timeout.
fn is_timeout(error: &io::Error) -> bool {
    matches!(
        error.kind(),
        io::ErrorKind::WouldBlock | io::ErrorKind::TimedOut
    )
}

/// Given: a message and its sequence number. The wire format is the number as two big-endian bytes,
/// followed by the message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Packet {
    pub seq: u16,
    pub payload: Vec<u8>,
}

impl Packet {
    pub fn encode(&self) -> Vec<u8> {
        [&self.seq.to_be_bytes(), self.payload.as_slice()].concat()
    }

    pub fn decode(datagram: &[u8]) -> Option<Packet> {
        let (seq, payload) = datagram.split_first_chunk()?;
        Some(Packet {
            seq: u16::from_be_bytes(*seq),
            payload: payload.to_vec(),
        })
    }
}

/// Given: a cumulative ACK for everything before `next`. The wire format is the number as two
/// big-endian bytes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Ack {
    pub next: u16,
}

impl Ack {
    pub fn encode(self) -> [u8; 2] {
        self.next.to_be_bytes()
    }

    pub fn decode(datagram: &[u8]) -> Option<Ack> {
        let next = u16::from_be_bytes(datagram.try_into().ok()?);
        Some(Ack { next })
    }
}

/// Given: the receiver from the previous exercise.
pub struct Receiver {
    next: u16,
    window: u16,
    early: HashMap<u16, Vec<u8>>,
    ready: VecDeque<Vec<u8>>,
    ack_due: bool,
}

impl Receiver {
    pub fn new(first: u16, window: u16) -> Self {
        Self {
            next: first,
            window,
            early: HashMap::new(),
            ready: VecDeque::new(),
            ack_due: false,
        }
    }

    pub fn on_packet(&mut self, packet: Packet) {
        self.ack_due = true;
        if packet.seq.wrapping_sub(self.next) >= self.window {
            return;
        }
        self.early.insert(packet.seq, packet.payload);
        while let Some(payload) = self.early.remove(&self.next) {
            self.ready.push_back(payload);
            self.next = self.next.wrapping_add(1);
        }
    }

    pub fn next_message(&mut self) -> Option<Vec<u8>> {
        self.ready.pop_front()
    }

    pub fn poll_ack(&mut self) -> Option<Ack> {
        let is_due = std::mem::take(&mut self.ack_due);
        is_due.then_some(Ack { next: self.next })
    }
}

#[cfg(test)]
mod tests;
