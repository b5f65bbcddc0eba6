//! Makes several clients use the same keys at the same time.

use std::sync::Barrier;
use std::{panic, thread};

use tcp_tests::{Client, Server};

use crate::{Command, Redis, Reply, command};

const NAMES: [&str; 4] = ["ann", "bob", "cyd", "dee"];

/// Connects four clients, which all send their pipeline at once. `commands` gets a client's number, from
/// 0 to 3. Returns each client's replies.
#[track_caller]
pub fn race(server: &Server, commands: impl Fn(usize) -> Vec<Command>) -> Vec<Vec<Reply>> {
    let clients = NAMES.iter().enumerate();
    run(clients
        .map(|(number, name)| (server.connect(name), commands(number)))
        .collect())
}

/// Sends `MSET` and `DEL` for many keys to `primary`, and checks that readers of `replica` always see all
/// of the keys change together. The two can be the same server.
#[track_caller]
pub fn check_atomicity(primary: &Server, replica: &Server) {
    let keys: Vec<_> = (0..150).map(|number| format!("k{number}")).collect();
    let mset = |value: &str| command("MSET").args(keys.iter().flat_map(|key| [key, value]));
    let [del, mget, exists] = ["DEL", "MGET", "EXISTS"].map(|name| command(name).args(&keys));
    let repeat = |commands: &[Command]| commands.iter().cycle().take(120).cloned().collect();
    let replies = run(vec![
        (
            primary.connect("ann"),
            repeat(&[mset("1"), mset("2"), del.clone()]),
        ),
        (primary.connect("bob"), repeat(&[mset("3"), del])),
        (
            replica.connect("cyd"),
            repeat(&[mget.clone(), exists.clone()]),
        ),
        (replica.connect("dee"), repeat(&[exists, mget])),
    ]);
    for reply in replies.iter().flatten() {
        let partial = match reply {
            Reply::Array(values) => {
                (values.iter().position(|value| *value != values[0])).map(|at| {
                    format!(
                        "one MGET had {} for k0 and {} for k{at}",
                        values[0], values[at]
                    )
                })
            }
            Reply::Integer(count) if [0, keys.len() as i64].contains(count) => None,
            _ => (*reply != crate::ok()).then(|| format!("one reply was {reply}")),
        };
        if let Some(partial) = partial {
            println!(
                "Every command has the same {} keys, but {partial}",
                keys.len()
            );
            replica.fail("a client saw only part of an MSET or a DEL");
        }
    }
}

fn run(clients: Vec<(Client, Vec<Command>)>) -> Vec<Vec<Reply>> {
    let barrier = &Barrier::new(clients.len());
    thread::scope(|scope| {
        let spawn = |(mut client, commands): (Client, Vec<Command>)| {
            scope.spawn(move || {
                barrier.wait();
                client.pipeline(&commands)
            })
        };
        let threads: Vec<_> = clients.into_iter().map(spawn).collect();
        let results = threads.into_iter().map(|thread| thread.join());
        results
            .map(|it| it.unwrap_or_else(|payload| panic::resume_unwind(payload)))
            .collect()
    })
}
