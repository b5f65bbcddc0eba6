//! What a test can know about an expiration time, however slow the machine is.

use std::time::{Duration, Instant};

use tcp_tests::{Client, patience, sleep_since};

use crate::client::{Redis, fail, mismatch};
use crate::{Command, Reply, command};

/// Allows for rounding to milliseconds, and for a clock that is read a little early.
const SLACK: Duration = Duration::from_millis(5);

/// The interval in which a key's expiration time must be. The server read its clock at some point between
/// the test's sending a command and receiving the reply.
#[derive(Clone, Copy, Debug)]
pub struct Expiry {
    earliest: Instant,
    latest: Instant,
    acknowledged: Instant,
}

impl Expiry {
    /// Sends a command that sets a TTL of `milliseconds`, and checks its reply.
    #[track_caller]
    pub fn set(
        client: &mut Client,
        command: impl Into<Command>,
        expected: impl Into<Reply>,
        milliseconds: u64,
    ) -> Self {
        let start = Instant::now();
        client.check(command, expected);
        Self::since(start, milliseconds)
    }

    /// Calls `attempt` with a short TTL in milliseconds, and again with longer ones until it finishes
    /// before that TTL could have run out. Returns its last result.
    #[track_caller]
    pub fn outrun<T>(mut milliseconds: u64, mut attempt: impl FnMut(u64) -> T) -> (T, Self) {
        loop {
            let start = Instant::now();
            let result = attempt(milliseconds);
            let expiry = Self::since(start, milliseconds);
            if !expiry.may_have_passed() {
                return (result, expiry);
            }
            let limit = patience().as_millis();
            assert!(
                u128::from(milliseconds) < limit,
                "the server takes seconds to run a few commands"
            );
            milliseconds *= 2;
        }
    }

    /// Like [`Expiry::outrun`] for a pipeline, which must be repeatable. Checks the last attempt's replies.
    #[track_caller]
    pub fn check_in_time(
        client: &mut Client,
        exchanges: impl Fn(u64) -> Vec<(String, Reply)>,
    ) -> Self {
        let ((exchanges, replies), expiry) = Self::outrun(100, |milliseconds| {
            let exchanges = exchanges(milliseconds);
            let commands: Vec<_> = exchanges.iter().map(|(words, _)| command(words)).collect();
            let replies = client.pipeline(&commands);
            (exchanges, replies)
        });
        for ((words, expected), reply) in exchanges.iter().zip(&replies) {
            if !reply.matches(expected) {
                // The TTL depends on the machine's speed, so it stays out of the message.
                let details = [("Command:", words.clone())];
                mismatch(client, &command(words).name(), expected, reply, &details);
            }
        }
        expiry
    }

    /// Returns the interval for a TTL that was set between `start` and now.
    pub(crate) fn since(start: Instant, milliseconds: u64) -> Self {
        let (ttl, acknowledged) = (Duration::from_millis(milliseconds), Instant::now());
        Self {
            earliest: start + ttl - SLACK,
            latest: acknowledged + ttl + SLACK,
            acknowledged,
        }
    }

    /// Returns whether a correct server might already treat the key as expired.
    pub fn may_have_passed(self) -> bool {
        Instant::now() >= self.earliest
    }

    /// Waits until every correct server treats the key as expired.
    pub fn wait(self) {
        sleep_since(self.acknowledged, self.latest - self.acknowledged);
    }

    /// Checks the replies to `PTTL key` and `TTL key`.
    #[track_caller]
    pub fn check(self, client: &mut Client, key: &str) {
        for (name, unit) in [("PTTL", 1), ("TTL", 1000)] {
            let left = |time: Instant| {
                let milliseconds = time.saturating_duration_since(Instant::now()).as_millis();
                (milliseconds as i64 + unit / 2) / unit
            };
            let (request, most) = (format!("{name} {key}"), left(self.latest));
            let number = client.integer(&*request);
            let least = left(self.earliest);
            if !((least..=most).contains(&number) || number == -2 && self.may_have_passed()) {
                let expected = if least == most {
                    Reply::Integer(most).to_string()
                } else {
                    format!("an integer from {least} to {most}")
                };
                fail(client, &request, &expected, &number.into(), &[]);
            }
        }
    }
}
