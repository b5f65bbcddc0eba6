//! Renders the agenda: in full on request, and otherwise only what is due, below the verdict.

use backlings_base::text::{self, count, minutes};
use backlings_study::agenda::{Agenda, NextTask, Work};
use backlings_ui::layout::{Layout, Priority, list_within};
use backlings_ui::{Mark, Tone, agenda as words, week};

use super::line::justify;
use crate::keybindings::{Action, Key, key_name, name};
use crate::session::{AgendaPanel, Session};

/// In a wider list, the minutes would be too far from their titles.
const MAX_WIDTH: usize = 100;

/// The description of the key that moves the schedule.
pub(super) const RESUME: &str = "Move your schedule to continue from today";

/// Returns at most `rows` lines, so that the agenda never crowds out the verdict.
pub(super) fn lines(session: &Session, rows: usize) -> Vec<String> {
    let Some(agenda) = &session.agenda else {
        return Vec::new();
    };
    if session.is_hint_shown() {
        return Vec::new();
    }

    if session.agenda_panel == AgendaPanel::Reminder {
        let panel = panel(session, agenda).fit(usize::MAX);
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
pub(super) fn is_reminding(session: &Session) -> bool {
    let is_milestone = session.passed.as_ref().is_some_and(|it| it.is_milestone);
    let is_good_time = session.agenda_panel == AgendaPanel::Reminder || is_milestone;
    is_good_time && session.agenda.as_ref().and_then(words::due).is_some()
}

/// Renders the week and everything that the learner can start, for when they ask for the agenda.
pub(super) fn requested(session: &Session, agenda: &Agenda, rows: usize) -> Vec<String> {
    let width = session.size.width.min(MAX_WIDTH);
    let panel_rows = panel(session, agenda).fit(rows * 2 / 5).len();
    let mut lines = week::lines(
        agenda,
        width,
        rows.saturating_sub(panel_rows),
        &session.style,
    );

    // The panel is of no use without an entry below its title.
    match rows.saturating_sub(lines.len()) {
        0 | 1 => lines.extend(brief(session, agenda)),
        room => lines.extend(panel(session, agenda).fit(room)),
    }
    lines
}

/// Lays out the agenda. Entries that aren't due only appear if the learner asked for it.
fn panel(session: &Session, agenda: &Agenda) -> Layout {
    let is_requested = session.agenda_panel == AgendaPanel::Requested;

    let mut layout = Layout::default();
    layout.gap();
    layout.add(Priority::Required, vec![panel_title(session, agenda)]);

    for entry in entries(session, agenda) {
        let Some(text) = entry.text else { continue };
        if !entry.is_due && !is_requested {
            continue;
        }

        let priority = match entry.action {
            _ if entry.is_due => Priority::High,
            Action::List => Priority::High,
            Action::Join | Action::ResumeSchedule => Priority::Medium,
            _ => Priority::Low,
        };
        let key = session.style.strong(Tone::Info, key_name(entry.action));
        layout.add(priority, vec![format!("  {key}  {text}")]);
    }
    layout
}

fn panel_title(session: &Session, agenda: &Agenda) -> String {
    let style = &session.style;
    let width = session.size.width;

    let mut title = style.strong(Tone::Info, "Today");
    let mut key = name(Key::Escape);
    if session.agenda_panel == AgendaPanel::Requested {
        title += &format!(" {} {}", style.mark(Mark::Dot), words::standing(agenda));
        key = key_name(Action::Agenda);
    }

    let hide = style.paint(Tone::Dim, format!("{key} hide"));
    let title = style.cut(&title, width.saturating_sub(text::width(&hide) + 2));
    justify(&title, &hide, width, style)
}

/// A row of the panel.
struct Entry {
    action: Action,
    /// `None` if the action has nothing to offer.
    text: Option<String>,
    is_due: bool,
}

fn entries(session: &Session, agenda: &Agenda) -> [Entry; 7] {
    [
        Entry {
            action: Action::ResumeSchedule,
            text: agenda.minutes_behind().map(|_| RESUME.to_string()),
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
        Entry {
            action: Action::Mock,
            text: mock_practice(agenda),
            is_due: false,
        },
    ]
}

fn skip_ahead(session: &Session, agenda: &Agenda) -> Option<String> {
    if session.current.details.code_offers.start.is_some() {
        return None;
    }
    let stage = agenda.stage_ahead()?;
    Some(format!("Stuck on the project? Skip ahead to {stage}"))
}

fn mock_practice(agenda: &Agenda) -> Option<String> {
    let next_task = agenda.tasks.first();
    if next_task.is_some_and(|task| matches!(task.work, Work::Mock(_))) {
        return None;
    }
    let mock = agenda.mock.as_ref()?;
    Some(format!("Practice with a {}", words::mock(mock)))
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
pub(super) fn review(agenda: &Agenda) -> Option<String> {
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

/// Says what is due. The key bar has the key for the rest.
fn brief(session: &Session, agenda: &Agenda) -> Vec<String> {
    let sign = format!("{} ", session.style.sign(Mark::Bullet));
    words::due(agenda).map_or_else(Vec::new, |it| {
        text::wrap(&it, session.size.width, &sign, "  ")
    })
}
