//! Keeps services running between the tests of one test binary.

use std::cell::Cell;
use std::sync::Arc;
use std::thread;
use std::time::Duration;

use subprocess::{Leases, Log, Pool, Probe, Process, replay};

use crate::config::Config;
use crate::reproduce::EarlierTest;
use crate::{Database, Signal, TempDir, http, readiness};

/// A process and what it uses. The process comes first, so that it's killed first.
#[derive(Clone)]
pub(crate) struct Started {
    pub(crate) process: Arc<Process>,
    pub(crate) log: Log,
    pub(crate) temp_dir: Arc<TempDir>,
    pub(crate) database: Option<Database>,
    /// The tests that have used the process.
    pub(crate) earlier: Vec<EarlierTest>,
}

/// The services that no test is using.
static IDLE: Pool<(Config, Started)> = Pool::new(|(_, started)| {
    started.process.signal(Signal::Kill);
    started.process.wait(Duration::ZERO);
});

static LEASES: Leases<Config> = Leases::new();

/// The right to a shared service of one configuration.
pub(crate) struct Lease {
    config: Config,
    /// What makes this test's names unique.
    pub(crate) suffix: String,
    _turn: subprocess::Lease<Config>,
}

impl Lease {
    /// Waits for this test's turn.
    pub(crate) fn acquire(config: &Config) -> Self {
        thread_local! {
            static COUNT: Cell<usize> = const { Cell::new(0) };
        }
        let test =
            replay::test_name().expect("only the test's own thread can ask for a shared service");
        COUNT.set(COUNT.get() + 1);
        Self {
            config: config.clone(),
            suffix: suffix(&format!("{} {test}", COUNT.get())),
            _turn: LEASES.acquire(config.clone()),
        }
    }

    pub(crate) fn is_held_by_this_thread() -> bool {
        LEASES.is_held_by_this_thread()
    }

    /// Returns a service that an earlier holder left, if it still responds.
    pub(crate) fn take_service(&self) -> Option<Started> {
        let started = take(|config, it| *config == self.config && !it.earlier.is_empty())?;
        let _wait = started
            .process
            .begin_wait("a response to GET /health", http::TIMEOUT);
        let Probe::Ready = readiness::probe(&started.process) else {
            return None;
        };
        started.log.clear();
        started
            .process
            .wait(Duration::ZERO)
            .is_none()
            .then_some(started)
    }

    /// Leaves a service for the next holder.
    pub(crate) fn leave_service(&self, started: Started) {
        put(self.config.clone(), started);
    }
}

/// Keeps a service running until a test takes it or the test binary exits.
pub(crate) fn put(config: Config, started: Started) {
    if let Some(database) = &started.database {
        database.slot().set_holder(None);
    }
    IDLE.put((config, started));
}

/// Returns a service with the default configuration that no test has used.
pub(crate) fn take_unused() -> Option<Started> {
    take(|config, it| *config == Config::default() && it.earlier.is_empty())
}

/// Kills the services that no test is using, which frees their databases.
pub(crate) fn stop_idle() {
    IDLE.clear();
}

fn take(matches: impl Fn(&Config, &Started) -> bool) -> Option<Started> {
    let (_, started) = IDLE.take(|(config, it)| matches(config, it))?;
    if let Some(database) = &started.database {
        database.slot().set_holder(Some(thread::current().id()));
    }
    Some(started)
}

/// Hashes `text` to a digit and four letters. It uses FNV-1a, because the standard library's hash
/// may change between releases.
fn suffix(text: &str) -> String {
    // Without vowels, the letters can't spell a word.
    const LETTERS: &[u8; 20] = b"bcdfghjklmnpqrstvwxz";
    let step = |hash: u32, byte| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193);
    let hash = text.bytes().fold(0x811c_9dc5, step) as usize;
    let letter = |place| char::from(LETTERS[hash / 10 / LETTERS.len().pow(place) % LETTERS.len()]);
    format!("{}{}", hash % 10, (0..4).map(letter).collect::<String>())
}
