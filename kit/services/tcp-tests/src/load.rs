//! Paces the workloads that look for race conditions.
//!
//! A race takes thousands of operations to show, but a correct server may need milliseconds for each. So a
//! workload runs in rounds that are checked separately, and a slow server gets smaller and fewer rounds.

use std::iter;
use std::ops::Range;
use std::time::{Duration, Instant};

use crate::{Client, Server};

/// No round starts after this time.
const TIME_LIMIT: Duration = Duration::from_secs(4);

/// Batches stop growing once they take this long.
const SLOW_BATCH: Duration = Duration::from_millis(400);

/// The CPU time after which [`batches_for`] adds no more work.
const BUSY_TIME: Duration = Duration::from_millis(120);

const FIRST_BATCH: usize = 8;

const NAMES: [&str; 8] = ["ann", "bob", "cyd", "dee", "eve", "fay", "gus", "hal"];

/// Splits `0..total` into batches, which grow up to `largest` while the caller gets through them quickly.
/// After a few seconds, it leaves out the rest.
///
/// ```
/// let first = tcp_tests::load::batches(1000, 100).next();
/// assert_eq!(first, Some(0..8));
/// ```
pub fn batches(total: usize, largest: usize) -> impl Iterator<Item = Range<usize>> {
    let start = Instant::now();
    let (mut batch, mut batch_start) = (0..0, start);
    iter::from_fn(move || {
        let size = match batch.len() {
            0 => FIRST_BATCH,
            _ if start.elapsed() >= TIME_LIMIT => return None,
            size if batch_start.elapsed() < SLOW_BATCH => 2 * size,
            size => size,
        };
        batch = batch.end..total.min(batch.end + size.min(largest));
        batch_start = Instant::now();
        (!batch.is_empty()).then(|| batch.clone())
    })
}

/// Like [`batches`], but a fast server gets up to ten times the `total`, because its race windows are shorter.
pub fn batches_for(
    server: &Server,
    total: usize,
    largest: usize,
) -> impl Iterator<Item = Range<usize>> {
    let cpu_time = || server.process().cpu_time();
    let goal = cpu_time().map(|it| it + BUSY_TIME);
    batches(10 * total, largest).take_while(move |batch| batch.start < total || cpu_time() < goal)
}

/// Like [`batches`], but continues until the server has used `cpu_time`. If the system doesn't report CPU
/// time, wall-clock time counts instead.
pub fn batches_until_busy(
    server: &Server,
    cpu_time: Duration,
    largest: usize,
) -> impl Iterator<Item = Range<usize>> {
    let start = Instant::now();
    let clock = move || {
        server
            .process()
            .cpu_time()
            .unwrap_or_else(|| start.elapsed())
    };
    let goal = clock() + cpu_time;
    batches(usize::MAX, largest).take_while(move |_| clock() < goal)
}

/// Like [`batches`], for one number at a time.
pub fn rounds(count: usize) -> impl Iterator<Item = usize> {
    batches(count, 1).flatten()
}

/// Connects up to eight clients with different names.
#[track_caller]
pub fn crowd(server: &Server, count: usize) -> Vec<Client> {
    NAMES[..count].iter().map(|it| server.connect(it)).collect()
}

/// Sends each client's bytes before anyone waits for a response, so that the server handles them at once.
#[track_caller]
pub fn send_together(clients: &mut [Client], streams: &[impl AsRef<[u8]>]) {
    for (client, stream) in clients.iter_mut().zip(streams) {
        client.send(stream);
    }
}

/// Returns the row of a report that explains why its replay may succeed.
pub fn race_note() -> (&'static str, String) {
    let text = "This is probably a race condition, so a replay may not show it.";
    ("Note:", text.into())
}

/// Checks that concurrent clients never get each other's bytes. `exchange` returns the request that makes
/// the server echo a text, and the response.
#[track_caller]
pub fn check_concurrent_echoes(server: &Server, exchange: fn(&str) -> (String, String)) {
    let mut clients = crowd(server, 6);
    for batch in batches(2000, 500) {
        let streams = |client: &Client| -> (String, String) {
            let text = |number| format!("{}{number}", client.name()).repeat(1 + number % 9);
            batch.clone().map(|it| exchange(&text(it))).collect()
        };
        let (requests, responses): (Vec<_>, Vec<_>) = clients.iter().map(streams).unzip();
        send_together(&mut clients, &requests);
        for (client, expected) in clients.iter_mut().zip(responses) {
            client.expect_as("its own echoes while other clients were sending", expected);
        }
    }
}
