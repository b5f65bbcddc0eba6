use netsim::{Context, Node, NodeId};
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

/// The interval between rounds of digests.
pub const PERIOD: Duration = Duration::from_millis(200);
/// The name of the digest timer.
const ROUND: u64 = 0;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Message {
    /// An update: its ID and its payload.
    Data(u64, String),
    /// The IDs of all the updates that the sender has.
    Digest(BTreeSet<u64>),
    /// The IDs of the updates that the sender wants.
    Request(BTreeSet<u64>),
}

pub struct Gossip {
    neighbours: Vec<NodeId>,
    news: BTreeMap<u64, String>,
}

impl Gossip {
    /// Given: creates a node with no updates.
    pub fn new(neighbours: Vec<NodeId>) -> Self {
        Self {
            neighbours,
            news: BTreeMap::new(),
        }
    }

    /// Given: returns all the updates that this node has received. The tests call it.
    pub fn news(&self) -> &BTreeMap<u64, String> {
        &self.news
    }

    /// Handles an update from a client.
    pub fn publish(&mut self, number: u64, text: String, context: &mut Context<Message>) {
        self.store_and_forward(None, number, text, context);
    }

    /// `source` is the neighbor that sent the update, or `None` for a client.
    fn store_and_forward(
        &mut self,
        source: Option<NodeId>,
        id: u64,
        text: String,
        context: &mut Context<Message>,
    ) {
        // Forwarding a known update would make it circulate forever in a network with cycles.
        if self.news.contains_key(&id) {
            return;
        }

        for &to in self.neighbours.iter().filter(|&&to| Some(to) != source) {
            context.send(to, Message::Data(id, text.clone()));
        }
        self.news.insert(id, text);
    }

    fn ids(&self) -> BTreeSet<u64> {
        self.news.keys().copied().collect()
    }

    /// Sends the updates with these IDs, skipping any that this node doesn't have.
    fn send_updates(&self, to: NodeId, ids: &BTreeSet<u64>, context: &mut Context<Message>) {
        for id in ids {
            if let Some(text) = self.news.get(id) {
                context.send(to, Message::Data(*id, text.clone()));
            }
        }
    }
}

impl Node for Gossip {
    type Message = Message;

    /// Given: called when the node starts or restarts after a crash.
    fn on_start(&mut self, context: &mut Context<Message>) {
        context.set_timer(ROUND, PERIOD);
    }

    fn on_message(&mut self, from: NodeId, message: Message, context: &mut Context<Message>) {
        match message {
            Message::Data(id, text) => self.store_and_forward(Some(from), id, text, context),
            Message::Digest(theirs) => {
                // Trust the digest over what was sent before, because messages get lost and nodes
                // restart. The set differences are what each side lacks.
                let mine = self.ids();
                self.send_updates(from, &(&mine - &theirs), context);

                let missing = &theirs - &mine;
                if !missing.is_empty() {
                    context.send(from, Message::Request(missing));
                }
            }
            Message::Request(ids) => self.send_updates(from, &ids, context),
        }
    }

    fn on_timer(&mut self, _name: u64, context: &mut Context<Message>) {
        // Anti-entropy: periodic digests repair whatever the forwarding missed.
        let digest = Message::Digest(self.ids());
        for &to in &self.neighbours {
            context.send(to, digest.clone());
        }

        context.set_timer(ROUND, PERIOD);
    }
}

#[cfg(test)]
mod tests;
