//! Renders the agenda: in full on request, and otherwise only what is due, below the verdict.

use backlings_base::text::{self, count, minutes};
use backlings_study::agenda::{Agenda, NextTask, Work};
use backlings_ui::agenda::DueKind;
use backlings_ui::layout::{Layout, Priority, list_within};
use backlings_ui::{Mark, Tone, agenda as words, week};

use super::justify;
use crate::keybindings::{Action, Key, key_name, name};
use crate::session::{AgendaPanel, Session};

/// In a wider list, the minutes would be too far from their titles.
const MAX_WIDTH: usize = 100;

/// The description of the key that moves the schedule.
pub(super) const RESUME: &str = "Move your schedule to continue from today";

/// Returns at most `rows` lines, so that the agenda never crowds out the verdict.
pub(super) fn lines(session: &Session, rows: usize) -> Vec<String> {
    let Some(agenda) = session.agenda.as_ref().filter(|_| !session.is_hint_shown()) else {
        return Vec::new();
    };
    let is_milestone = session.passed.as_ref().is_some_and(|it| it.is_milestone);
    let panel = (session.agenda_panel == AgendaPanel::Reminder)
        .then(|| panel(session, agenda).fit(usize::MAX));
    let brief = (panel.is_some() || is_milestone).then(|| brief(session, agenda));
    let fitting = panel.into_iter().chain(brief).find(|it| it.len() <= rows);
    fitting.unwrap_or_default()
}

/// Renders what takes the place of the verdict, if anything does: the week and everything that the
/// learner can start, if they asked for the agenda, or else a summary.
pub(super) fn screen(session: &Session, rows: usize) -> Option<Vec<String>> {
    let mut lines = if session.agenda_panel == AgendaPanel::Requested {
        requested(session, session.agenda.as_ref()?, rows)
    } else {
        super::summary::screen(session, rows)?
    };
    lines.resize(rows, String::new());
    Some(lines)
}

fn requested(session: &Session, agenda: &Agenda, rows: usize) -> Vec<String> {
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

fn panel(session: &Session, agenda: &Agenda) -> Layout {
    let (style, width) = (&session.style, session.size.width);
    let is_requested = session.agenda_panel == AgendaPanel::Requested;
    let (mut title, mut key) = (style.strong(Tone::Info, "Today"), name(Key::Escape));
    if is_requested {
        title += &format!(" {} {}", style.mark(Mark::Dot), words::standing(agenda));
        key = key_name(Action::Agenda);
    }
    let hide = style.paint(Tone::Dim, format!("{key} hide"));
    let title = style.cut(&title, width.saturating_sub(text::width(&hide) + 2));

    let mut layout = Layout::default();
    layout.gap();
    layout.add(
        Priority::Required,
        vec![justify(&title, &hide, width, style)],
    );

    let is_mock_next = agenda
        .tasks
        .first()
        .is_some_and(|it| matches!(it.work, Work::Mock(_)));
    let mock = agenda.mock.as_ref().filter(|_| !is_mock_next);
    let mock = mock.map(|it| format!("Practice with a {}", words::mock(it)));
    let task = agenda.tasks.first().map(|it| plan_task(it, agenda));
    let cards = agenda.cards_due.map(flashcards);
    let skip = agenda
        .stage_ahead()
        .filter(|_| session.current.details.code_offers.start.is_none())
        .map(|it| format!("Stuck on the project? Skip ahead to {it}"));
    let resume = agenda.minutes_behind().map(|_| RESUME.to_string());
    let entries = [
        (
            Action::ResumeSchedule,
            resume,
            agenda.is_behind_after_break(),
        ),
        (Action::PlanTask, task, agenda.tasks_due > 0),
        (Action::Review, review(agenda), agenda.review().is_some()),
        (Action::Quiz, cards, agenda.cards_due.unwrap_or(0) > 0),
        (Action::List, unfinished(agenda, width), false),
        (Action::Join, skip, false),
        (Action::Mock, mock, false),
    ];
    for (action, entry, is_due) in entries {
        let Some(entry) = entry else { continue };
        let priority = match action {
            _ if is_due => Priority::High,
            _ if !is_requested => continue,
            Action::List => Priority::High,
            Action::Join | Action::ResumeSchedule => Priority::Medium,
            _ => Priority::Low,
        };

        let key = style.strong(Tone::Info, key_name(action));
        layout.add(priority, vec![format!("  {key}  {entry}")]);
    }
    layout
}

fn unfinished(agenda: &Agenda, width: usize) -> Option<String> {
    if agenda.unfinished.is_empty() {
        return None;
    }

    let names = Vec::from_iter(agenda.unfinished.iter().map(words::unfinished));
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

pub(super) fn review(agenda: &Agenda) -> Option<String> {
    let Some(review) = agenda.review() else {
        if agenda.reviews_due > 0 {
            return Some(format!(
                "No reviews for today; {} can wait",
                agenda.reviews_due
            ));
        }
        let when = words::when(agenda.next_review_in?);
        return Some(format!("No reviews due. The next one is {when}"));
    };

    let time = minutes(agenda.review_minutes());
    Some(match agenda.reviews_today.len() {
        0 => format!("Finish your review of {}", review.title),
        1 => format!("1 review due: {} ({time})", review.title),
        due => format!("{due} reviews due ({time}), starting with {}", review.title),
    })
}

fn flashcards(due: usize) -> String {
    match due {
        0 => "Learn new flashcards on the topics you have started".into(),
        due => format!("{} due", count(due, "flashcard")),
    }
}

fn brief(session: &Session, agenda: &Agenda) -> Vec<String> {
    let key = |kind| {
        let action = match kind {
            DueKind::Reviews => Action::Review,
            DueKind::Flashcards => Action::Quiz,
            DueKind::PlanTasks => Action::PlanTask,
        };
        format!(" (press {})", key_name(action))
    };
    let sign = format!("{} ", session.style.sign(Mark::Bullet));
    words::due(agenda, key).map_or_else(Vec::new, |it| {
        text::wrap(&it, session.size.width, &sign, "  ")
    })
}
