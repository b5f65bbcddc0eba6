//! Runs random commands on a server and on the model, and compares them.

use std::collections::BTreeSet;
use std::time::Instant;

use seeded::Rng;
use tcp_tests::Client;

use crate::client::{encode, mismatch, receive};
use crate::command::abbreviate;
use crate::model::Model;
use crate::random::{self, BRIEF_TTL, KEYS};
use crate::{Command, Expiry, Redis, Reply, command, error};

/// How many earlier commands a failure shows.
const SHOWN_HISTORY: usize = 3;

/// Random commands, and the data that a server must have after them. It uses a few keys of its own, and
/// expects the server to have no others.
pub struct Workload {
    model: Model,
    has_ttls: bool,
    limit: Option<usize>,
    history: Vec<Command>,
    start: Instant,
}

impl Workload {
    /// Returns a workload with the commands of `respd_strings`.
    pub fn strings() -> Self {
        Self {
            model: Model::default(),
            has_ttls: false,
            limit: None,
            history: Vec::new(),
            start: Instant::now(),
        }
    }

    /// Returns a workload that also sets TTLs, and lets keys expire.
    pub fn with_ttls() -> Self {
        Self {
            has_ttls: true,
            ..Self::strings()
        }
    }

    /// Returns a workload for a server whose `MAXMEMORY` is `bytes`. It accepts any choice of keys to evict.
    pub fn with_limit(bytes: usize) -> Self {
        Self {
            limit: Some(bytes),
            ..Self::with_ttls()
        }
    }

    /// Deletes the workload's keys, so that another case can use the same server. Then runs `count`
    /// commands, as [`Workload::run`] does, and checks the data.
    #[track_caller]
    pub fn run_from_empty(mut self, client: &mut Client, rng: &mut Rng, count: usize) {
        client.integer(command("DEL").args(KEYS));
        self.run(client, rng, count);
        self.check(client);
    }

    /// Sends about `count` commands in pipelines of random sizes, and checks each reply.
    #[track_caller]
    pub fn run(&mut self, client: &mut Client, rng: &mut Rng, count: usize) {
        let end = self.history.len() + count;
        while self.history.len() < end {
            match self.limit {
                Some(limit) => self.run_with_limit(client, self.generate(rng), limit),
                None => self.run_pipeline(client, rng),
            }
        }
    }

    /// Checks the value and the TTL of every key.
    #[track_caller]
    pub fn check(&self, client: &mut Client) {
        let queries = queries(self.has_ttls);
        for (query, reply) in queries.iter().zip(client.pipeline(&queries)) {
            self.compare(client, query, &self.model.clone().apply(query), &reply);
        }
    }

    /// Like [`Workload::check`], but first gives a replica time to catch up.
    #[track_caller]
    pub fn check_eventually(&self, client: &mut Client) {
        let queries = queries(self.has_ttls);
        let caught_up = client.poll(|client| {
            let mut exchanges = queries.iter().zip(client.pipeline(&queries));
            let is_right =
                |(query, reply)| self.accepts(query, &self.model.clone().apply(query), &reply);
            exchanges.all(is_right).then_some(())
        });
        if caught_up.is_none() {
            self.check(client);
        }
    }

    fn generate(&self, rng: &mut Rng) -> Command {
        if self.has_ttls && rng.chance(0.4) {
            random::ttl_command(rng)
        } else {
            random::string_command(rng)
        }
    }

    #[track_caller]
    fn run_pipeline(&mut self, client: &mut Client, rng: &mut Rng) {
        let length = rng.range(1..=20);
        let mut commands = rng.vec(length, |rng| self.generate(rng));
        let lets_a_key_expire = self.has_ttls && rng.chance(0.3);
        if lets_a_key_expire {
            commands.push(random::expiring_command(rng));
        } else if !self.has_ttls {
            commands.push(command("DBSIZE"));
        }
        if rng.chance(0.1) {
            client.send_split(encode(&commands), rng);
        } else {
            client.send(encode(&commands));
        }
        for command in commands {
            let (expected, reply) = (self.model.apply(&command), receive(client, &command.name()));
            self.compare(client, &command, &expected, &reply);
            self.history.push(command);
        }
        if lets_a_key_expire {
            Expiry::since(Instant::now(), BRIEF_TTL as u64).wait();
            self.model
                .entries
                .retain(|_, entry| entry.ttl != Some(BRIEF_TTL));
        }
    }

    /// Runs one command, finds out which keys it evicted, and checks that choice.
    #[track_caller]
    fn run_with_limit(&mut self, client: &mut Client, next: Command, limit: usize) {
        let before = self.model.clone();
        let mut expected = self.model.apply(&next);
        let stored = stored_keys(&next, &expected);
        if stored.iter().map(|key| self.model.size(key)).sum::<usize>() > limit {
            (self.model, expected) = (before, error("OOM"));
        }
        let probes = KEYS.map(|key| command("EXISTS").arg(key));
        let replies = client.pipeline(&[std::slice::from_ref(&next), &probes].concat());
        self.compare(client, &next, &expected, &replies[0]);
        self.history.push(next.clone());

        let (needed, mut evicted) = (self.model.usage(), Vec::new());
        for ((key, probe), reply) in KEYS.into_iter().zip(&probes).zip(&replies[1..]) {
            if *reply == 0.into() && self.model.entries.contains_key(key) && !stored.contains(key) {
                evicted.push((abbreviate(key), self.model.size(key)));
                self.model.entries.remove(key);
            }
            let expected = self.model.apply(probe);
            self.compare(client, probe, &expected, reply);
        }
        let usage = self.model.usage();
        // Whichever key was evicted last, the usage must have been over the limit before that.
        let largest = evicted.iter().map(|(_, size)| *size).max();
        let problem = if usage > limit {
            "the usage is over MAXMEMORY after a command"
        } else if largest.is_some_and(|size| usage + size <= limit) {
            "the server evicted more keys than necessary"
        } else {
            return;
        };
        let evicted: Vec<_> = evicted
            .iter()
            .map(|(key, size)| format!("{key} ({size} bytes)"))
            .collect();
        let details = [
            ("Command:", next.to_string()),
            (
                "Usage:",
                format!("{needed} bytes before evicting and {usage} after, of {limit}"),
            ),
            ("Evicted:", evicted.join(", ")),
        ];
        client.fail_with(problem, &details)
    }

    fn accepts(&self, command: &Command, expected: &Reply, reply: &Reply) -> bool {
        match (expected, reply) {
            (&Reply::Integer(ttl @ 0..), Reply::Integer(left)) if command.name() == "PTTL" => {
                let elapsed = self.start.elapsed().as_millis() as i64;
                (ttl - elapsed - 1000..=ttl + 1000).contains(left)
            }
            _ => reply.matches(expected),
        }
    }

    #[track_caller]
    fn compare(&self, client: &Client, command: &Command, expected: &Reply, reply: &Reply) {
        if self.accepts(command, expected, reply) {
            return;
        }
        let is_related =
            |earlier: &&Command| earlier.keys().any(|key| command.keys().any(|it| it == key));
        let related: Vec<_> = self
            .history
            .iter()
            .filter(is_related)
            .map(Command::to_string)
            .collect();
        let earlier = related[related.len().saturating_sub(SHOWN_HISTORY)..].join("\n");
        mismatch(
            client,
            &command.to_string(),
            expected,
            reply,
            &[("Earlier:", earlier)],
        )
    }
}

fn queries(has_ttls: bool) -> Vec<Command> {
    let names = if has_ttls {
        &["GET", "PTTL"][..]
    } else {
        &["GET"]
    };
    names
        .iter()
        .flat_map(|name| KEYS.map(|key| command(name).arg(key)))
        .collect()
}

/// Returns the keys whose values a command stores, given its reply.
fn stored_keys<'a>(command: &'a Command, reply: &Reply) -> BTreeSet<&'a [u8]> {
    let is_write = ["SET", "MSET", "INCR", "DECR", "INCRBY", "DECRBY"].contains(&&*command.name());
    let stores = is_write && !matches!(reply, Reply::Null | Reply::Error(_));
    command.keys().filter(|_| stores).collect()
}
