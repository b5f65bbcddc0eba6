//! Sends thousands of requests on concurrent connections, which exposes any state that they share.

use tcp_tests::Server;
use tcp_tests::load::{batches, crowd, rounds, send_together};

use crate::Http;
use crate::model::Exchange;

/// More connections at once could overflow a short accept queue.
const CLIENTS: usize = 5;

const ABOUT: &str = "while other clients were sending requests";

/// Checks up to `count` exchanges, each on its own connection. `exchange` gets a different number each time.
#[track_caller]
pub fn check_concurrent_connections(
    server: &Server,
    count: usize,
    mut exchange: impl FnMut(usize) -> Exchange,
) {
    for round in rounds(count / CLIENTS) {
        let numbers = round * CLIENTS..(round + 1) * CLIENTS;
        let (requests, expects): (Vec<_>, Vec<_>) = numbers.map(&mut exchange).unzip();
        // Every request has begun before the first one is complete.
        let halves = requests
            .iter()
            .map(|it| it.split_at(it.len() - 1 - round % it.len()));
        let (beginnings, endings): (Vec<_>, Vec<_>) = halves.unzip();
        let mut clients = crowd(server, CLIENTS);
        send_together(&mut clients, &beginnings);
        send_together(&mut clients, &endings);
        for (client, expect) in clients.iter_mut().zip(expects) {
            client.expect_response(&expect.about(ABOUT));
        }
    }
}

/// Like [`check_concurrent_connections`], with pipelines on persistent connections.
#[track_caller]
pub fn check_concurrent_pipelines(
    server: &Server,
    count: usize,
    mut exchange: impl FnMut(usize) -> Exchange,
) {
    let mut clients = crowd(server, CLIENTS);
    for batch in batches(count / CLIENTS, 200) {
        let pipeline = |client| {
            let exchanges = batch.clone().map(|it| exchange(it * CLIENTS + client));
            let (requests, expects): (Vec<_>, Vec<_>) = exchanges.unzip();
            (requests.concat(), expects)
        };
        let (streams, expects): (Vec<_>, Vec<_>) = (0..CLIENTS).map(pipeline).unzip();
        send_together(&mut clients, &streams);
        for (client, expects) in clients.iter_mut().zip(expects) {
            for expect in expects {
                client.expect_response(&expect.not_last().about(ABOUT));
            }
        }
    }
}
