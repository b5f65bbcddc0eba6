//! # Critical Connections in a Network
//!
//! Before a maintenance window, you want to know which network links are single points of failure.
//! Implement `critical_links`.
//!
//! 1. The servers are numbered from 0 to `n - 1`, and each link connects two of them in both
//!    directions. A link is critical if removing it disconnects two servers that were connected.
//!    There may be no servers or no links.
//! 2. Return the indexes of the critical links, in any order.
//! 3. Several links may connect the same two servers, and a link may connect a server to itself.
//! 4. The network may already consist of several disconnected parts.
//! 5. Take O(n + m) time for m links.
//!
//! Unlike the well-known problem, this version returns indexes, and allows parallel links and a
//! disconnected network.
//!
//! Example: for `[(0, 1), (1, 2), (2, 0), (2, 3), (3, 4), (4, 3)]`, the result is `[3]`. The first
//! three links form a cycle, and the last two back each other up.
//!
//! How it's tested: the tests cover examples, all simple graphs with five nodes and random graphs
//! with parallel links, checked by removing each link. They also measure how the time grows up to
//! 32,000 servers, with enough stack for recursion.

/// Returns the indexes of the bridges, the links whose removal disconnects two servers.
pub fn critical_links(n: usize, links: &[(usize, usize)]) -> Vec<usize> {
    todo!("step 1: find the critical links")
}

#[cfg(test)]
mod tests;
