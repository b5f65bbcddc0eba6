//! Both ends of replication.
//!
//! A replica sends SYNC. The primary responds with a record for each key, then an empty record, and
//! then the record of each later write. When it has nothing to send, it sends an empty record as a
//! heartbeat, so that both ends notice a dead connection.

use std::convert::Infallible;
use std::io::{self, BufReader, BufWriter, Write};
use std::net::{Shutdown, SocketAddr, TcpStream};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::mpsc::{self, RecvTimeoutError, Sender};
use std::time::Duration;
use std::{iter, thread};

use crate::records;
use crate::resp::Bytes;
use crate::server::Server;
use crate::store::Store;

const MAX_PENDING_BYTES: usize = 64 << 20;
const HEARTBEAT_INTERVAL: Duration = Duration::from_secs(1);
const PRIMARY_TIMEOUT: Duration = Duration::from_secs(60);
const RETRY_DELAY: Duration = Duration::from_millis(100);

/// The records that are waiting to be sent to one replica.
pub struct Feed {
    records: Sender<Bytes>,
    pending_bytes: Arc<AtomicUsize>,
    stream: TcpStream,
}

impl Feed {
    /// Queues a record without waiting. Returns false if the replica is gone or too far behind.
    pub fn send(&self, record: &Bytes) -> bool {
        let pending = self
            .pending_bytes
            .fetch_add(record.len(), Ordering::Relaxed);
        if pending > MAX_PENDING_BYTES {
            // This wakes the blocked writer. The replica will reconnect and start over.
            let _ = self.stream.shutdown(Shutdown::Both);
            return false;
        }
        self.records.send(record.clone()).is_ok()
    }
}

/// The primary's end. It returns when the connection breaks.
pub fn serve_replica(server: &Server, output: &mut BufWriter<&TcpStream>) -> io::Result<()> {
    let (sender, receiver) = mpsc::channel();
    let pending_bytes = Arc::new(AtomicUsize::new(0));
    let feed = Feed {
        records: sender,
        pending_bytes: Arc::clone(&pending_bytes),
        stream: output.get_ref().try_clone()?,
    };
    // With both steps under one lock, each write is in either the snapshot or the feed.
    let snapshot = {
        let mut state = server.lock();
        state.feeds.push(feed);
        state.store.snapshot()
    };

    let send_all = || {
        for change in snapshot {
            output.write_all(&records::encode(&[change]))?;
        }
        output.write_all(&records::encode(&[]))?;
        loop {
            output.flush()?;
            match receiver.recv_timeout(HEARTBEAT_INTERVAL) {
                Ok(first) => {
                    for record in iter::once(first).chain(receiver.try_iter()) {
                        pending_bytes.fetch_sub(record.len(), Ordering::Relaxed);
                        output.write_all(&record)?;
                    }
                }
                Err(RecvTimeoutError::Timeout) => output.write_all(&records::encode(&[]))?,
                Err(RecvTimeoutError::Disconnected) => return Ok(()),
            }
        }
    };
    let result = send_all();
    let is_other = |feed: &Feed| !Arc::ptr_eq(&feed.pending_bytes, &pending_bytes);
    server.lock().feeds.retain(is_other);
    result
}

/// The replica's end, which reconnects forever.
pub fn follow(server: &Server, primary: SocketAddr) {
    let mut last_error = None;
    loop {
        let Err(error) = replicate(server, primary);
        if last_error.replace(error.kind()) != Some(error.kind()) {
            eprintln!("no connection to the primary: {error}");
        }
        thread::sleep(RETRY_DELAY);
    }
}

fn replicate(server: &Server, primary: SocketAddr) -> io::Result<Infallible> {
    let mut stream = TcpStream::connect_timeout(&primary, Duration::from_secs(1))?;
    stream.set_read_timeout(Some(PRIMARY_TIMEOUT))?;
    stream.write_all(b"SYNC\r\n")?;
    let mut input = BufReader::new(stream);

    // Clients keep seeing the old data until the snapshot is complete.
    let mut snapshot = Store::new(None);
    loop {
        let changes = records::read(&mut input)?;
        if changes.is_empty() {
            break;
        }
        snapshot.apply(changes);
    }
    println!("loaded {} keys from the primary", snapshot.len());
    server.lock().store = snapshot;

    loop {
        let changes = records::read(&mut input)?;
        server.lock().store.apply(changes);
    }
}
