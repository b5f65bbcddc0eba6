//! The sending side of a connection.

use std::io::{self, Read, Write};
use std::net::{Shutdown, TcpStream};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::mpsc::{self, Receiver, Sender};
use std::thread;
use std::time::{Duration, Instant};

const LINGER_TIME: Duration = Duration::from_secs(2);

/// Queues lines for one client, and writes them on a thread of its own. After the outbox is
/// dropped, that thread writes the remaining lines, and the connection closes when it ends.
pub struct Outbox {
    stream: Arc<TcpStream>,
    /// The channel is unbounded, because a bounded one counts lines instead of bytes.
    lines: Sender<Vec<u8>>,
    queued_bytes: Arc<AtomicUsize>,
    max_bytes: usize,
}

impl Outbox {
    pub fn new(stream: Arc<TcpStream>, max_bytes: usize) -> Self {
        let (lines, receiver) = mpsc::channel();
        let queued_bytes = Arc::new(AtomicUsize::new(0));
        let outbox = Self {
            stream: Arc::clone(&stream),
            lines,
            queued_bytes: Arc::clone(&queued_bytes),
            max_bytes,
        };
        thread::spawn(move || write_lines(&stream, receiver, &queued_bytes));
        outbox
    }

    /// Queues a line, or disconnects the client if it's too far behind. This never blocks.
    pub fn send(&self, line: &[u8]) {
        let queued = self.queued_bytes.fetch_add(line.len(), Ordering::Relaxed);
        if queued + line.len() > self.max_bytes {
            // This wakes the threads that are blocked on the socket. macOS rejects
            // `Shutdown::Both` if the client has already shut down its side.
            self.stream.shutdown(Shutdown::Write).ok();
            self.stream.shutdown(Shutdown::Read).ok();
        } else {
            // This only fails if the writer has stopped because the connection is broken.
            self.lines.send(line.to_vec()).ok();
        }
    }
}

fn write_lines(mut stream: &TcpStream, lines: Receiver<Vec<u8>>, queued_bytes: &AtomicUsize) {
    for line in lines {
        if stream.write_all(&line).is_err() {
            // The reading thread finds out too, and cleans up.
            return;
        }
        queued_bytes.fetch_sub(line.len(), Ordering::Relaxed);
    }
    linger(stream).ok();
}

/// Ends the stream, and discards input until the client closes or time runs out. Closing a socket
/// with unread input resets the connection, which destroys the lines that are still on their way.
fn linger(mut stream: &TcpStream) -> io::Result<()> {
    let deadline = Instant::now() + LINGER_TIME;
    stream.shutdown(Shutdown::Write)?;
    while let Some(remaining) = deadline.checked_duration_since(Instant::now()) {
        stream.set_read_timeout(Some(remaining))?;
        if stream.read(&mut [0; 8192])? == 0 {
            break;
        }
    }
    Ok(())
}
