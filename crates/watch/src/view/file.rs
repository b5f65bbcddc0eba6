//! Names the file to edit, which is on the screen however small the terminal is.

use backlings_base::{paths, text};
use backlings_ui::Mark;

use super::line::justify;
use crate::session::Session;

/// Returns the path of the file to edit, relative to the workspace.
fn file(session: &Session) -> String {
    if let Some(file) = session.file_of_part() {
        return file;
    }

    match &session.current.details.first_file {
        Some(first_file) if session.is_not_started() => first_file.clone(),
        _ => session.item().path.clone(),
    }
}

/// Renders the file's whole path. A long one continues on a second row.
pub(super) fn lines(session: &Session) -> Vec<String> {
    let width = session.size.width;
    let file = file(session);
    let whole = paths::shown(&file);
    let link_to = |text: &str| session.style.link(&session.root.join(&file), text);

    let label = if session.is_previous_pass_shown() {
        "Next: "
    } else {
        ""
    };
    let room = width.saturating_sub(label.len());
    if text::width(&whole) <= room {
        return vec![format!("{label}{}", link_to(&whole))];
    }

    // The second row keeps the file's directory, so that an editor can find the file from that row alone.
    let separators = whole.rmatch_indices(['/', '\\']).skip(1);
    let halves = separators
        .map(|(offset, _)| whole.split_at(offset + 1))
        .find(|(start, end)| text::width(start) <= room && text::width(end) <= width);
    match halves {
        Some((start, end)) => vec![format!("{label}{}", link_to(start)), link_to(end)],
        None => vec![format!("{label}{}", link(session, room))],
    }
}

/// Renders the file's path as a link, without its leading directories if it is too long. The end of
/// the path is then a word of its own, which an editor's file search accepts.
fn link(session: &Session, columns: usize) -> String {
    let style = &session.style;
    let file = file(session);
    let cut = style.mark(Mark::Cut);

    let whole = paths::shown(&file);
    let shown = match style.shorten_path(&whole, columns) {
        Some(shortened) => shortened.replace(&format!("{cut}/"), &format!("{cut} ")),
        None => {
            let name = file.rsplit('/').next().unwrap_or(&file);
            style.cut(name, columns).into_owned()
        }
    };

    style.link(&session.root.join(&file), &shown)
}

/// Renders the link with `fact` at the far end of the same row, shortening the path to make room.
pub(super) fn link_beside(session: &Session, fact: &str) -> String {
    let width = session.size.width;
    let room = width.saturating_sub(text::width(fact) + 2);
    justify(&link(session, room), fact, width, &session.style)
}
