//! The members of the chat, which all threads share.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};

use crate::outbox::Outbox;

type Members = BTreeMap<String, Arc<Outbox>>;

/// Each method holds the lock throughout, so all members see the same order.
#[derive(Default)]
pub struct Room {
    members: Mutex<Members>,
}

impl Room {
    /// Adds a member, or returns `false` if the name is taken.
    pub fn join(&self, name: &str, outbox: &Arc<Outbox>) -> bool {
        let mut members = self.members.lock().unwrap();
        if members.contains_key(name) {
            return false;
        }
        members.insert(name.to_string(), Arc::clone(outbox));
        outbox.send(format!("* welcome, {name}\n").as_bytes());
        broadcast(&members, name, format!("* {name} joined\n").as_bytes());
        true
    }

    pub fn leave(&self, name: &str) {
        let mut members = self.members.lock().unwrap();
        members.remove(name);
        broadcast(&members, name, format!("* {name} left\n").as_bytes());
    }

    pub fn say(&self, name: &str, text: &[u8]) {
        let line = [name.as_bytes(), b": ", text, b"\n"].concat();
        broadcast(&self.members.lock().unwrap(), name, &line);
    }

    pub fn send_names(&self, outbox: &Outbox) {
        let members = self.members.lock().unwrap();
        let names: String = members.keys().map(|name| format!(" {name}")).collect();
        outbox.send(format!("* online:{names}\n").as_bytes());
    }
}

fn broadcast(members: &Members, sender: &str, line: &[u8]) {
    for (name, outbox) in members {
        if name != sender {
            outbox.send(line);
        }
    }
}
