//! Teaches what the footer doesn't explain. Each tip appears once, when it becomes useful.

use backlings_course::Runner;
use backlings_judge::{OwnMain, VerdictKind};

use super::{AgendaPanel, Effect, Notice, Session};
use crate::keybindings::Action;

/// After this many failed saves of one exercise, it helps to try an input of one's own.
const SAVES_BEFORE_MAIN: usize = 2;
/// After this many failed saves of one exercise, it helps to work on one test at a time.
const SAVES_BEFORE_FOCUS: usize = 3;
/// Reviews and flashcards have little to offer until the learner has passed this many exercises.
const PASSES_BEFORE_AGENDA: usize = 6;

/// A key or a feature to teach.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tip {
    Agenda,
    Editor,
    Focus,
    Main,
}

impl Tip {
    /// Every tip. If several apply, the first one is shown and the others wait for a later verdict.
    pub const ALL: [Self; 4] = [Self::Agenda, Self::Editor, Self::Focus, Self::Main];

    /// Returns the name under which it is stored.
    pub fn name(self) -> &'static str {
        match self {
            Self::Agenda => "agenda",
            Self::Editor => "editor",
            Self::Focus => "focus",
            Self::Main => "main",
        }
    }

    fn notice(self, runner: Runner) -> Notice {
        match self {
            Self::Agenda => Notice::tip(
                Action::Agenda,
                "to see your progress and what to practice today",
            ),
            Self::Editor => Notice::tip(Action::Open, "to open your editor at the first error"),
            Self::Focus => Notice::tip(
                Action::Focus,
                "to run only the first failing test until it passes",
            ),
            Self::Main => Notice::info(match runner {
                Runner::Rust => "Tip: add a `fn main()` to try your own input on every save.",
                Runner::Go => "Tip: add a `func main()` to try your own input on every save.",
                Runner::Python => {
                    "Tip: to try your own input, add an `if __name__ == \"__main__\":` block."
                }
            }),
        }
    }
}

impl Session {
    /// Shows a tip below a new verdict, unless it would compete with anything else.
    pub(super) fn show_tip(&mut self) -> Option<Effect> {
        let is_quiet = self.interview.is_none()
            && self.overlay.is_none()
            && self.notice.is_none()
            && self.outcome.is_none()
            && self.deferred_notice.is_none()
            && self.agenda_panel == AgendaPanel::Closed
            && !self.is_hint_shown();
        let index = self.tips.iter().position(|&tip| self.is_useful(tip))?;
        let runner = self.current.verdict.as_ref().map(|it| it.verdict.runner);
        let notice = self.tips[index].notice(runner.unwrap_or_default());
        if !is_quiet || !self.layout.tip_fits(self, &notice) {
            return None;
        }
        self.notice = Some(notice);
        Some(Effect::RecordTip(self.tips.remove(index)))
    }

    fn is_useful(&self, tip: Tip) -> bool {
        // After the last pass, the result of the recheck would replace the tip.
        let is_pass = self.passed.as_ref().is_some_and(|it| it.next.is_some());
        let verdict = self.current.verdict.as_ref().map(|judged| &judged.verdict);
        match tip {
            Tip::Agenda => is_pass && self.sequence.completion().done >= PASSES_BEFORE_AGENDA,
            Tip::Editor => {
                verdict.is_some_and(|it| it.kind == VerdictKind::CompileFailed)
                    && self.has_editor
                    && self.location().is_some()
            }
            Tip::Focus => {
                verdict.is_some_and(|it| it.failures.iter().filter(|it| !it.is_todo()).count() > 1)
                    && self.current.failed_saves >= SAVES_BEFORE_FOCUS
            }
            Tip::Main => {
                let own_main = self.current.verdict.as_ref().map(|it| it.own_main);
                own_main == Some(OwnMain::Absent)
                    && verdict.is_some_and(|it| it.kind == VerdictKind::TestsFailed)
                    && self.current.failed_saves >= SAVES_BEFORE_MAIN
            }
        }
    }
}
