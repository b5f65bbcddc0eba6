//! Reads one client's lines and acts on them.

use std::io::{BufRead, BufReader, Read};
use std::net::TcpStream;
use std::sync::Arc;

use crate::outbox::Outbox;
use crate::room::Room;

const MAX_LINE_BYTES: usize = 10_000;

/// Serves a client until it disconnects.
pub fn serve(stream: TcpStream, room: &Room, max_outbox_bytes: usize) {
    // Send each line at once, even if the previous one hasn't been acknowledged.
    stream.set_nodelay(true).ok();
    let stream = Arc::new(stream);
    let mut session = Session {
        outbox: Arc::new(Outbox::new(Arc::clone(&stream), max_outbox_bytes)),
        room,
        name: None,
    };
    // The reader buffers, so it doesn't matter how TCP splits the bytes.
    let mut reader = BufReader::new(&*stream);
    while let Some(line) = read_line(&mut reader, &session.outbox) {
        session.handle(&line);
    }
    if let Some(name) = &session.name {
        room.leave(name);
    }
}

/// Returns the next line, including its newline, or `None` if the stream ends or breaks first.
/// A line that is too long also ends the session, and the client is told so.
fn read_line(reader: &mut impl BufRead, outbox: &Outbox) -> Option<Vec<u8>> {
    let mut line = Vec::new();
    let mut limited = reader.take(MAX_LINE_BYTES as u64);
    limited.read_until(b'\n', &mut line).ok()?;
    if line.len() == MAX_LINE_BYTES && !line.ends_with(b"\n") {
        outbox.send(b"! line too long\n");
    }
    line.ends_with(b"\n").then_some(line)
}

/// A client's state: it's a guest until it has a name.
struct Session<'a> {
    outbox: Arc<Outbox>,
    room: &'a Room,
    name: Option<String>,
}

impl Session<'_> {
    fn handle(&mut self, line: &[u8]) {
        let text = line.strip_suffix(b"\n").unwrap_or(line);
        let text = text.strip_suffix(b"\r").unwrap_or(text);
        if text.starts_with(b"/") {
            self.run_command(&String::from_utf8_lossy(text));
        } else if let Some(name) = &self.name {
            self.room.say(name, text);
        } else {
            self.outbox.send(line);
        }
    }

    fn run_command(&mut self, text: &str) {
        let (command, argument) = text.split_once(' ').unwrap_or((text, ""));
        match command {
            "/join" => self.join(argument),
            "/who" => self.room.send_names(&self.outbox),
            _ => self.outbox.send(b"! unknown command\n"),
        }
    }

    fn join(&mut self, name: &str) {
        if self.name.is_some() {
            self.outbox.send(b"! already joined\n");
        } else if !is_valid_name(name) {
            self.outbox.send(b"! invalid name\n");
        } else if self.room.join(name, &self.outbox) {
            self.name = Some(name.to_string());
        } else {
            self.outbox.send(b"! name taken\n");
        }
    }
}

fn is_valid_name(name: &str) -> bool {
    let is_allowed = |c: char| c.is_ascii_alphanumeric() || c == '_';
    (1..=16).contains(&name.len()) && name.chars().all(is_allowed)
}
