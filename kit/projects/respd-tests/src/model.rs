//! A model of Redis's string commands. Time doesn't pass in it, so a TTL stays as it was set.

use std::collections::BTreeMap;

use crate::command::Command;
use crate::reply::{Reply, error, integer, ok};

/// What a correct server holds after a sequence of commands.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Model {
    pub(crate) entries: BTreeMap<Vec<u8>, Entry>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Entry {
    pub(crate) value: Vec<u8>,
    /// The TTL in milliseconds, as it was set.
    pub(crate) ttl: Option<i64>,
}

impl Model {
    /// Runs a command, and returns its reply.
    pub(crate) fn apply(&mut self, command: &Command) -> Reply {
        let reply = self.run(&command.name(), &command.0[1..]);
        reply.unwrap_or_else(|| error("ERR"))
    }

    /// Returns the bytes of all keys and values.
    pub(crate) fn usage(&self) -> usize {
        self.entries.keys().map(|key| self.size(key)).sum()
    }

    /// Returns the bytes of one key and its value.
    pub(crate) fn size(&self, key: &[u8]) -> usize {
        self.get(key).map_or(0, |value| key.len() + value.len())
    }

    /// Returns `None` for an error.
    fn run(&mut self, name: &str, arguments: &[Vec<u8>]) -> Option<Reply> {
        let count = |count: usize| Reply::Integer(count as i64);
        Some(match (name, arguments) {
            ("GET", [key]) => self.get(key).into(),
            ("MGET", [_, ..]) => arguments.iter().map(|key| self.get(key)).collect(),
            ("SET", [key, value, options @ ..]) => self.set(key, value, options)?,
            ("MSET", [_, ..]) if arguments.len().is_multiple_of(2) => {
                for pair in arguments.chunks(2) {
                    self.set(&pair[0], &pair[1], &[]);
                }
                ok()
            }
            ("DEL", [_, ..]) => count(
                arguments
                    .iter()
                    .filter_map(|key| self.entries.remove(key))
                    .count(),
            ),
            ("EXISTS", [_, ..]) => count(arguments.iter().filter_map(|key| self.get(key)).count()),
            ("DBSIZE", []) => count(self.entries.len()),
            ("INCR", [key]) => self.add(key, 1)?,
            ("DECR", [key]) => self.add(key, -1)?,
            ("INCRBY", [key, n]) => self.add(key, integer(n)?)?,
            ("DECRBY", [key, n]) => self.add(key, integer(n)?.checked_neg()?)?,
            ("EXPIRE", [key, n]) => self.expire(key, integer(n)?.checked_mul(1000)?),
            ("PEXPIRE", [key, n]) => self.expire(key, integer(n)?),
            ("PERSIST", [key]) => count(
                self.entries
                    .get_mut(key)
                    .and_then(|it| it.ttl.take())
                    .iter()
                    .len(),
            ),
            ("PTTL", [key]) => self
                .entries
                .get(key)
                .map_or(-2, |it| it.ttl.unwrap_or(-1))
                .into(),
            _ => return None,
        })
    }

    fn get(&self, key: &[u8]) -> Option<&[u8]> {
        self.entries.get(key).map(|entry| &*entry.value)
    }

    fn set(&mut self, key: &[u8], value: &[u8], options: &[Vec<u8>]) -> Option<Reply> {
        let (mut must_exist, mut ttl) = (None, None);
        let mut options = options.iter();
        while let Some(option) = options.next() {
            let mut duration = || integer(options.next()?).filter(|n| *n > 0);
            match &*option.to_ascii_uppercase() {
                b"NX" if must_exist.is_none() => must_exist = Some(false),
                b"XX" if must_exist.is_none() => must_exist = Some(true),
                b"EX" if ttl.is_none() => ttl = Some(duration()?.checked_mul(1000)?),
                b"PX" if ttl.is_none() => ttl = Some(duration()?),
                _ => return None,
            }
        }
        if must_exist.is_some_and(|it| it != self.entries.contains_key(key)) {
            return Some(Reply::Null);
        }
        let value = value.to_vec();
        self.entries.insert(key.to_vec(), Entry { value, ttl });
        Some(ok())
    }

    fn add(&mut self, key: &[u8], amount: i64) -> Option<Reply> {
        let sum = self
            .get(key)
            .map_or(Some(0), integer)?
            .checked_add(amount)?;
        let ttl = self.entries.get(key).and_then(|entry| entry.ttl);
        let value = sum.to_string().into();
        self.entries.insert(key.to_vec(), Entry { value, ttl });
        Some(sum.into())
    }

    fn expire(&mut self, key: &[u8], ttl: i64) -> Reply {
        let Some(entry) = self.entries.get_mut(key) else {
            return 0.into();
        };
        entry.ttl = Some(ttl);
        if ttl <= 0 {
            self.entries.remove(key);
        }
        1.into()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn replies(commands: &[&str]) -> String {
        let mut model = Model::default();
        let replies = commands.iter().map(|&it| model.apply(&it.into()));
        replies.collect::<Reply>().to_string()
    }

    #[test]
    fn an_error_changes_nothing() {
        assert_eq!(
            replies(&[
                "SET a 9223372036854775807",
                "INCR a",
                "MSET a 1 b",
                "SET a 1 NX XX",
                "MGET a b"
            ]),
            r#"[+OK, (error) ERR, (error) ERR, (error) ERR, ["9223372036854775807", (nil)]]"#
        );
    }

    #[test]
    fn a_counter_keeps_its_ttl_and_set_replaces_it() {
        assert_eq!(
            replies(&["SET a 1 EX 5", "INCR a", "PTTL a", "SET a 1", "PTTL a"]),
            "[+OK, (integer) 2, (integer) 5000, +OK, (integer) -1]"
        );
    }
}
