//! A primary and a replica, and the faults between them.

use std::sync::mpsc;
use std::time::{Duration, Instant};

use fault_injection::hold::Hold;
use fault_injection::tcp::Proxy;
use tcp_tests::load::{crowd, rounds, send_together};
use tcp_tests::{Client, Launch, Server, patience, wait_for};

use crate::client::{encode, receive_many};
use crate::contention::Contents;
use crate::{Redis, Reply, command, ok};

/// A primary and a replica, with a proxy between them and a client for each.
pub struct Pair {
    /// A client of the primary.
    pub writer: Client,
    /// A client of the replica.
    pub reader: Client,
    /// The server that accepts writes.
    pub primary: Server,
    /// The server whose `REPLICAOF` is the proxy.
    pub replica: Server,
    proxy: Proxy,
}

/// Returns a replica that reaches `primary` through `proxy`.
pub fn replica_of(primary: &Launch, proxy: &Proxy) -> Launch {
    Launch::named("the replica").env_shown_as("REPLICAOF", proxy.address(), primary.address())
}

impl Pair {
    /// Starts both servers.
    #[track_caller]
    pub fn start() -> Self {
        Self::with(|primary| primary, |replica| replica)
    }

    /// Like [`Pair::start`], with functions that add settings to each server.
    #[track_caller]
    pub fn with(primary: fn(Launch) -> Launch, replica: fn(Launch) -> Launch) -> Self {
        let primary = primary(Launch::named("the primary"));
        let proxy = Proxy::start(primary.address());
        let launch = Launch::named("the replica");
        // A replay script runs its own proxy, on the port after the two servers.
        let replica = replica(launch.env_shown_as("REPLICAOF", proxy.address(), "127.0.0.1:8082"));
        let (primary, replica) = (primary.start(), replica.start());
        let (writer, reader) = (primary.connect("the writer"), replica.connect("the reader"));
        let pair = Self {
            writer,
            reader,
            primary,
            replica,
            proxy,
        };
        pair.note(
            "A proxy connects the replica to the primary.",
            "proxy = Proxy(PORT + 2, PORT)",
        );
        pair
    }

    fn note(&self, sentence: &str, statement: &str) {
        self.primary
            .note_with_replay(sentence, include_str!("replay_proxy.py"), statement);
    }

    /// Waits until the replica has received everything so far. This leaves the key "n" behind.
    #[track_caller]
    pub fn catch_up(&mut self) {
        let number = self.writer.integer("INCR n");
        self.reader.check_eventually("GET n", number.to_string());
    }

    /// Waits until the replica has caught up, and checks that it has the primary's values for `keys`.
    #[track_caller]
    pub fn check_same(&mut self, keys: &[String]) {
        self.catch_up();
        let message =
            "the replica has received the latest write, but its data differs from the primary's";
        Contents::read(&mut self.writer, keys).check(&mut self.reader, message);
    }

    /// Makes the replica resync while several clients are writing and another is reading from it. Then
    /// checks that it goes back to receiving only the changes.
    #[track_caller]
    pub fn check_resyncs_under_contention(&mut self) {
        const WRITES: usize = 400;
        const READS: usize = 200;
        const WRITE_TIME: Duration = Duration::from_millis(40);
        let mut writers = crowd(&self.primary, 4);
        let keys = Vec::from_iter((0..writers.len() * WRITES).map(|it| format!("busy{it}")));
        let writes = Vec::from_iter(keys.iter().map(|key| command("INCR").arg(key)));
        let streams = Vec::from_iter(writes.chunks(WRITES).map(encode));
        // A fast primary would finish these writes before it takes its snapshot, so it gets more of them.
        let mut fastest = WRITE_TIME;
        for (writer, stream) in writers.iter_mut().zip(&streams) {
            let start = Instant::now();
            writer.send(stream);
            receive_many(writer, WRITES);
            fastest = fastest.min(start.elapsed());
        }
        let repeats = (WRITE_TIME.div_duration_f32(fastest) as usize / writers.len()).clamp(1, 10);
        let streams = Vec::from_iter(streams.iter().map(|it| it.repeat(repeats)));
        self.catch_up();
        let size = self.writer.call("DBSIZE");
        for _ in rounds(2) {
            self.stall_new_connection();
            let latest = Reply::from(self.writer.integer("INCR n").to_string());
            send_together(&mut writers[..2], &streams[..2]);
            self.resume();
            send_together(&mut writers[2..], &streams[2..]);
            // If this times out, the comparison below reports it.
            wait_for("the replica to catch up", || {
                self.reader.send(command("DBSIZE").encode().repeat(READS));
                let sizes = receive_many(&mut self.reader, READS);
                if let Some(seen) = sizes.iter().find(|it| **it != size) {
                    let details = [
                        ("Expected:", size.to_string()),
                        ("Received:", seen.to_string()),
                    ];
                    let message =
                        "during a resync, DBSIZE showed a state that the primary never had";
                    self.reader.fail_with(message, &details);
                }
                (self.reader.call("GET n") == latest).then_some(())
            });
            for writer in &mut writers {
                receive_many(writer, repeats * WRITES);
            }
            self.check_same(&keys);
        }
        self.check_changes_are_streamed();
    }

    /// Checks that a connected replica gets the changes, instead of one snapshot after another.
    #[track_caller]
    fn check_changes_are_streamed(&mut self) {
        const VALUE_BYTES: usize = 200_000;
        const WRITES: usize = 5;
        let value = seeded::Rng::new(1).bytes(VALUE_BYTES);
        self.writer.check(command("SET unchanged").arg(value), ok());
        self.catch_up();
        let (sender, lengths) = mpsc::channel();
        let _meter = self.proxy.hold_response(move |chunk| {
            sender.send(chunk.chars().count()).ok();
            false
        });
        for _ in 0..WRITES {
            self.catch_up();
        }
        let sent: usize = lengths.try_iter().sum();
        // This leaves room for a resync.
        if sent > (WRITES - 1) * VALUE_BYTES {
            self.reader.fail_with(
                "after its snapshot, a replica should only get the changes, but the primary kept sending all of its data",
                &[("Sent:", format!("about {} KB for {WRITES} INCR commands", sent / 1000))],
            );
        }
        self.writer.check("DEL unchanged", 1);
    }

    /// Closes the replica's connection, and stalls the next one before the primary hears from it.
    #[track_caller]
    fn stall_new_connection(&self) {
        let accepted = self.proxy.accepted();
        self.stall();
        self.note(
            "The proxy closed the replica's connection.",
            "proxy.refuse()",
        );
        self.proxy.cut();
        let has_connected = || (self.proxy.accepted() > accepted).then_some(());
        if wait_for("the replica to reconnect", has_connected).is_none() {
            self.replica
                .fail("the replica didn't reconnect to the primary");
        }
    }

    /// Closes the replica's connection, and refuses new ones until [`Pair::resume`].
    pub fn disconnect(&self) {
        self.note(
            "The proxy closed the replica's connection, and refuses new ones.",
            "proxy.refuse()",
        );
        self.proxy.refuse();
    }

    /// Stops forwarding data until [`Pair::resume`].
    pub fn stall(&self) {
        self.note(
            "The proxy stopped forwarding data.",
            "proxy.flowing.clear()",
        );
        self.proxy.stall();
    }

    /// Makes the proxy work again.
    pub fn resume(&self) {
        self.note("The proxy works again.", "proxy.resume()");
        self.proxy.resume();
    }

    /// Makes the proxy pause once the primary has sent about `bytes` more.
    pub fn hold_after(&self, mut bytes: usize) -> Hold {
        self.note(
            &format!("The proxy will pause after about {bytes} bytes."),
            &format!("proxy.budget = {bytes}"),
        );
        self.proxy.hold_response(move |chunk| {
            bytes = bytes.saturating_sub(chunk.len());
            bytes == 0
        })
    }

    /// Waits until the proxy has paused at `hold`.
    #[track_caller]
    pub fn wait_for(&self, hold: &Hold) {
        if !hold.wait(patience()) {
            self.replica
                .fail("the primary didn't send its data to the replica");
        }
        self.note(
            "The proxy paused in the middle of the primary's data.",
            "proxy.wait_for_hold()",
        );
    }
}
