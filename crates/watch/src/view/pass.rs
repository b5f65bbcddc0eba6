//! Renders a pass: the verdict, as much of the explanation as fits, and what comes next.

use backlings_base::text::{self, and_list, count};
use backlings_ui::verdict::{self, Viewport};
use backlings_ui::{Mark, Tone, markdown};

use super::status::status;
use crate::session::{Pass, Session};

/// The maximum number of rows for the verdict on the pass screen: the headline, notes and
/// any output.
pub(super) const PASS_ROWS: usize = 8;

/// How much of the explanation is on screen.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Fit {
    Whole,
    Beginning,
    Nothing,
}

/// Renders the pass screen. If there are too few rows, what comes next is kept, along with the first
/// line of the verdict.
pub(super) fn lines(session: &Session, pass: &Pass, rows: usize) -> Vec<String> {
    let width = session.size.width;

    let mut lines: Vec<String> = verdict_lines(session, pass)
        .iter()
        .flat_map(|line| text::fold_hanging(line, width))
        .collect();
    match &pass.how_to_try {
        Some(how_to_try) => lines.extend(markdown::lines(how_to_try, width, &session.style)),
        None => lines.extend(server_commands(session, pass)),
    }
    let next_up = next_up(session, pass);

    // The explanation has a blank line on each side.
    let free_rows = rows.saturating_sub(lines.len() + 2 + next_up.len());
    let (explanation, fit) = fit_explanation(session, pass, free_rows);
    if !explanation.is_empty() {
        lines.push(String::new());
        lines.extend(explanation);
    }
    lines.extend(offer_lines(session, pass, fit));
    lines.push(String::new());

    let rows_above_next = rows.saturating_sub(next_up.len()).max(1);
    lines.truncate(rows_above_next);
    lines.extend(next_up);
    lines
}

/// Renders the verdict of a pass, without wrapping it.
pub(super) fn verdict_lines(session: &Session, pass: &Pass) -> Vec<String> {
    let viewport = Viewport {
        width: None,
        height: Some(PASS_ROWS + verdict::note_table_rows(&pass.verdict)),
        more: "",
    };
    verdict::lines(&pass.verdict, viewport, &session.style)
}

/// Renders as much of the explanation as fits in `rows`, leaving room for the offers below it.
fn fit_explanation(session: &Session, pass: &Pass, rows: usize) -> (Vec<String>, Fit) {
    let style = &session.style;
    let source = markdown::without_title(&pass.after.text);
    let mut lines = markdown::lines(source, session.size.width, style);

    // The offers mention what is left out, so their height depends on the fit.
    let rows_above_offers = |fit| rows.saturating_sub(offer_lines(session, pass, fit).len());
    if lines.len() <= rows_above_offers(Fit::Whole) {
        return (lines, Fit::Whole);
    }

    let fit = if rows_above_offers(Fit::Beginning) > 0 {
        Fit::Beginning
    } else {
        Fit::Nothing
    };
    lines.truncate(rows_above_offers(fit));
    if let Some(last_line) = lines.last_mut()
        && !last_line.is_empty()
    {
        *last_line += &format!(" {}", style.mark(Mark::Cut));
    }
    (lines, fit)
}

/// After a project's first stage, shows how to run the new server and connect to it.
fn server_commands(session: &Session, pass: &Pass) -> Vec<String> {
    let item = &session.items[pass.item];
    let first_stage = item.stage().filter(|stage| stage.number == Some(1));
    let Some(client) = first_stage.and_then(|stage| stage.client.as_ref()) else {
        return Vec::new();
    };

    let commands = [
        format!(
            "Run your server in a new terminal: `backlings serve {}`",
            item.name
        ),
        format!("Connect to it from another: `{client}`"),
    ];
    let render = |line: &String| markdown::lines(line, session.size.width, &session.style);
    commands.iter().flat_map(render).collect()
}

fn offer_lines(session: &Session, pass: &Pass, fit: Fit) -> Vec<String> {
    let offers = offers(pass, fit).join(" ");
    text::wrap(&offers, session.size.width, "", "")
        .into_iter()
        .filter(|line| !line.is_empty())
        .map(|line| session.style.paint(Tone::Info, line))
        .collect()
}

/// Says what else there is to read, and which keys show it.
fn offers(pass: &Pass, fit: Fit) -> Vec<String> {
    let mut offers = Vec::new();
    // The question comes last, so the answer is only offered once the whole explanation is on screen.
    if pass.after.answer.is_some() && fit == Fit::Whole {
        offers.push("Press y for the answer.".into());
    }

    let mut details = Vec::new();
    match fit {
        Fit::Whole => {}
        Fit::Beginning => details.push("the rest".into()),
        Fit::Nothing => details.push("the explanation".into()),
    }
    if !pass.warnings.is_empty() {
        details.push(count(pass.warnings.len(), "warning"));
    }
    if !pass.advice.is_empty() {
        details.push(count(pass.advice.len(), "lint suggestion"));
    }

    if !details.is_empty() {
        offers.push(format!("Press a to read {}.", and_list(&details)));
    }
    offers
}

/// Renders the next exercise and how to get there.
fn next_up(session: &Session, pass: &Pass) -> Vec<String> {
    let style = &session.style;
    let width = session.size.width;

    let headline = match pass.next {
        Some(index) => {
            let next = &session.items[index];
            format!(
                "Next: {} {} {}",
                next.name,
                style.mark(Mark::Dot),
                next.title
            )
        }
        None if session.sequence.is_waiting(&session.items[pass.item].name) => {
            "Only this stage's check is left.".into()
        }
        None => "All exercises are done.".into(),
    };

    let mut lines = style.marked(Mark::Current, &headline, width);
    if let Some(instruction) = how_to_continue(session, pass) {
        lines.extend(text::wrap(&instruction, width, "  ", "  "));
    }
    lines
}

fn how_to_continue(session: &Session, pass: &Pass) -> Option<String> {
    if pass.next.is_some()
        && let Some(week) = session.ended_week()
    {
        Some(format!(
            "That ends week {week}. Press Enter to see what you built."
        ))
    } else if pass.moved {
        Some("Press Enter to open it.".into())
    } else if let Some(status) = status(session) {
        Some(status)
    } else if pass.next.is_some() || session.finished {
        Some("Press Enter to continue.".into())
    } else {
        None
    }
}
