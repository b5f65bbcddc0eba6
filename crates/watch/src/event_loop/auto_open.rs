//! Decides when the current exercise opens in the editor by itself.
//!
//! Opening a file takes the keyboard's focus, so a key that was meant for watch mode would be typed
//! into the learner's code. It therefore waits until they are unlikely to press another one.

use std::time::Duration;

use super::Watch;
use crate::session::{Event, Session};

/// How long the learner has to stay at an exercise that they may only be browsing past.
const BROWSING_PAUSE: Duration = Duration::from_millis(1500);

/// An exercise's name and path. Its version in another language has another path.
type Place = (String, String);

/// Follows the learner from exercise to exercise.
#[derive(Default)]
pub(super) struct Arrivals {
    /// The current exercise, and the time from which it may be opened.
    current: Option<(Place, Duration)>,
    /// The latest exercise that was opened, by whatever means.
    opened: Option<Place>,
    was_pass_shown: bool,
}

impl Arrivals {
    /// Records where the learner is, and returns whether to open that exercise now. That is true at
    /// most once per arrival.
    fn observe(&mut self, session: &Session, now: Duration) -> bool {
        let place = place(session);
        let follows_pass = self.was_pass_shown || session.is_pass_shown();
        self.was_pass_shown = session.is_pass_shown();

        let opens_at = match &self.current {
            Some((last_place, opens_at)) if *last_place == place => *opens_at,
            // The learner may only be browsing past this exercise.
            Some(_) if !follows_pass => now + BROWSING_PAUSE,
            _ => now,
        };
        self.current = Some((place.clone(), opens_at));

        if session.is_being_edited() {
            self.settle(session);
        }
        let is_already_open = self.opened.as_ref() == Some(&place);
        if is_already_open || session.is_exercise_covered() || now < opens_at {
            return false;
        }
        self.opened = Some(place);
        true
    }

    /// Records that the learner has gone to the editor themselves for the exercise on screen.
    pub(super) fn settle(&mut self, session: &Session) {
        if !session.is_pass_shown() {
            self.opened = Some(place(session));
        }
    }
}

fn place(session: &Session) -> Place {
    let item = session.item();
    (item.name.clone(), item.path.clone())
}

impl Watch {
    pub(super) fn open_automatically(&mut self) {
        let is_leaving = self.end.is_some() || self.reload.is_some();
        if is_leaving {
            return;
        }
        let is_due = self.arrivals.observe(&self.session, self.started.elapsed());
        if !is_due {
            return;
        }

        // Another notice, such as the one at startup, may be on the screen.
        let notice = self.runner.open_automatically(self.session.current());
        self.events(notice.map(Event::LeadingNotice));
    }
}

#[cfg(test)]
mod tests {
    use backlings_judge::VerdictKind;

    use super::*;
    use crate::keybindings::Key;
    use crate::session::tests::TestSession;

    struct Learner {
        play: TestSession,
        arrivals: Arrivals,
    }

    impl Learner {
        /// Starts at the first exercise, which opens right away.
        fn new(advance: bool) -> Self {
            let mut learner = Self {
                play: TestSession::with(&[false; 4], advance),
                arrivals: Arrivals::default(),
            };
            assert!(learner.opens_at(0));
            learner
        }

        fn opens_at(&mut self, second: u64) -> bool {
            let now = Duration::from_secs(second);
            self.arrivals.observe(&self.play.session, now)
        }

        fn pass(&mut self) {
            self.play.event(Event::Saved);
            self.play.judged(VerdictKind::Passed);
            assert!(!self.opens_at(0));
        }
    }

    #[test]
    fn the_next_exercise_opens_once_the_pass_screen_is_left() {
        for advance in [true, false] {
            let mut learner = Learner::new(advance);
            learner.pass();
            assert!(!learner.opens_at(60));

            learner.play.key(Key::Enter);
            assert!(learner.opens_at(60));
            assert!(!learner.opens_at(120));
        }
    }

    #[test]
    fn a_chapter_keeps_the_keyboard_until_it_is_closed() {
        let mut learner = Learner::new(true);
        learner.pass();
        learner.play.key(Key::Enter);
        let chapter = crate::session::Source::Chapter("Text".into());
        learner.play.event(Event::Show(chapter, "Chapter".into()));
        assert!(!learner.opens_at(60));

        learner.play.keys("q");
        assert!(learner.opens_at(60));
    }

    #[test]
    fn browsing_only_opens_the_exercise_where_the_learner_stops() {
        let mut learner = Learner::new(true);
        for second in 1..=3 {
            assert!(!learner.opens_at(second));
            learner.play.keys("nn");
            assert!(!learner.opens_at(second));
        }
        assert!(learner.opens_at(5));
    }

    #[test]
    fn the_cursor_stays_where_it_is_in_a_file_that_is_being_edited() {
        for save in [Event::Saved, Event::SavedElsewhere(0)] {
            let mut learner = Learner::new(true);
            learner.pass();
            learner.play.event(save);
            assert!(!learner.opens_at(1));

            learner.play.judged(VerdictKind::TestsFailed);
            assert!(!learner.opens_at(60));
        }
    }
}
