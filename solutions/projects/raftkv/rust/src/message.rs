//! What nodes send each other.

use serde::{Deserialize, Serialize};

use crate::log::{Entry, EntryId, Snapshot};

#[derive(Debug, Deserialize, Serialize)]
pub struct Message {
    pub term: u64,
    pub rpc: Rpc,
}

#[derive(Debug, Deserialize, Serialize)]
pub enum Rpc {
    RequestVote {
        last: EntryId,
    },
    /// A node that doesn't grant its vote stays silent.
    Vote,
    AppendEntries {
        previous: EntryId,
        entries: Vec<Entry>,
        commit_index: usize,
    },
    InstallSnapshot(Snapshot),
    /// The follower's log matches the leader's up to this index.
    Accepted(usize),
    /// The logs don't match, and the leader should go back to this index.
    RetryFrom(usize),
    /// The response to a request from an earlier term.
    StaleTerm,
}
