pub mod keys;

use keys::{Key, Tag, mac, next_key};
use std::collections::{BTreeSet, VecDeque};
use std::net::IpAddr;

const SECRET_WORDS: [&str; 3] = ["password", "secret", "token"];
const WINDOW_SECONDS: u64 = 300;
const BRUTE_FORCE_FAILURES: usize = 5;
const SPRAYED_ACCOUNTS: usize = 10;

#[derive(Clone, Debug, PartialEq)]
pub struct Event {
    pub time: u64,
    pub actor: String,
    pub action: String,
    /// Pairs of a name and a value.
    pub details: Vec<(String, String)>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Entry {
    pub event: Event,
    pub tag: Tag,
}

/// The number of entries and the last one's tag. The tag of an empty log is all zeros.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Checkpoint {
    pub count: usize,
    pub tag: Tag,
}

/// Everything that the server keeps in memory. Don't add fields.
#[derive(Clone, Debug)]
pub struct AuditLog {
    pub key: Key,
    pub head: Checkpoint,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Tampering {
    BadEntry(usize),
    Truncated,
    Rewritten,
}

fn sign(key: &Key, previous: &Tag, event: &Event) -> Tag {
    // Including the previous tag chains the entries, so one checkpoint covers all earlier ones.
    let mut message = previous.to_vec();
    message.extend(event.time.to_be_bytes());

    // Prefix each field with its length, or text could move between fields without changing the
    // tag.
    let details = event.details.iter().flat_map(|(name, value)| [name, value]);
    for field in [&event.actor, &event.action].into_iter().chain(details) {
        message.extend((field.len() as u64).to_be_bytes());
        message.extend(field.bytes());
    }
    mac(key, &message)
}

impl AuditLog {
    /// Returns the entry for the caller to store.
    pub fn append(&mut self, mut event: Event) -> Entry {
        // Redact before signing, because an entry can't be edited afterward.
        for (name, value) in &mut event.details {
            let name = name.to_ascii_lowercase();
            if SECRET_WORDS.iter().any(|word| name.contains(word)) {
                *value = "[redacted]".into();
            }
        }

        let tag = sign(&self.key, &self.head.tag, &event);
        self.head = Checkpoint {
            count: self.head.count + 1,
            tag,
        };

        // The old key is gone, so an intruder who steals the new one can't re-sign earlier entries.
        self.key = next_key(&self.key);
        Entry { event, tag }
    }
}

pub fn verify(entries: &[Entry], first_key: &Key, checkpoint: Checkpoint) -> Result<(), Tampering> {
    let (mut key, mut previous) = (*first_key, Tag::default());
    for (index, entry) in entries.iter().enumerate() {
        if sign(&key, &previous, &entry.event) != entry.tag {
            return Err(Tampering::BadEntry(index));
        }
        (key, previous) = (next_key(&key), entry.tag);
    }

    // A chain whose tail was cut off is still valid. Only the checkpoint reveals that, or a tail
    // that was re-signed with a stolen key.
    let covered = entries
        .get(..checkpoint.count)
        .ok_or(Tampering::Truncated)?;
    if covered
        .last()
        .is_some_and(|entry| entry.tag != checkpoint.tag)
    {
        return Err(Tampering::Rewritten);
    }
    Ok(())
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Alert {
    BruteForce,
    PasswordSpraying,
}

#[derive(Debug, Default)]
pub struct Detector {
    /// The time, account and address of each failure in the window, oldest first.
    recent: VecDeque<(u64, String, IpAddr)>,
}

impl Detector {
    pub fn failed_login(&mut self, now: u64, account: &str, ip: IpAddr) -> Vec<Alert> {
        // Remove expired failures instead of skipping them, so that memory doesn't keep growing.
        while let Some((time, ..)) = self.recent.front()
            && now - time >= WINDOW_SECONDS
        {
            self.recent.pop_front();
        }
        self.recent.push_back((now, account.into(), ip));

        // Password spraying stays below the limit of each account, so count per address as well.
        let (mut failures, mut targets) = (0, BTreeSet::new());
        for (_, target, source) in &self.recent {
            if target == account {
                failures += 1;
            }
            if *source == ip {
                targets.insert(target);
            }
        }

        let mut alerts = Vec::new();
        if failures >= BRUTE_FORCE_FAILURES {
            alerts.push(Alert::BruteForce);
        }
        if targets.len() >= SPRAYED_ACCOUNTS {
            alerts.push(Alert::PasswordSpraying);
        }
        alerts
    }
}

#[cfg(test)]
mod tests;
