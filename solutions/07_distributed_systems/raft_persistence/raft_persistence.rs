pub mod raft;

use netsim::NodeId;
use raft::{Entry, Input, Message, Raft};
use std::io;

#[derive(Clone, Debug, PartialEq)]
pub enum Record {
    State {
        term: u64,
        voted_for: Option<NodeId>,
    },
    /// Keeps only the first `keep` entries of the log.
    Truncate { keep: usize },
    /// Appends one entry to the log.
    Entry(Entry<u64>),
}

pub trait Store {
    fn write(&mut self, record: Record) -> io::Result<()>;
    fn sync(&mut self) -> io::Result<()>;
}

/// The tests read `raft`. Add any fields you need.
pub struct Durable {
    pub raft: Raft<u64>,
    /// The term of each entry on disk.
    stored_terms: Vec<u64>,
}

impl Durable {
    pub fn recover(id: NodeId, nodes: usize, records: &[Record]) -> Self {
        let mut raft = Raft::new(id, nodes);
        for record in records {
            match record {
                Record::State { term, voted_for } => {
                    (raft.term, raft.voted_for) = (*term, *voted_for)
                }
                Record::Truncate { keep } => raft.log.truncate(*keep),
                Record::Entry(entry) => raft.log.push(entry.clone()),
            }
        }

        let stored_terms = raft.log.iter().map(|entry| entry.term).collect();
        Self { raft, stored_terms }
    }

    pub fn handle(
        &mut self,
        input: Input<u64>,
        store: &mut dyn Store,
    ) -> io::Result<Vec<(NodeId, Message<u64>)>> {
        let before = (self.raft.term, self.raft.voted_for);
        let messages = self.raft.step(input);
        let (term, voted_for) = (self.raft.term, self.raft.voted_for);

        // The term comes first, so that a crash never leaves an entry from a higher term on disk.
        let mut records = Vec::new();
        if (term, voted_for) != before {
            records.push(Record::State { term, voted_for });
        }

        // Log matching: the logs are identical up to the last index where the terms are equal.
        let mut keep = self.stored_terms.len().min(self.raft.log.len());
        while keep > 0 && self.stored_terms[keep - 1] != self.raft.log[keep - 1].term {
            keep -= 1;
        }

        if keep < self.stored_terms.len() {
            self.stored_terms.truncate(keep);
            records.push(Record::Truncate { keep });
        }

        for entry in &self.raft.log[keep..] {
            self.stored_terms.push(entry.term);
            records.push(Record::Entry(entry.clone()));
        }

        // Sync before the messages go out, because a vote or an acknowledgment is a promise that
        // must survive a crash.
        if !records.is_empty() {
            for record in records {
                store.write(record)?;
            }
            store.sync()?;
        }
        Ok(messages)
    }
}

#[cfg(test)]
mod tests;
