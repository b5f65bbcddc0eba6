//! Shows the agenda, and starts the things on it.

use backlings_study::agenda::{Agenda, Focus, MockChoice, Review, Work};

use super::{Effect, Kind, Notice, Overlay, Question, Session, Summary};

/// Why the agenda is loaded. It is loaded again for every key, because the day may have changed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Purpose {
    /// Greet a learner who is coming back.
    Greet,
    /// Like `Greet`, but also say where they stopped if they have had a break, or their roadmap has ended.
    Welcome,
    /// Keep it up to date after a pass.
    Refresh,
    /// Show it on request.
    Show,
    /// Start the first review that is due.
    Review,
    /// Start the interview plan's next task.
    PlanTask,
}

/// Whether the agenda is on screen, and why.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AgendaPanel {
    Closed,
    /// Something is due. The panel only gets the rows that the first failure leaves free.
    Reminder,
    /// The learner asked for it, so it takes the place of the verdict.
    Requested,
}

/// A command that takes over the terminal until it ends.
#[derive(Clone, Debug)]
pub enum Practice {
    /// `backlings quiz`.
    Quiz,
    /// `backlings mock coding` or `backlings mock design`.
    Mock(MockChoice),
}

impl Session {
    /// Does what the agenda was loaded for, or says why there is nothing to start.
    pub(super) fn agenda_loaded(&mut self, agenda: Agenda, purpose: Purpose) -> Vec<Effect> {
        self.agenda = Some(agenda.clone());
        let why_not = match purpose {
            Purpose::Greet | Purpose::Welcome => {
                self.greet(&agenda, purpose);
                return Vec::new();
            }
            Purpose::Refresh => {
                self.refresh_list();
                return Vec::new();
            }
            Purpose::Show => {
                self.agenda_panel = AgendaPanel::Requested;
                self.current.hint_dismissed = true;
                return Vec::new();
            }
            Purpose::Review => match agenda.review() {
                Some(review) => return self.start(Work::Review(review.clone())),
                None if agenda.reviews_due > 0 => {
                    "No more reviews are suggested today. `backlings review --all` lists the others."
                }
                None => "No reviews due. Run `backlings review --all` to see upcoming reviews.",
            },
            Purpose::PlanTask => match agenda.tasks.into_iter().next() {
                Some(task) => return self.start(task.work),
                None => "You have no planned tasks. `backlings plan` plans for an interview.",
            },
        };
        self.notice = Some(Notice::info(why_not));
        Vec::new()
    }

    fn greet(&mut self, agenda: &Agenda, purpose: Purpose) {
        let has_ended = matches!(agenda.focus, Focus::Finished { .. });
        let is_over = self.is_done(self.item()) || self.item().is_skipped;
        let has_nothing_open = is_over && agenda.reviews_begun.is_empty();

        if purpose == Purpose::Welcome && has_ended && has_nothing_open {
            self.agenda_panel = AgendaPanel::Requested;
        } else if agenda.has_work_due() || agenda.is_behind_after_break() {
            self.agenda_panel = AgendaPanel::Reminder;
        }
        if purpose == Purpose::Welcome
            && let Some(days_away) = agenda.days_away
        {
            self.summary = Some(Summary::WelcomeBack { days_away });
        }
    }

    /// Returns the learner's position in the schedule, unless a break has put them behind.
    pub(crate) fn shown_schedule_status(&self) -> Option<&str> {
        if self
            .agenda
            .as_ref()
            .is_some_and(Agenda::is_behind_after_break)
        {
            return None;
        }
        self.schedule_status.as_deref()
    }

    /// Whether the screen shows a pass whose exercise can be queued for review.
    pub(crate) fn offers_review(&self) -> bool {
        let passed = self.passed.as_ref().map(|pass| &self.items[pass.item].kind);
        matches!(passed, Some(Kind::Stub | Kind::Incident))
    }

    /// Starts a task from the agenda. Asks first if that resets an exercise or starts a clock.
    fn start(&mut self, work: Work) -> Vec<Effect> {
        match work {
            Work::Exercise { name, .. }
            | Work::Review(Review {
                name,
                is_begun: true,
                ..
            }) => return self.open_exercise(name),
            Work::Reading { section, .. } => {
                return vec![
                    Effect::LoadReading(section),
                    Effect::LoadAgenda(Purpose::Refresh),
                ];
            }
            Work::Review(review) => self.overlay = Some(Overlay::Confirm(Question::Review(review))),
            Work::Mock(sheet @ MockChoice::CapacitySheet { .. }) => {
                return vec![Effect::Practice(Practice::Mock(sheet))];
            }
            Work::Mock(mock) => self.overlay = Some(Overlay::Confirm(Question::Mock(mock))),
            Work::Rehearsal(instructions) => self.notice = Some(Notice::info(instructions)),
        }
        Vec::new()
    }

    /// Switches to an exercise, which doesn't have to be in the list.
    pub(super) fn open_exercise(&mut self, name: String) -> Vec<Effect> {
        self.agenda_panel = AgendaPanel::Closed;
        match self.find(&name) {
            Some(item) => self.go(item),
            None => vec![Effect::Add(name)],
        }
    }

    /// Whether the item belongs to a chapter in which every listed exercise is done.
    pub(super) fn is_chapter_done(&self, item: usize) -> bool {
        let item = &self.items[item];
        let mut chapter = self.items.iter().filter(|it| it.chapter == item.chapter);
        item.chapter.is_some()
            && !self.is_extra(item)
            && chapter.all(|it| self.is_done(it) || self.is_extra(it))
    }
}
