use std::collections::{BTreeMap, VecDeque};

/// The members of a conversation are numbered 0, 1, 2 and so on.
pub type Member = usize;

#[derive(Clone, Debug, PartialEq)]
pub struct Message {
    pub seq: u64,
    pub from: Member,
    pub text: String,
}

/// Watermarks: all messages up to these sequence numbers have been displayed and read on the phone,
/// respectively.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Marks {
    pub delivered: u64,
    pub read: u64,
}

impl Marks {
    /// Watermarks only move forward, so a duplicate or reordered frame is harmless.
    fn advance(&mut self, to: Marks) {
        self.delivered = self.delivered.max(to.delivered);
        self.read = self.read.max(to.read);
    }
}

/// A frame from a phone to the server. `local` is the ID that the phone assigned to a message.
#[derive(Clone, Debug, PartialEq)]
pub enum Up {
    Send { local: usize, text: String },
    Ack(Marks),
    Resume(Marks),
}

/// A frame from the server to a phone.
#[derive(Clone, Debug, PartialEq)]
pub enum Down {
    Stored { local: usize, seq: u64 },
    Message(Message),
    Ticks(Marks),
}

#[derive(Clone, Copy, Debug, PartialEq, PartialOrd)]
pub enum Tick {
    Pending,
    Sent,
    Delivered,
    Read,
}

/// Durable state that survives a restart. It is saved before the frames returned by `on_frame` are
/// sent.
#[derive(Default)]
pub struct Disk {
    /// Oldest first.
    pub queue: VecDeque<Message>,
    last_seq: u64,
    /// The sequence number of each (sender, local ID), which acts as an idempotency key.
    assigned_seqs: BTreeMap<(Member, usize), u64>,
    marks: BTreeMap<Member, Marks>,
}

/// In-memory state that is lost on restart.
pub struct Server {
    members: usize,
}

impl Server {
    pub fn new(members: usize) -> Self {
        Self { members }
    }

    /// Returns the frames to send, each paired with its recipient.
    pub fn on_frame(&mut self, disk: &mut Disk, from: Member, frame: Up) -> Vec<(Member, Down)> {
        let mut frames = Vec::new();
        match frame {
            Up::Send { local, text } => {
                // A retransmission gets its original sequence number and isn't queued again.
                let next_seq = disk.last_seq + 1;
                let seq = *disk.assigned_seqs.entry((from, local)).or_insert(next_seq);
                let is_new = seq == next_seq;
                if is_new {
                    disk.last_seq = seq;
                    let message = Message { seq, from, text };
                    for to in 0..self.members {
                        frames.push((to, Down::Message(message.clone())));
                    }
                    disk.queue.push_back(message);
                }

                // Reply to a duplicate too, because the first `Stored` may have been lost.
                frames.push((from, Down::Stored { local, seq }));
            }
            Up::Ack(marks) | Up::Resume(marks) => {
                disk.marks.entry(from).or_default().advance(marks);

                // Any frame can be lost, so keep a message until every member has acknowledged it.
                let delivered_to_all = self.min_marks(disk, None).delivered;
                disk.queue.retain(|message| message.seq > delivered_to_all);

                if matches!(frame, Up::Resume(_)) {
                    let delivered = disk.marks[&from].delivered;
                    for message in disk.queue.iter().filter(|message| message.seq > delivered) {
                        frames.push((from, Down::Message(message.clone())));
                    }
                }

                for to in 0..self.members {
                    frames.push((to, Down::Ticks(self.min_marks(disk, Some(to)))));
                }
            }
        }
        frames
    }

    /// Returns the lowest watermarks among all members other than `except`.
    fn min_marks(&self, disk: &Disk, except: Option<Member>) -> Marks {
        (0..self.members)
            .filter(|&member| Some(member) != except)
            .map(|member| disk.marks.get(&member).copied().unwrap_or_default())
            .reduce(|a, b| Marks {
                delivered: a.delivered.min(b.delivered),
                read: a.read.min(b.read),
            })
            .unwrap_or_default()
    }
}

/// A phone can lose its connection, but it never loses data.
#[derive(Default)]
pub struct Phone {
    /// The messages on the screen. This list is append-only.
    pub shown: Vec<Message>,
    /// Indexed by local ID: the text, and the sequence number once it is known.
    outbox: Vec<(String, Option<u64>)>,
    own_marks: Marks,
    /// How far the slowest of the other members has gotten.
    peer_marks: Marks,
}

impl Phone {
    pub fn send(&mut self, text: &str) -> Up {
        let local = self.outbox.len();
        let text = text.to_string();
        self.outbox.push((text.clone(), None));
        Up::Send { local, text }
    }

    /// Called on every new connection, and whenever the server has been silent for a while.
    pub fn on_connect(&mut self) -> Vec<Up> {
        let mut frames = vec![Up::Resume(self.own_marks)];
        for (local, (text, seq)) in self.outbox.iter().enumerate() {
            if seq.is_none() {
                let text = text.clone();
                frames.push(Up::Send { local, text });
            }
        }
        frames
    }

    pub fn on_frame(&mut self, frame: Down) -> Option<Up> {
        match frame {
            Down::Stored { local, seq } => {
                let (_, stored_seq) = &mut self.outbox[local];
                *stored_seq = Some(seq);
            }
            Down::Ticks(marks) => self.peer_marks.advance(marks),
            Down::Message(message) => {
                // Accepting only the next sequence number drops duplicates and keeps the order. A
                // message that arrives early is sent again after the next `Resume`.
                if message.seq == self.own_marks.delivered + 1 {
                    self.own_marks.delivered = message.seq;
                    self.shown.push(message);
                }
                return Some(Up::Ack(self.own_marks));
            }
        }
        None
    }

    pub fn read(&mut self) -> Up {
        self.own_marks.read = self.own_marks.delivered;
        Up::Ack(self.own_marks)
    }

    /// Returns the delivery status of a message that this phone sent.
    pub fn tick(&self, local: usize) -> Tick {
        let (_, stored_seq) = self.outbox[local];
        match stored_seq {
            None => Tick::Pending,
            Some(seq) if seq <= self.peer_marks.read => Tick::Read,
            Some(seq) if seq <= self.peer_marks.delivered => Tick::Delivered,
            Some(_) => Tick::Sent,
        }
    }
}

#[cfg(test)]
mod tests;
