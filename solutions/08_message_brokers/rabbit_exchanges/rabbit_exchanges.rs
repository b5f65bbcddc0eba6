pub mod pattern;

use std::collections::{BTreeMap, BTreeSet};

const DEFAULT_EXCHANGE: &str = "";

pub type Table = BTreeMap<String, String>;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Direct,
    Fanout,
    Topic,
    Headers,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Target {
    Queue(String),
    Exchange(String),
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Binding {
    pub target: Target,
    pub key: String,
    pub arguments: Table,
}

#[derive(Debug, PartialEq, Eq)]
pub enum Routed {
    To(Vec<String>),
    Returned,
    Dropped,
}

#[derive(Debug, PartialEq, Eq)]
pub enum Error {
    Refused,
    NotFound,
}

#[derive(Default)]
pub struct Broker {
    queues: BTreeSet<String>,
    exchanges: BTreeMap<String, (Kind, BTreeSet<Binding>)>,
}

impl Binding {
    /// Returns whether an exchange of this kind sends a message along this binding.
    fn accepts(&self, kind: Kind, key: &str, headers: &Table) -> bool {
        match kind {
            Kind::Direct => self.key == key,
            Kind::Fanout => true,
            Kind::Topic => pattern::topic_matches(&self.key, key),
            Kind::Headers => {
                // Arguments that start with "x-" are settings of the binding, not headers to match.
                let arguments = self.arguments.iter();
                let mut required = arguments.filter(|(name, _)| !name.starts_with("x-"));
                let has_header = |(name, value)| headers.get(name) == Some(value);

                match self.arguments.get("x-match").map(String::as_str) {
                    Some("any") => required.any(has_header),
                    _ => required.all(has_header),
                }
            }
        }
    }
}

impl Broker {
    /// Given.
    pub fn declare_queue(&mut self, name: &str) {
        self.queues.insert(name.into());
    }

    /// Given. The default exchange is never declared.
    pub fn declare_exchange(&mut self, name: &str, kind: Kind) {
        self.exchanges
            .entry(name.into())
            .or_insert((kind, BTreeSet::new()));
    }

    pub fn bind(&mut self, source: &str, binding: Binding) -> Result<(), Error> {
        // The default exchange is implicitly bound to every queue, and that can't be changed.
        let default_target = Target::Exchange(DEFAULT_EXCHANGE.into());
        if source == DEFAULT_EXCHANGE || binding.target == default_target {
            return Err(Error::Refused);
        }

        let declared = match &binding.target {
            Target::Queue(name) => self.queues.contains(name),
            Target::Exchange(name) => self.exchanges.contains_key(name),
        };
        if !declared {
            return Err(Error::NotFound);
        }

        let (_, bindings) = self.exchanges.get_mut(source).ok_or(Error::NotFound)?;
        bindings.insert(binding);
        Ok(())
    }

    pub fn unbind(&mut self, source: &str, binding: &Binding) {
        if let Some((_, bindings)) = self.exchanges.get_mut(source) {
            bindings.remove(binding);
        }
    }

    pub fn publish(
        &self,
        exchange: &str,
        key: &str,
        headers: &Table,
        mandatory: bool,
    ) -> Result<Routed, Error> {
        let mut queues = if exchange == DEFAULT_EXCHANGE {
            Vec::from_iter(self.queues.get(key).cloned())
        } else {
            self.route(exchange, key, headers, &mut BTreeSet::new())?
        };

        // A queue gets one copy, however many bindings lead to it.
        queues.sort();
        queues.dedup();

        if !queues.is_empty() {
            Ok(Routed::To(queues))
        } else if mandatory {
            Ok(Routed::Returned)
        } else {
            Ok(Routed::Dropped)
        }
    }

    /// Returns the queues that a message reaches from an exchange, possibly with duplicates.
    fn route<'a>(
        &'a self,
        exchange: &'a str,
        key: &str,
        headers: &Table,
        seen: &mut BTreeSet<&'a str>,
    ) -> Result<Vec<String>, Error> {
        let (kind, bindings) = self.exchanges.get(exchange).ok_or(Error::NotFound)?;
        let mut queues = Vec::new();

        // Bindings can form a cycle, so visit each exchange only once.
        if !seen.insert(exchange) {
            return Ok(queues);
        }

        for binding in bindings.iter().filter(|b| b.accepts(*kind, key, headers)) {
            match &binding.target {
                Target::Queue(name) => queues.push(name.clone()),
                Target::Exchange(name) => queues.extend(self.route(name, key, headers, seen)?),
            }
        }
        Ok(queues)
    }
}

#[cfg(test)]
mod tests;
