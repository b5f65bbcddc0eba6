//! Renders the agenda: in full on request, and otherwise only what is due, below the verdict.

use backlings_base::text::{self, count, minutes};
use backlings_study::agenda::{Agenda, Focus, NextTask};
use backlings_ui::layout::{Layout, Priority, list_within};
use backlings_ui::week::{self, View};
use backlings_ui::{Mark, Style, Tone, agenda as words, recap};

use super::line::justify;
use crate::keybindings::{Action, key_name};
use crate::session::{AgendaPanel, Session};

/// In a wider list, the minutes would be too far from their titles.
const MAX_WIDTH: usize = 100;

/// Returns at most `rows` lines, so that the agenda never crowds out the verdict.
pub(super) fn lines(session: &Session, rows: usize) -> Vec<String> {
    let Some(agenda) = &session.agenda else {
        return Vec::new();
    };
    if session.is_hint_shown() {
        return Vec::new();
    }

    if session.agenda_panel == AgendaPanel::Reminder {
        let panel = reminder(session, agenda);
        if panel.len() <= rows {
            return panel;
        }
    }

    if is_reminding(session) {
        let brief = brief(session, agenda);
        if brief.len() <= rows {
            return brief;
        }
    }
    Vec::new()
}

/// Whether work is due, and the learner has just come back or reached a milestone.
fn is_reminding(session: &Session) -> bool {
    let is_milestone = session.passed.as_ref().is_some_and(|it| it.is_milestone);
    let is_good_time = session.agenda_panel == AgendaPanel::Reminder || is_milestone;
    is_good_time && session.agenda.as_ref().and_then(words::due).is_some()
}

/// Renders what `backlings progress` says about the week, and everything that the learner can start.
pub(super) fn requested(session: &Session, agenda: &Agenda, rows: usize) -> Vec<String> {
    let style = &session.style;
    let width = session.size.width.min(MAX_WIDTH);

    let mut layout = match &agenda.focus {
        Focus::Finished { recap, .. } => recap::layout(recap, agenda, width, style),
        Focus::Week(_) | Focus::Interview { .. } => next_steps(agenda, width, style),
    };
    layout.gap();
    for entry in entries(session, agenda) {
        entry.add_to(&mut layout, session);
    }
    layout.fit(rows)
}

fn next_steps(agenda: &Agenda, width: usize, style: &Style) -> Layout {
    let view = View::of(agenda, style);
    let paragraph = |tone, text: &str| {
        let lines = text::wrap(text, width, "", "");
        let lines = lines.iter().filter(|line| !line.is_empty());
        lines.map(|line| style.paint(tone, line)).collect()
    };

    let mut layout = Layout::default();
    let map = agenda
        .week()
        .and_then(|week| week::map(&week.all_weeks, week.number, width, style));
    layout.add(Priority::High, Vec::from_iter(map));
    layout.add(Priority::Required, paragraph(Tone::Strong, &view.heading));
    layout.add(Priority::Required, paragraph(Tone::Info, &view.facts));

    for (priority, line) in view.item_lines(width.saturating_sub(2), style) {
        layout.add(priority, vec![format!("  {line}")]);
    }
    layout.add(
        Priority::High,
        paragraph(Tone::Info, &view.untouched_note()),
    );
    layout.add(Priority::Low, paragraph(Tone::Dim, &view.why));
    layout
}

/// Renders what is due, for a learner who has just come back.
fn reminder(session: &Session, agenda: &Agenda) -> Vec<String> {
    let style = &session.style;
    let title = style.strong(Tone::Info, "Today");
    let hide = style.paint(Tone::Dim, "Esc hide");

    let mut layout = Layout::default();
    layout.gap();
    layout.add(
        Priority::Required,
        vec![justify(&title, &hide, session.size.width, style)],
    );
    for entry in entries(session, agenda).iter().filter(|entry| entry.is_due) {
        entry.add_to(&mut layout, session);
    }
    layout.fit(usize::MAX)
}

/// A row of the panel.
struct Entry {
    action: Action,
    /// `None` if the action has nothing to offer.
    text: Option<String>,
    is_due: bool,
}

impl Entry {
    fn add_to(&self, layout: &mut Layout, session: &Session) {
        let Some(text) = &self.text else { return };
        let priority = match self.action {
            _ if self.is_due => Priority::High,
            Action::List | Action::GoTo => Priority::High,
            Action::Join | Action::ResumeSchedule => Priority::Medium,
            _ => Priority::Low,
        };
        let key = session.style.strong(Tone::Info, key_name(self.action));
        layout.add(priority, vec![format!("  {key}  {text}")]);
    }
}

fn entries(session: &Session, agenda: &Agenda) -> [Entry; 7] {
    let is_behind = agenda.minutes_behind().is_some();
    [
        Entry {
            action: Action::GoTo,
            text: session.destination().map(|name| format!("Go to {name}")),
            is_due: false,
        },
        Entry {
            action: Action::ResumeSchedule,
            text: is_behind.then(|| "Move your schedule to continue from today".into()),
            is_due: agenda.is_behind_after_break(),
        },
        Entry {
            action: Action::PlanTask,
            text: agenda.tasks.first().map(|task| plan_task(task, agenda)),
            is_due: agenda.tasks_due > 0,
        },
        Entry {
            action: Action::Review,
            text: review(agenda),
            is_due: agenda.review().is_some(),
        },
        Entry {
            action: Action::Quiz,
            text: agenda.cards_due.map(flashcards),
            is_due: agenda.cards_due.unwrap_or(0) > 0,
        },
        Entry {
            action: Action::List,
            text: unfinished(agenda, session.size.width),
            is_due: false,
        },
        Entry {
            action: Action::Join,
            text: skip_ahead(session, agenda),
            is_due: false,
        },
    ]
}

fn skip_ahead(session: &Session, agenda: &Agenda) -> Option<String> {
    if session.is_at_open_stage() && !session.offers_to_skip_stage() {
        return None;
    }
    let stage = agenda.stage_ahead()?;
    Some(format!("Stuck on the project? Skip ahead to {stage}"))
}

fn unfinished(agenda: &Agenda, width: usize) -> Option<String> {
    if agenda.unfinished.is_empty() {
        return None;
    }

    let names: Vec<String> = agenda.unfinished.iter().map(words::unfinished).collect();
    let room = width.saturating_sub("  l  Unfinished: ".len());
    Some(format!("Unfinished: {}", list_within(&names, ", ", room)))
}

fn plan_task(task: &NextTask, agenda: &Agenda) -> String {
    let what = words::work(&task.work);
    let lead = match (task.in_days, agenda.tasks_due) {
        (0, 0 | 1) => "Plan: the last task today is".into(),
        (0, left) => format!("Plan: {left} tasks today, starting with"),
        (days, _) => format!("Plan: done for today. Next, {}:", words::when(days)),
    };
    format!("{lead} {what} ({} min)", task.minutes)
}

/// Describes today's reviews or, without any, when the next one is due.
fn review(agenda: &Agenda) -> Option<String> {
    let Some(review) = agenda.review() else {
        if agenda.reviews_due > 0 {
            return Some("No reviews for today".into());
        }
        let when = words::when(agenda.next_review_in?);
        return Some(format!("No reviews due. The next one is {when}"));
    };

    let time = minutes(agenda.review_minutes());
    Some(match agenda.reviews_today.len() {
        0 => format!("Finish your review of {}", review.title),
        1 => format!("1 review for today: {} ({time})", review.title),
        due => format!(
            "{due} reviews for today ({time}), starting with {}",
            review.title
        ),
    })
}

fn flashcards(due: usize) -> String {
    match due {
        0 => "Learn new flashcards on the topics you have started".into(),
        due => format!("{} due", count(due, "flashcard")),
    }
}

/// Says in one sentence what is due.
fn brief(session: &Session, agenda: &Agenda) -> Vec<String> {
    let sign = format!("{} ", session.style.sign(Mark::Bullet));
    words::due(agenda).map_or_else(Vec::new, |it| {
        text::wrap(&it, session.size.width, &sign, "  ")
    })
}
