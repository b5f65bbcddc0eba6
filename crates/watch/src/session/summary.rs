//! The screens that come between exercises: the welcome after a break, and the end of a week.

use backlings_study::recap::Recap;

use super::{AgendaPanel, Effect, Session};
use crate::keybindings::{self, Action, Key};

/// A screen that covers the current exercise until the next key or save.
#[derive(Clone, Debug)]
pub enum Summary {
    WelcomeBack { days_away: usize },
    WeekEnded(Box<Recap>),
}

impl Session {
    /// Returns the summary, unless it waits for a pass to be dismissed or for the agenda.
    pub(crate) fn shown_summary(&self) -> Option<&Summary> {
        if self.is_pass_shown() || self.is_part_pass_shown() || self.agenda.is_none() {
            return None;
        }
        self.summary.as_ref()
    }

    /// Whether a summary or the agenda takes the place of the exercise, so that q closes it.
    pub(crate) fn is_covered_by_report(&self) -> bool {
        self.shown_summary().is_some() || self.agenda_panel == AgendaPanel::Requested
    }

    /// Returns the number of the week that the pass on screen has ended.
    pub(crate) fn ended_week(&self) -> Option<u32> {
        match &self.summary {
            Some(Summary::WeekEnded(recap)) => recap.week,
            Some(Summary::WelcomeBack { .. }) | None => None,
        }
    }

    /// Closes the summary. Unless the key only means "continue" or "back", it also has its usual action.
    pub(super) fn leave_summary(&mut self, key: Key) -> Vec<Effect> {
        let action = keybindings::action(key);
        self.summary = None;

        match action {
            Some(Action::Continue | Action::Quit) | None => Vec::new(),
            Some(action) => self.act(action),
        }
    }
}
