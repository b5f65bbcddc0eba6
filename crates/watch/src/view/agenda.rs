//! Renders the agenda below the verdict: in full on request and when something is due, and
//! briefly after a chapter or a review.

use backlings_base::text::{self, count};
use backlings_study::agenda::{Agenda, NextTask, Work};
use backlings_ui::agenda::DueKind;
use backlings_ui::{Mark, Tone, agenda as words};

use super::justify;
use crate::input::keybindings::{Action, Key, key_name, name};
use crate::session::{AgendaPanel, Milestone, Session};

/// Returns at most `rows` lines, so that the agenda never crowds out the verdict.
pub(super) fn lines(session: &Session, rows: usize) -> Vec<String> {
    let has_hint = !session.hints.is_empty() && !session.hint_dismissed;
    let Some(agenda) = session.agenda.as_ref().filter(|_| !has_hint) else {
        return Vec::new();
    };
    let milestone = session.passed.as_ref().and_then(|pass| pass.milestone);
    let full = (session.agenda_panel != AgendaPanel::Closed).then(|| full(session, agenda));
    let brief = (full.is_some() || milestone.is_some()).then(|| brief(session, agenda, milestone));
    let fitting = full.into_iter().chain(brief).find(|it| it.len() <= rows);
    fitting.unwrap_or_default()
}

fn full(session: &Session, agenda: &Agenda) -> Vec<String> {
    let (style, width, item) = (&session.style, session.size.width, session.item());
    let place = item.chapter.as_ref().map_or(&item.topic, |it| &it.title);
    let title = format!(
        "{} {dot} {} {dot} {place}",
        style.strong(Tone::Info, "Today"),
        words::standing(agenda),
        dot = style.mark(Mark::Dot),
    );
    let key = match session.agenda_panel {
        AgendaPanel::Requested => key_name(Action::Agenda),
        _ => name(Key::Escape),
    };
    let hide = style.paint(Tone::Dim, format!("{key} hide"));
    let title = style.cut(&title, width.saturating_sub(text::width(&hide) + 2));
    let mut lines = vec![String::new(), justify(&title, &hide, width, style)];
    let is_mock_next = matches!(&agenda.task, Some(task) if matches!(task.work, Work::Mock(_)));
    let mock = agenda.mock.as_ref().filter(|_| !is_mock_next);
    let task = agenda.task.as_ref();
    let entries = [
        (Action::PlanTask, task.map(|it| plan_task(it, agenda))),
        (Action::Review, review(agenda)),
        (Action::Quiz, agenda.cards_due.map(flashcards)),
        (
            Action::Mock,
            mock.map(|it| format!("Practice with a {}", words::mock(it))),
        ),
    ];
    for (action, entry) in entries {
        let key = style.strong(Tone::Info, key_name(action));
        lines.extend(entry.map(|entry| format!("  {key}  {entry}")));
    }
    lines
}

fn plan_task(task: &NextTask, agenda: &Agenda) -> String {
    let what = match &task.work {
        Work::Exercise { title, .. } => title.clone(),
        Work::Reading { title, .. } => format!("the chapter {title}"),
        Work::Review(review) => format!("a review of {}", review.title),
        Work::Mock(mock) => format!("a {}", words::mock(mock)),
        Work::Rehearsal(_) => "a rehearsal of your stories".into(),
    };
    let lead = match (task.in_days, agenda.tasks_due) {
        (0, 0 | 1) => "Plan: the last task today is".into(),
        (0, left) => format!("Plan: {left} tasks today, starting with"),
        (days, _) => format!("Plan: done for today. Next, {}:", words::when(days)),
    };
    format!("{lead} {what} ({} min)", task.minutes)
}

fn review(agenda: &Agenda) -> Option<String> {
    let Some(review) = &agenda.review else {
        let when = words::when(agenda.next_review_in?);
        return Some(format!("No reviews due. The next one is {when}"));
    };
    Some(match agenda.reviews_due {
        0 => format!("Finish your review of {}", review.title),
        1 => format!("1 review due: {}", review.title),
        due => format!("{due} reviews due, starting with {}", review.title),
    })
}

fn flashcards(due: usize) -> String {
    match due {
        0 => "Learn new flashcards on what you have studied".into(),
        due => format!("{} due", count(due, "flashcard")),
    }
}

fn brief(session: &Session, agenda: &Agenda, milestone: Option<Milestone>) -> Vec<String> {
    let key = |kind| {
        let action = match kind {
            DueKind::Reviews => Action::Review,
            DueKind::Flashcards => Action::Quiz,
            DueKind::PlanTasks => Action::PlanTask,
        };
        format!(" (press {})", key_name(action))
    };
    let is_chapter = milestone == Some(Milestone::Chapter);
    let sentences = [
        is_chapter.then(|| "You finished the section.".into()),
        Some(format!("{}.", words::standing(agenda))),
        words::due(agenda, key),
    ];
    let message = Vec::from_iter(sentences.into_iter().flatten()).join(" ");
    let sign = format!("{} ", session.style.sign(Mark::Bullet));
    text::wrap(&message, session.size.width, &sign, "  ")
}
