//! Decides when a wait is reported. The caller reads the clock and writes the events.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::thread::{self, Thread, ThreadId};
use std::time::{Duration, Instant};

use crate::wait_event::{Activity, Event, Inspection};

/// A wait is first reported when it has lasted this long.
const DELAY: Duration = Duration::from_millis(1500);

/// The shortest time between two reports of one wait, and the smallest change of its deadline that is
/// worth another report.
const UPDATE_INTERVAL: Duration = Duration::from_secs(1);

/// A longer description is cut off.
const MAX_CHARACTERS: usize = 200;

pub(crate) type Inspect = Arc<dyn Fn() -> Option<Inspection> + Send + Sync>;

/// The waits that haven't ended, by ID.
pub(crate) struct OpenWaits {
    waits: BTreeMap<u64, OpenWait>,
    last_id: u64,
}

pub(crate) struct OpenWait {
    thread: Thread,
    start: Instant,
    expected: String,
    received: Option<String>,
    /// The time from `start` until the test gives up.
    limit: Duration,
    pub(crate) inspect: Option<Inspect>,
    pub(crate) inspection: Option<Inspection>,
    last_report: Option<Report>,
}

/// What the reader has been told, and when.
struct Report {
    time: Instant,
    received: Option<String>,
    limit: Duration,
}

impl OpenWaits {
    pub(crate) const fn new() -> Self {
        Self {
            waits: BTreeMap::new(),
            last_id: 0,
        }
    }

    /// Adds a wait of the current thread, and returns its ID.
    pub(crate) fn begin(&mut self, expected: &str, limit: Duration, now: Instant) -> u64 {
        let wait = OpenWait {
            thread: thread::current(),
            start: now,
            expected: expected.into(),
            received: None,
            limit,
            inspect: None,
            inspection: None,
            last_report: None,
        };
        self.last_id += 1;
        self.waits.insert(self.last_id, wait);
        self.last_id
    }

    /// Removes a wait. There is only an event if the wait has been reported.
    pub(crate) fn end(&mut self, id: u64) -> Option<Event> {
        let wait = self.waits.remove(&id)?;
        wait.last_report.map(|_| Event::WaitEnded { id })
    }

    pub(crate) fn get(&mut self, id: u64) -> Option<&mut OpenWait> {
        self.waits.get_mut(&id)
    }

    /// Returns the innermost wait of the current thread.
    pub(crate) fn current(&self) -> Option<u64> {
        let this = thread::current().id();
        let (id, _) = self.waits.iter().rfind(|(_, it)| it.thread.id() == this)?;
        Some(*id)
    }

    pub(crate) fn has_stalled(&self, thread: ThreadId) -> bool {
        let mut own = self.waits.values().filter(|it| it.thread.id() == thread);
        own.any(|wait| {
            let activity = wait.inspection.as_ref().map(|it| it.activity);
            wait.last_report.is_some() && activity != Some(Activity::Busy)
        })
    }

    /// Returns the waits that should be reported now, oldest first.
    pub(crate) fn due(&self, now: Instant) -> Vec<u64> {
        let due = self.waits.iter().filter(|(_, wait)| wait.is_due(now));
        due.map(|(id, _)| *id).collect()
    }

    /// Marks a wait as reported, and returns its event, unless it has ended.
    pub(crate) fn report(&mut self, id: u64, now: Instant) -> Option<Event> {
        let wait = self.get(id)?;
        wait.last_report = Some(Report {
            time: now,
            received: wait.received.clone(),
            limit: wait.limit,
        });

        Some(Event::Waiting {
            id,
            test: wait.thread.name().map(String::from),
            expected: short_line(&wait.expected),
            received: wait.received.as_deref().map(short_line),
            remaining: wait.limit.saturating_sub(now - wait.start),
            inspection: wait.inspection.clone(),
        })
    }
}

impl OpenWait {
    pub(crate) fn set_received(&mut self, received: String) {
        self.received = Some(received);
    }

    pub(crate) fn set_remaining(&mut self, remaining: Duration, now: Instant) {
        self.limit = remaining.saturating_add(now - self.start);
    }

    /// Returns whether the reader doesn't know the deadline yet.
    pub(crate) fn has_new_deadline(&self) -> bool {
        let report = self.last_report.as_ref();
        report.is_none_or(|it| it.limit.abs_diff(self.limit) >= UPDATE_INTERVAL)
    }

    fn is_due(&self, now: Instant) -> bool {
        let Some(report) = &self.last_report else {
            return now - self.start >= DELAY;
        };

        let has_changed = self.has_new_deadline() || report.received != self.received;
        has_changed && now - report.time >= UPDATE_INTERVAL
    }
}

fn short_line(text: &str) -> String {
    let mut characters = text.trim().chars();
    let mut line: String = characters.by_ref().take(MAX_CHARACTERS).collect();
    if characters.next().is_some() {
        line.push('…');
    }
    line.replace(char::is_control, " ")
}

#[cfg(test)]
mod tests {
    use super::*;

    const LIMIT: Duration = Duration::from_secs(8);

    /// Returns the waits, the ID of the only one, and a clock that takes milliseconds since it began.
    fn one_wait() -> (OpenWaits, u64, impl Fn(u64) -> Instant) {
        let (mut waits, start) = (OpenWaits::new(), Instant::now());
        let id = waits.begin("a reply", LIMIT, start);
        (waits, id, move |ms| start + Duration::from_millis(ms))
    }

    #[test]
    fn a_short_wait_has_no_events() {
        let (mut waits, id, at) = one_wait();

        assert_eq!(waits.due(at(1499)), []);
        assert_eq!(waits.end(id), None);
    }

    #[test]
    fn a_long_wait_is_reported_once_and_then_ends() {
        let (mut waits, id, at) = one_wait();
        assert_eq!(waits.due(at(1500)), [id]);

        let expected = Event::Waiting {
            id,
            test: thread::current().name().map(String::from),
            expected: "a reply".into(),
            received: None,
            remaining: Duration::from_millis(6500),
            inspection: None,
        };
        assert_eq!(waits.report(id, at(1500)), Some(expected));

        assert_eq!(waits.due(at(7000)), []);
        assert_eq!(waits.end(id), Some(Event::WaitEnded { id }));
    }

    #[test]
    fn a_wait_that_ends_during_its_inspection_is_not_reported() {
        let (mut waits, id, at) = one_wait();

        assert_eq!(waits.end(id), None);
        assert_eq!(waits.report(id, at(1600)), None);
    }

    #[test]
    fn new_data_is_reported_at_most_once_a_second() {
        let (mut waits, id, at) = one_wait();
        waits.report(id, at(1500));

        waits.get(id).unwrap().set_received("+PO".into());

        assert_eq!(waits.due(at(2499)), []);
        assert_eq!(waits.due(at(2500)), [id]);
    }

    #[test]
    fn only_a_deadline_that_has_moved_is_reported_again() {
        let (mut waits, id, at) = one_wait();
        waits.report(id, at(1500));

        waits.get(id).unwrap().set_remaining(LIMIT / 2, at(4100));
        assert_eq!(waits.due(at(4100)), []);

        waits.get(id).unwrap().set_remaining(LIMIT, at(4100));
        assert_eq!(waits.due(at(4100)), [id]);
    }

    #[test]
    fn the_current_wait_is_the_innermost_one_of_its_thread() {
        let (mut waits, outer, at) = one_wait();
        let inner = waits.begin("a line", LIMIT, at(1));
        thread::scope(|scope| {
            scope.spawn(|| waits.begin("another thread's reply", LIMIT, at(2)));
        });

        assert_eq!(waits.current(), Some(inner));
        waits.end(inner);
        assert_eq!(waits.current(), Some(outer));
    }

    #[test]
    fn a_reported_wait_stalls_its_thread_unless_the_program_is_busy() {
        let (mut waits, id, at) = one_wait();
        let this = thread::current().id();
        assert!(!waits.has_stalled(this));

        waits.report(id, at(1500));
        assert!(waits.has_stalled(this));

        waits.get(id).unwrap().inspection = Some(Inspection {
            activity: Activity::Busy,
            stacks: None,
        });
        assert!(!waits.has_stalled(this));
    }

    #[test]
    fn a_description_is_one_short_line() {
        assert_eq!(short_line("a\nb\n"), "a b");
        assert_eq!(short_line(&"é".repeat(500)), "é".repeat(200) + "…");
    }
}
