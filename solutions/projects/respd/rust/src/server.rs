//! The state that all connections share.

use std::io;
use std::net::SocketAddr;
use std::sync::{Mutex, MutexGuard};
use std::thread;
use std::time::Duration;

use crate::aof::AppendOnlyFile;
use crate::cluster::Slots;
use crate::commands::{self, Context, Outcome};
use crate::config::Config;
use crate::records;
use crate::replication::Feed;
use crate::resp::Bytes;
use crate::store::Store;

pub struct Server {
    state: Mutex<State>,
    pub read_only: bool,
    address: SocketAddr,
    slots: Option<Slots>,
}

pub struct State {
    pub store: Store,
    aof: Option<AppendOnlyFile>,
    pub feeds: Vec<Feed>,
}

impl Server {
    pub fn new(config: &Config) -> io::Result<Self> {
        let mut state = State {
            store: Store::new(config.max_memory),
            aof: None,
            feeds: Vec::new(),
        };
        if let Some(dir) = &config.aof_dir {
            state.aof = Some(AppendOnlyFile::open(dir, &mut state.store)?);
            // The limit may be lower than it was, and expired keys don't count.
            state.store.expire();
            state.store.evict();
            state.commit();
        }
        Ok(Self {
            state: Mutex::new(state),
            read_only: config.primary.is_some(),
            address: config.address,
            slots: config.slots.clone(),
        })
    }

    /// Don't hold the guard while waiting for a socket, because that would block every client.
    pub fn lock(&self) -> MutexGuard<'_, State> {
        self.state.lock().expect("a command panicked")
    }

    /// Runs a command atomically.
    pub fn execute(&self, version: &mut i64, name: &[u8], args: &[Bytes]) -> Outcome {
        let command = commands::find(name, args)?;
        if let Some(slots) = &self.slots {
            slots.check(command.keys(args), self.address)?;
        }
        if command.writes && self.read_only {
            return Err("READONLY this server is a replica".into());
        }
        let mut state = self.lock();
        state.store.expire();
        let mut context = Context {
            version,
            store: &mut state.store,
            cluster_mode: self.slots.is_some(),
        };
        let outcome = (command.run)(&mut context, args);
        state.commit();
        outcome
    }

    /// Frees expired keys even if no commands arrive.
    pub fn expire_periodically(&self) {
        loop {
            thread::sleep(Duration::from_millis(100));
            self.lock().store.expire();
        }
    }
}

impl State {
    /// Records a command's changes. The lock is still held, so the records are in the order of the
    /// commands, and no client can see a change that isn't recorded.
    fn commit(&mut self) {
        let changes = self.store.take_changes();
        if changes.is_empty() || (self.aof.is_none() && self.feeds.is_empty()) {
            return;
        }
        let record = records::encode(&changes);
        if let Some(aof) = &mut self.aof {
            aof.append(&record);
        }
        self.feeds.retain(|feed| feed.send(&record));
    }
}
