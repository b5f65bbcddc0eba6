//! The `offset` and `@` modifiers, which change the time that a selector or subquery reads.

use super::scope::Scope;

#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Shift {
    /// Milliseconds into the past.
    pub(super) offset: Option<i64>,
    pub(super) anchor: Option<Anchor>,
}

/// The argument of `@`.
#[derive(Clone, Copy, Debug)]
pub(super) enum Anchor {
    Time(u64),
    Start,
    End,
}

impl Shift {
    /// Returns the time to read, or `None` if it is before time 0.
    pub(super) fn apply(self, scope: &Scope, at: u64) -> Option<u64> {
        let at = match self.anchor {
            None => at,
            Some(Anchor::Time(time)) => time,
            Some(Anchor::Start) => *scope.period.start(),
            Some(Anchor::End) => *scope.period.end(),
        };
        at.checked_add_signed(self.offset.unwrap_or(0).saturating_neg())
    }
}
