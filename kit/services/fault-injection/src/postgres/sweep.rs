//! Fails each statement of an operation in turn.

use super::{Proxy, is_housekeeping};
use crate::hold::nth;

/// Ends the sweep of a service that never stops sending statements.
const MAX_ROUNDS: usize = 64;

/// One round of [`Proxy::sweep`].
pub struct Round<'p> {
    proxy: &'p Proxy,
    index: usize,
    was_injected: bool,
}

impl Round<'_> {
    /// Returns the number of statements that succeed before the fault, starting at 0.
    pub fn index(&self) -> usize {
        self.index
    }

    /// Runs `operation`, and closes the connection that sends this round's statement before the
    /// server receives it. Also returns that statement, or `None` if no fault was injected.
    pub fn run<T>(&mut self, operation: impl FnOnce() -> T) -> (T, Option<String>) {
        let mut is_due = nth(self.index);
        let cut = self
            .proxy
            .cut_statement(move |sql| !is_housekeeping(sql) && is_due(sql));
        let result = operation();
        let lost = cut.finish();
        self.was_injected |= lost.is_some();
        (result, lost)
    }
}

impl Proxy {
    /// Calls `test` with a fault for the first statement, then the second and so on, until a round
    /// doesn't reach its fault. Returns the number of rounds that did.
    ///
    /// [Housekeeping](is_housekeeping) is never failed. Only one statement fails in each round, so a
    /// service that retries may well succeed.
    pub fn sweep(&self, mut test: impl FnMut(&mut Round<'_>)) -> usize {
        let injects = |&index: &usize| {
            let mut round = Round {
                proxy: self,
                index,
                was_injected: false,
            };
            test(&mut round);
            round.was_injected
        };
        (0..MAX_ROUNDS).take_while(injects).count()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_statement_fails_once_and_housekeeping_never_does() {
        let proxy = Proxy::start("postgres://127.0.0.1:0/unused");
        let fails = |sql: &&str| proxy.shared.before_statement.pass(sql).is_err();
        let statements = ["SELECT 1", "BEGIN", "DELETE FROM t", "COMMIT"];
        let mut failures = Vec::new();
        let faults = proxy.sweep(|round| {
            let (failed, reported) = round.run(|| statements.into_iter().find(fails));
            assert_eq!(failed, reported.as_deref());
            assert!(!statements.iter().any(fails));
            failures.push(failed);
        });
        assert_eq!(failures, [Some("DELETE FROM t"), Some("COMMIT"), None]);
        assert_eq!(faults, 2);
    }
}
