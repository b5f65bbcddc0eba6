//! Renders the welcome after a break, and the end of a week or of the roadmap.

use backlings_base::text;
use backlings_study::agenda::{Agenda, Focus};
use backlings_ui::layout::{Layout, Priority, list_within};
use backlings_ui::{Mark, Tone, agenda as words, markdown, output, recap};

use crate::keybindings::{Action, key_name};
use crate::session::{Session, Summary};

/// Renders the summary in about `rows` lines, if one is on screen.
pub(super) fn screen(session: &Session, rows: usize) -> Option<Vec<String>> {
    let agenda = session.agenda.as_ref()?;
    let style = &session.style;
    let width = session.size.width;

    let layout = match (session.shown_summary(), &agenda.focus) {
        (Some(Summary::WelcomeBack { days_away }), _) => {
            let mut layout = where_you_stopped(session, agenda, *days_away, width);
            layout.gap();
            add_keys(&mut layout, session, agenda);
            layout
        }
        (Some(Summary::WeekEnded(ended)), _) => {
            let mut layout = recap::layout(ended, agenda, width, style);
            let how = style.paint(Tone::Info, "  Press Enter to continue.");
            layout.add(Priority::Required, vec![how]);
            layout
        }
        (None, Focus::Finished { recap, .. }) if session.finished && session.passed.is_none() => {
            let mut layout = recap::layout(recap, agenda, width, style);
            layout.gap();
            layout.add(
                Priority::Medium,
                markdown::lines(&session.farewell, width, style),
            );
            layout
        }
        (None, _) => return None,
    };
    Some(layout.fit(rows))
}

/// Renders the summary for `watch --plain`, which has commands instead of keys.
pub(super) fn transcript(session: &Session) -> Vec<String> {
    let (Some(summary), Some(agenda)) = (&session.summary, &session.agenda) else {
        return Vec::new();
    };

    let width = output::page();
    let mut layout = match summary {
        Summary::WelcomeBack { days_away } => where_you_stopped(session, agenda, *days_away, width),
        Summary::WeekEnded(ended) => recap::layout(ended, agenda, width, &session.style),
    };
    if agenda.is_behind_after_break() {
        layout.add(Priority::Required, output::paragraph(words::HOW_TO_RESUME));
    }
    layout.gap();
    layout.fit(usize::MAX)
}

/// Lays out the greeting for a learner who returns after a break.
fn where_you_stopped(session: &Session, agenda: &Agenda, days_away: usize, width: usize) -> Layout {
    let style = &session.style;
    let one_line = |line: String| vec![style.cut(&line, width).into_owned()];

    let mut layout = Layout::default();
    let welcome = style.paint(Tone::Strong, words::welcome_back(days_away));
    layout.add(Priority::Required, text::fold_hanging(&welcome, width));

    if let Focus::Week(week) = &agenda.focus
        && let Some(number) = week.number
    {
        let place = format!(
            "You stopped in week {number} of {}: {}",
            week.total, week.theme
        );
        layout.add(Priority::High, one_line(place));
    }

    let item = session.item();
    let progress = agenda.unfinished.iter().find(|it| it.name == item.name);
    let name = match progress {
        Some(started) => format!("{} ({})", item.name, started.state()),
        None => item.name.clone(),
    };
    let sign = style.sign(Mark::Current);
    layout.add(
        Priority::Required,
        one_line(format!("{sign} {name}: {}", item.title)),
    );

    let other_unfinished: Vec<String> = agenda
        .unfinished
        .iter()
        .filter(|other| other.name != item.name)
        .map(words::unfinished)
        .collect();
    if !other_unfinished.is_empty() {
        let prefix = format!("{} Unfinished: ", style.sign(Mark::Started));
        let names = list_within(
            &other_unfinished,
            ", ",
            width.saturating_sub(text::width(&prefix)),
        );
        layout.add(Priority::Medium, one_line(prefix + &names));
    }
    layout
}

/// Adds the keys that the welcome screen offers.
fn add_keys(layout: &mut Layout, session: &Session, agenda: &Agenda) {
    let mut add = |priority, action, label: &str| {
        let key = session.style.strong(Tone::Info, key_name(action));
        let prefix = format!("  {}  ", text::pad(&key, "Enter".len()));
        let indent = " ".repeat(text::width(&prefix));
        layout.add(
            priority,
            text::wrap(label, session.size.width, &prefix, &indent),
        );
    };

    add(
        Priority::Required,
        Action::Continue,
        "Continue where you stopped",
    );
    if agenda.minutes_behind().is_some() {
        add(
            Priority::Required,
            Action::ResumeSchedule,
            super::agenda::RESUME,
        );
    }
    if agenda.review().is_some()
        && let Some(reviews) = super::agenda::review(agenda)
    {
        add(Priority::High, Action::Review, &reviews);
    }
    add(Priority::Medium, Action::Agenda, "See your next steps");
}
