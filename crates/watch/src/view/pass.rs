//! Renders a pass: the verdict, as much of the explanation as fits, and what comes next.

use backlings_base::text::{self, count};
use backlings_ui::{Mark, Tone, markdown};

use super::status::status;
use crate::session::{Pass, Session};

const THE_REST: &str = "the rest";

/// If there are too few rows, what comes next is kept, along with the first line of the verdict.
pub(super) fn lines(session: &Session, pass: &Pass, rows: usize) -> Vec<String> {
    let (style, width) = (&session.style, session.size.width);
    let wrapped = |line: &String| text::fold_hanging(line, width);
    let mut lines = Vec::from_iter(pass.lines.iter().flat_map(wrapped));
    lines.extend(server_commands(session, pass));
    let next_up = next_up(session, pass);
    let offers = |unread| {
        let offer = offers(pass, unread).join(" ");
        let rows = text::wrap(&offer, width, "", "")
            .into_iter()
            .filter(|it| !it.is_empty());
        Vec::from_iter(rows.map(|row| style.paint(Tone::Info, row)))
    };
    // The explanation has a blank line on each side.
    let room = |unread| rows.saturating_sub(lines.len() + 2 + offers(unread).len() + next_up.len());
    let mut explanation = markdown::lines(markdown::without_title(&pass.after.text), width, style);
    let unread = match room(Some(THE_REST)) {
        _ if explanation.len() <= room(None) => None,
        0 => Some("the explanation"),
        _ => Some(THE_REST),
    };
    explanation.truncate(room(unread));
    if let Some(last) = explanation
        .last_mut()
        .filter(|it| unread.is_some() && !it.is_empty())
    {
        *last += &format!(" {}", style.mark(Mark::Cut));
    }
    if !explanation.is_empty() {
        lines.push(String::new());
        lines.extend(explanation);
    }
    lines.extend(offers(unread));
    lines.push(String::new());
    lines.truncate(rows.saturating_sub(next_up.len()).max(1));
    lines.extend(next_up);
    lines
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

/// Says what else there is to read. `unread` names the part of the explanation that doesn't fit.
fn offers(pass: &Pass, unread: Option<&str>) -> Vec<String> {
    let counted = |all: &[String], noun| (!all.is_empty()).then(|| count(all.len(), noun));
    let parts = [
        unread.map(String::from),
        counted(&pass.warnings, "warning"),
        counted(&pass.advice, "lint suggestion"),
    ];
    let parts = Vec::from_iter(parts.into_iter().flatten());
    let details = parts.split_last().map(|parts| match parts {
        (only, []) => format!("Press a to read {only}."),
        (last, others) => format!("Press a to read {} and {last}.", others.join(", ")),
    });
    // The question comes last, so the answer is only offered once the whole explanation is on screen.
    let has_answer = pass.after.answer.is_some() && unread.is_none();
    let answer = has_answer.then(|| "Press y for the answer.".into());
    answer.into_iter().chain(details).collect()
}

/// Renders the next exercise and how to get there.
fn next_up(session: &Session, pass: &Pass) -> Vec<String> {
    let (style, width) = (&session.style, session.size.width);
    let what = pass.next.map_or("All exercises are done.".into(), |next| {
        let next = &session.items[next];
        format!(
            "Next: {} {} {}",
            next.name,
            style.mark(Mark::Dot),
            next.title
        )
    });
    let how = match status(session) {
        _ if pass.next.is_some() && session.ended_week().is_some() => session
            .ended_week()
            .map(|week| format!("That ends week {week}. Press Enter to see what you built.")),
        _ if pass.moved => Some("Press Enter to open it.".into()),
        None if pass.next.is_some() || session.finished => Some("Press Enter to continue.".into()),
        status => status,
    };
    let mut lines = style.marked(Mark::Current, &what, width);
    lines.extend(
        how.iter()
            .flat_map(|how| text::wrap(how, width, "  ", "  ")),
    );
    lines
}
