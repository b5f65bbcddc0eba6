//! # Network Delay Time with Scheduled Links
//!
//! An update has to reach every host. The links between hosts don't transmit immediately. Instead,
//! each link sends a batch on a fixed schedule. Implement `last_arrival` for the hosts `0..hosts`.
//! There is at least one host.
//!
//! 1. The hosts in `starts` are distinct, and each has the signal at time 0. The list may be empty.
//! 2. Links are directed. A link transmits at times 0, `every`, `2 * every` and so on, and the
//!    signal arrives `delay` later. `every` is at least 1, and `delay` may be 0.
//! 3. A host forwards the signal on each of its links at that link's next transmission time. A
//!    signal that arrives exactly at a transmission time is forwarded immediately.
//! 4. Return the time at which the last host first receives the signal. It may not fit in a `u32`.
//!    If some host never receives it, return `None`.
//! 5. `links(host)` returns a host's outgoing links. Call it at most once per host, and take O((n +
//!    m) log n) time for n hosts and m links.
//!
//! Unlike the well-known problem, this version has any number of sources, and a signal may have to
//! wait for a link.
//!
//! Example: host 0 links to 1 with `every` 1 and `delay` 3, and 1 links to 2 with `every` 5 and
//! `delay` 1. Starting from 0, the signal reaches 1 at time 3, waits until time 5, and reaches 2 at
//! time 6.
//!
//! Before you start: the cost of a link depends on when you arrive. Can arriving later ever help?
//!
//! How it's tested: the tests cover examples; 1,000 random networks, checked against Bellman-Ford;
//! and how the time grows with the network, up to 30,000 hosts.

#[derive(Clone, Copy, Debug)]
pub struct Link {
    pub to: usize,
    pub every: u32,
    pub delay: u32,
}

/// Returns the network delay time: the earliest time at which every host has the signal.
pub fn last_arrival(
    hosts: usize,
    starts: &[usize],
    links: &dyn Fn(usize) -> Vec<Link>,
) -> Option<u64> {
    todo!("step 1: finalize the hosts in the order in which the signal reaches them")
}

#[cfg(test)]
mod tests;
