//! Renders a pass: the verdict, as much of the explanation as fits, and what comes next.

use backlings_base::text::{self, and_list, count};
use backlings_ui::markdown::preview::{self, Preview};
use backlings_ui::verdict::{self, Viewport};
use backlings_ui::{Mark, markdown};

use super::status::status;
use super::{key_row, notice};
use crate::session::{Notice, Pass, Session};

/// The maximum number of rows for the verdict on the pass screen: the headline, notes and
/// any output.
pub(super) const PASS_ROWS: usize = 8;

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
    lines.extend(last_stage_remark(session, pass));

    let next_up = next_up(session, pass);
    let key_rows = usize::from(!key_row::is_taken(session));
    let rows_above_next = rows.saturating_sub(next_up.len() + key_rows).max(1);
    lines.truncate(rows_above_next);

    let room = rows_above_next - lines.len();
    let source = markdown::without_title(&pass.after.text);
    let explanation = preview::beginning(source, width, room, &session.style);
    let offers = offers(session, pass, &explanation);

    // The explanation has a blank line on each side if it leaves room for them.
    let spare_rows = room - explanation.lines.len();
    if spare_rows > 1 && !explanation.lines.is_empty() {
        lines.push(String::new());
    }
    lines.extend(explanation.lines);
    if spare_rows > 0 {
        lines.push(String::new());
    }

    lines.extend(next_up);
    lines.extend(key_row::line(session, &offers));
    lines
}

/// Renders the verdict of a pass, without wrapping it.
pub(super) fn verdict_lines(session: &Session, pass: &Pass) -> Vec<String> {
    let view = pass.judged.view();
    let viewport = Viewport {
        width: None,
        height: Some(PASS_ROWS + verdict::note_table_rows(&view)),
        more: "",
    };
    verdict::lines(&view, viewport, &session.style)
}

/// Announces the end of a project while its last stage is being checked. A notice confirms it.
fn last_stage_remark(session: &Session, pass: &Pass) -> Vec<String> {
    let item = &session.items[pass.item];
    let Some(stage) = item.stage() else {
        return Vec::new();
    };
    if !stage.is_last || !session.sequence.is_waiting(&item.name) {
        return Vec::new();
    }

    let remark = format!(
        "That was the last stage. The {} project is finished once its check passes.",
        stage.project
    );
    notice::full_width(session, &Notice::good(remark))
}

/// After a project's first stage, shows how to run the new server and connect to it.
fn server_commands(session: &Session, pass: &Pass) -> Vec<String> {
    let item = &session.items[pass.item];
    let first_stage = item.stage().filter(|stage| stage.is_first);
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

/// Says how to continue, and which keys show what else there is to read.
fn offers(session: &Session, pass: &Pass, explanation: &Preview) -> Vec<String> {
    let mut offers = Vec::from_iter(how_to_continue(session, pass).map(String::from));

    let mut details = Vec::new();
    if explanation.rest.is_some() && explanation.lines.is_empty() {
        details.push("the explanation".into());
    } else if explanation.rest.is_some() {
        details.push("the rest".into());
    }
    let warnings = &pass.judged.verdict.diagnostics;
    if !warnings.is_empty() {
        details.push(count(warnings.len(), "warning"));
    }
    if !pass.advice.is_empty() {
        details.push(count(pass.advice.len(), "lint suggestion"));
    }
    if !details.is_empty() {
        offers.push(format!("a to read {}", and_list(&details)));
    }

    // The question comes last, so the answer is only offered once the whole explanation is on screen.
    if pass.after.answer.is_some() && explanation.rest.is_none() {
        offers.push("a twice for the answer".into());
    }
    offers
}

/// Renders the next exercise, or what keeps the learner from it.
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
            format!(
                "Only this {}'s check is left.",
                session.items[pass.item].noun()
            )
        }
        None if session.sequence.completion().skipped > 0 => {
            "Only the exercises that you skipped are left.".into()
        }
        None => "All exercises are done.".into(),
    };

    let mut lines = style.marked(Mark::Current, &headline, width);
    let remark = match session.ended_week() {
        Some(week) if pass.next.is_some() => Some(format!("That ends week {week}.")),
        _ if pass.moved => None,
        _ => status(session),
    };
    if let Some(remark) = remark {
        lines.extend(text::wrap(&remark, width, "  ", "  "));
    }
    lines
}

fn how_to_continue(session: &Session, pass: &Pass) -> Option<&'static str> {
    if pass.next.is_some() && session.ended_week().is_some() {
        Some("Enter to see what you built")
    } else if pass.moved {
        Some("Enter to open it")
    } else if !session.is_busy() && (pass.next.is_some() || session.finished) {
        Some("Enter to continue")
    } else {
        None
    }
}
