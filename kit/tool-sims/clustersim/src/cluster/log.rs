//! The event log that helps explain a failure.

const SHOWN: usize = 8;

#[derive(Clone, Default)]
pub(super) struct Log {
    since: i64,
    events: Vec<(i64, String)>,
}

impl Log {
    pub fn since(since: i64) -> Self {
        Self {
            since,
            events: Vec::new(),
        }
    }

    /// Records an event, unless it duplicates a recent one.
    pub fn note(&mut self, now: i64, event: String) {
        if self.shown().iter().all(|(_, known)| *known != event) {
            self.events.push((now - self.since, event));
        }
    }

    fn shown(&self) -> &[(i64, String)] {
        &self.events[self.events.len().saturating_sub(SHOWN)..]
    }

    pub fn latest(&self) -> String {
        let lines: Vec<String> = self
            .shown()
            .iter()
            .map(|(at, event)| format!("{at:>5} s  {event}"))
            .collect();
        lines.join("\n")
    }
}
