//! Races different commands on the same keys, and accepts what any order of whole commands would reply.

use std::collections::HashSet;

use tcp_tests::Server;
use tcp_tests::load::{batches_for, crowd, race_note, send_together};

use crate::client::{encode, receive_many};
use crate::model::Model;
use crate::{Command, Redis, Reply, command};

const COMMANDS_PER_CLIENT: usize = 3000;
const MAX_STATES: usize = 10_000;

/// Has one client repeat each script, all at the same time, and checks that every command is atomic.
///
/// A script is a list of commands such as `"SET k 1, GET k"`. Together, the scripts must only be able to
/// produce a few values, and their TTLs must outlast the test. The server starts and ends without keys.
#[track_caller]
pub fn check_interleavings(server: &Server, texts: &[&str]) {
    let scripts = parse(texts);
    let possible = possible_replies(&scripts);
    let mut clients = crowd(server, scripts.len());
    for batch in batches_for(server, COMMANDS_PER_CLIENT, 2 * COMMANDS_PER_CLIENT) {
        let repeats = |script: &[Command]| batch.len().div_ceil(script.len());
        let streams = Vec::from_iter(scripts.iter().map(|it| encode(it).repeat(repeats(it))));
        send_together(&mut clients, &streams);
        for (index, script) in scripts.iter().enumerate() {
            let replies = receive_many(&mut clients[index], script.len() * repeats(script));
            for (reply, step) in replies.iter().zip((0..script.len()).cycle()) {
                let (command, possible) = (&script[step], &possible[index][step]);
                if possible.iter().any(|it| is_same(command, reply, it)) {
                    continue;
                }
                let loops = clients.iter().zip(texts);
                let loops = loops.map(|(client, text)| format!("{}: {text}\n", client.name()));
                let expected = Vec::from_iter(possible.iter().map(Reply::to_string));
                let name = clients[index].name();
                let details = [
                    ("Loops:", loops.collect()),
                    (
                        "Command:",
                        format!("{command} (step {} of {name}'s loop)", step + 1),
                    ),
                    ("Expected:", expected.join(" or ")),
                    ("Received:", reply.to_string()),
                    race_note(),
                ];
                let message = "a client got a reply that is impossible if every command is atomic";
                clients[index].fail_with(message, &details);
            }
        }
    }
    clients[0].integer(command("DEL").args(scripts.iter().flatten().flat_map(Command::keys)));
}

fn parse(texts: &[&str]) -> Vec<Vec<Command>> {
    texts
        .iter()
        .map(|it| it.split(", ").map(command).collect())
        .collect()
}

/// Time doesn't pass in the model, so all positive TTLs count as the same.
fn is_same(command: &Command, reply: &Reply, expected: &Reply) -> bool {
    let is_positive = |it: &Reply| matches!(it, Reply::Integer(1..));
    reply.matches(expected)
        || is_positive(reply) && is_positive(expected) && command.name() == "PTTL"
}

/// Runs every interleaving on the model, and returns the replies that each step of each script can get.
fn possible_replies(scripts: &[Vec<Command>]) -> Vec<Vec<Vec<Reply>>> {
    let mut replies = Vec::from_iter(scripts.iter().map(|it| vec![Vec::new(); it.len()]));
    let mut pending = vec![(Model::default(), vec![0; scripts.len()])];
    let mut seen = HashSet::new();
    while let Some(state) = pending.pop() {
        if !seen.insert(state.clone()) {
            continue;
        }
        assert!(
            seen.len() <= MAX_STATES,
            "the test's scripts can produce too many values"
        );
        for (client, script) in scripts.iter().enumerate() {
            let (mut model, mut steps) = state.clone();
            let step = steps[client];
            let reply = model.apply(&script[step]);
            if !replies[client][step].contains(&reply) {
                replies[client][step].push(reply);
            }
            steps[client] = (step + 1) % script.len();
            pending.push((model, steps));
        }
    }
    replies
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_reply_is_possible_if_some_order_of_whole_commands_has_it() {
        let replies = possible_replies(&parse(&["SET k 1, GET k, DEL k, GET k", "SET k 2 XX"]));
        let [_, after_set, _, after_del] = &replies[0][..] else {
            panic!()
        };
        assert_eq!(after_set.len(), 2);
        assert!(after_set.contains(&"1".into()) && after_set.contains(&"2".into()));
        assert_eq!(after_del, &[Reply::Null]);
    }
}
