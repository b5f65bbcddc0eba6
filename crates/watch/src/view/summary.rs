//! Renders the welcome after a break, and the end of a week or of the roadmap.

use backlings_base::text;
use backlings_study::agenda::{Agenda, Focus};
use backlings_study::recap::Recap;
use backlings_ui::layout::{Layout, Priority};
use backlings_ui::{Tone, agenda as words, markdown, output, recap};

use crate::session::{Session, Summary};

/// Renders the summary in about `rows` lines, if one is on screen.
pub(super) fn screen(session: &Session, rows: usize) -> Option<Vec<String>> {
    let agenda = session.agenda.as_ref()?;
    let style = &session.style;
    let width = session.size.width;

    let layout = match (session.shown_summary(), &agenda.focus) {
        (Some(Summary::WelcomeBack { days_away }), _) => {
            let welcome = words::welcome_back(*days_away) + " Press Enter to continue.";
            let mut lines = text::fold_hanging(&style.paint(Tone::Info, welcome), width);
            let rows = rows.saturating_sub(lines.len());
            lines.extend(super::agenda::requested(session, agenda, rows));
            return Some(lines);
        }
        (Some(Summary::WeekEnded(ended)), _) => {
            let mut layout = recap::layout(ended, agenda, width, style);
            let how = style.paint(Tone::Info, "  Press Enter to continue.");
            layout.add(Priority::Required, vec![how]);
            layout
        }
        (None, Focus::Finished { recap, .. }) if session.finished && session.passed.is_none() => {
            ending(session, recap, agenda, width)
        }
        (None, _) => return None,
    };
    Some(layout.fit(rows))
}

/// Lays out the end of the roadmap. The course only congratulates a learner who has skipped nothing.
fn ending(session: &Session, recap: &Recap, agenda: &Agenda, width: usize) -> Layout {
    let mut layout = recap::layout(recap, agenda, width, &session.style);
    if recap.steps.skipped == 0 {
        let farewell = markdown::lines(&session.farewell, width, &session.style);
        layout.gap();
        layout.add(Priority::Medium, farewell);
    }
    layout
}

/// Renders the end of the roadmap for `watch --plain`, if the learner has come to it.
pub(super) fn ending_transcript(session: &Session) -> Option<Vec<String>> {
    let agenda = session.agenda.as_ref()?;
    let Focus::Finished { recap, .. } = &agenda.focus else {
        return None;
    };
    Some(ending(session, recap, agenda, output::page()).fit(usize::MAX))
}

/// Renders the summary for `watch --plain`, which has commands instead of keys.
pub(super) fn transcript(session: &Session) -> Vec<String> {
    let (Some(summary), Some(agenda)) = (&session.summary, &session.agenda) else {
        return Vec::new();
    };

    let width = output::page();
    let mut layout = match summary {
        Summary::WelcomeBack { days_away } => {
            let mut layout = Layout::default();
            let welcome = output::paragraph(&words::welcome_back(*days_away));
            layout.add(Priority::Required, welcome);
            layout
        }
        Summary::WeekEnded(ended) => recap::layout(ended, agenda, width, &session.style),
    };
    if agenda.is_behind_after_break() {
        layout.add(Priority::Required, output::paragraph(words::HOW_TO_RESUME));
    }
    layout.gap();
    layout.fit(usize::MAX)
}
