use std::collections::BTreeMap;

pub type NodeId = usize;

const SLOT_COUNT: u16 = 16_384;
/// Keeps nodes that disagree about a slot from redirecting a client forever.
const MAX_REQUESTS: usize = 4;

/// Given: CRC-16/XMODEM.
pub fn crc16(bytes: &[u8]) -> u16 {
    bytes.iter().fold(0, |crc, &byte| {
        (0..8).fold(crc ^ (u16::from(byte) << 8), |crc, _| {
            (crc << 1) ^ if crc & 0x8000 == 0 { 0 } else { 0x1021 }
        })
    })
}

/// Returns the bytes between the first `{` and the next `}`, unless there are none.
fn hash_tag(key: &[u8]) -> Option<&[u8]> {
    let open = key.iter().position(|&byte| byte == b'{')?;
    let rest = &key[open + 1..];
    let close = rest.iter().position(|&byte| byte == b'}')?;
    (close > 0).then_some(&rest[..close])
}

pub fn hash_slot(key: &[u8]) -> u16 {
    crc16(hash_tag(key).unwrap_or(key)) % SLOT_COUNT
}

/// A command has at least one key, and its keys are distinct.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Command {
    /// Replies `Values`, with one entry per key.
    Get(Vec<String>),
    /// Stores every value and replies `Ok`.
    Set(Vec<(String, u32)>),
}

impl Command {
    /// Given: returns the keys in order.
    pub fn keys(&self) -> Vec<&str> {
        match self {
            Self::Get(keys) => keys.iter().map(String::as_str).collect(),
            Self::Set(pairs) => pairs.iter().map(|(key, _)| key.as_str()).collect(),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Reply {
    Ok,
    Values(Vec<Option<u32>>),
    Moved { slot: u16, node: NodeId },
    Ask { slot: u16, node: NodeId },
    TryAgain,
    CrossSlot,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SlotState {
    Owned,
    Elsewhere { owner: NodeId },
    Migrating { target: NodeId },
    Importing { source: NodeId },
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Node {
    /// Contains every slot that the tests use.
    pub slots: BTreeMap<u16, SlotState>,
    pub data: BTreeMap<String, u32>,
}

impl Node {
    pub fn handle(&mut self, command: &Command, asking: bool) -> Reply {
        let keys = command.keys();
        let slot = hash_slot(keys[0].as_bytes());
        if keys.iter().any(|key| hash_slot(key.as_bytes()) != slot) {
            return Reply::CrossSlot;
        }

        let is_here = |key: &str| self.data.contains_key(key);
        let present = keys.iter().filter(|key| is_here(key)).count();
        let some_missing = present < keys.len();

        match self.slots[&slot] {
            SlotState::Elsewhere { owner } => Reply::Moved { slot, node: owner },
            // A missing key may already have moved, and new keys are created on the target. If the
            // keys are split between the nodes, neither can serve the command yet.
            SlotState::Migrating { target } if present == 0 => Reply::Ask { slot, node: target },
            SlotState::Migrating { .. } if some_missing => Reply::TryAgain,
            // Without `asking`, the client hasn't tried the source, which may still have the key.
            SlotState::Importing { source } if !asking => Reply::Moved { slot, node: source },
            SlotState::Importing { .. } if some_missing && keys.len() > 1 => Reply::TryAgain,
            _ => self.serve(command),
        }
    }

    /// Given: executes the command on this node's data.
    fn serve(&mut self, command: &Command) -> Reply {
        match command {
            Command::Get(keys) => {
                Reply::Values(keys.iter().map(|key| self.data.get(key).copied()).collect())
            }
            Command::Set(pairs) => {
                self.data.extend(pairs.iter().cloned());
                Reply::Ok
            }
        }
    }
}

#[derive(Debug, Default)]
pub struct Client {
    /// The slot table, which lists the owners that the client has learned about.
    pub table: BTreeMap<u16, NodeId>,
}

impl Client {
    /// `send(node, asking)` sends `command` to a node and returns the reply.
    pub fn run(&mut self, command: &Command, mut send: impl FnMut(NodeId, bool) -> Reply) -> Reply {
        let slot = hash_slot(command.keys()[0].as_bytes());
        let mut node_id = self.table.get(&slot).copied().unwrap_or(0);
        let mut asking = false;
        let mut sent = 0;

        loop {
            let reply = send(node_id, asking);
            sent += 1;
            match reply {
                Reply::Moved { slot, node } => {
                    self.table.insert(slot, node);
                    node_id = node;
                }
                // `Ask` is only about this request. The slot's other keys may not have moved yet.
                Reply::Ask { node, .. } => node_id = node,
                _ => return reply,
            }
            asking = matches!(reply, Reply::Ask { .. });

            if sent == MAX_REQUESTS {
                return reply;
            }
        }
    }
}

#[cfg(test)]
mod tests;
