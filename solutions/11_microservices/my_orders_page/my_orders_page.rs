use std::collections::BTreeMap;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Event {
    Placed { order: u64, cents: u64 },
    Paid { order: u64 },
    Sent { order: u64 },
}

/// With the derived `Ord`, later variants compare as greater.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Status {
    Placed,
    Paid,
    Sent,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Line {
    pub order: u64,
    pub status: Status,
    pub cents: Option<u64>,
}

/// Add any fields you need.
#[derive(Default)]
pub struct Page {
    lines: BTreeMap<u64, Line>,
}

impl Page {
    /// The event handler: applies an event to the read model (projection).
    pub fn hear(&mut self, event: &Event) {
        let (order, status, cents) = match *event {
            Event::Placed { order, cents } => (order, Status::Placed, Some(cents)),
            Event::Paid { order } => (order, Status::Paid, None),
            Event::Sent { order } => (order, Status::Sent, None),
        };
        let line = self.lines.entry(order).or_insert(Line {
            order,
            status,
            cents,
        });
        line.status = line.status.max(status);
        line.cents = line.cents.or(cents);
    }

    pub fn orders(&self) -> Vec<Line> {
        self.lines.values().copied().collect()
    }
}

#[cfg(test)]
mod tests;
