//! # Find the Celebrity
//!
//! If every service calls one particular service, and that service calls no others, it is the first
//! place to look when everything is down. Finding out whether one service calls another means
//! reading logs, so each query is expensive. The classic version of this problem is about people
//! who know each other. Write `known_by_all`.
//!
//! 1. Return the celebrity: the person who is known by everyone else and knows no one else.
//! 2. If there is no celebrity, return `None`. There can never be two.
//! 3. If there is only one person, that person is the celebrity. If there are no people, return
//!    `None`.
//! 4. `knows(a, b)` returns whether `a` knows `b`. Never call it with `a == b`.
//! 5. For `n` people, call `knows` at most `3 n` times.
//!
//! Example: 0 knows 1 and 2, 1 knows 2, and 2 knows no one. The celebrity is 2.
//!
//! How it's tested: the tests cover examples for each rule, as well as all 4,166 possible graphs of
//! up to four people, checked by querying every pair. Calls are counted for 1,000 people. The test
//! fails if you ask about a person who doesn't exist or ask whether people know themselves.

/// Returns the only person who could be the celebrity, or `None` if there are no people.
fn candidate(n: usize, knows: &mut impl FnMut(usize, usize) -> bool) -> Option<usize> {
    todo!("step 1: whom does one query about two people eliminate?")
}

/// Returns the celebrity: the person who is known by everyone else and knows no one else.
pub fn known_by_all(n: usize, mut knows: impl FnMut(usize, usize) -> bool) -> Option<usize> {
    let candidate = candidate(n, &mut knows)?;
    todo!("step 2: is the candidate really the celebrity?")
}

#[cfg(test)]
mod tests;
