//! Names the file to edit, which is on the screen however small the terminal is.

use backlings_base::{paths, text};
use backlings_ui::Mark;

use super::layout;
use crate::session::Session;

/// In a lower terminal, a path's second row would cut off the first failure.
const MIN_HEIGHT_FOR_LONG_PATH: usize = 11;

/// Returns the path of the file to show, relative to the workspace.
fn file(session: &Session) -> String {
    if let Some(path) = passed_file(session) {
        return path.into();
    }
    if let Some(file) = session.file_of_part() {
        return file;
    }

    match &session.current.details.first_file {
        Some(first_file) if session.is_not_started() => first_file.clone(),
        _ => session.item().path.clone(),
    }
}

/// Returns the path of the exercise that has just passed, if the small frame still belongs to it.
fn passed_file(session: &Session) -> Option<&str> {
    let pass = session.passed.as_ref().filter(|pass| pass.moved)?;
    layout::is_small(session).then(|| session.items[pass.item].path.as_str())
}

/// Returns every path that the exercise may show. The frame has room for the longest, so it stays the
/// same when a save changes the path.
fn possible_files(session: &Session) -> Vec<String> {
    let mut files = vec![file(session)];
    if passed_file(session).is_none() {
        let details = &session.current.details;
        let item = session.item();

        files.push(item.path.clone());
        files.extend(details.first_file.clone());
        files.extend(
            details
                .parts
                .iter()
                .filter_map(|it| item.file_named(&it.title)),
        );
    }
    files
}

/// Says where the frame has the path, as seen from the body.
pub(super) fn direction(session: &Session) -> &'static str {
    if layout::is_small(session) {
        "above"
    } else {
        "below"
    }
}

/// The space that the frame reserves for the path.
pub(super) struct Space {
    pub(super) rows: usize,
    /// The columns that the path may take in the last of those rows.
    pub(super) last_width: usize,
    /// Whether the path has to be shortened, because the terminal is too low for a second row.
    pub(super) is_shortened: bool,
}

pub(super) fn space(session: &Session) -> Space {
    let files = possible_files(session);
    let paths = Vec::from_iter(files.iter().map(|file| whole_path(session, file)));
    let rows = paths.iter().map(Vec::len).max().unwrap_or(1);
    let last_rows = paths.iter().filter_map(|lines| lines.get(rows - 1));

    let is_shortened = rows > 1 && session.size.height < MIN_HEIGHT_FOR_LONG_PATH;
    Space {
        rows: if is_shortened { 1 } else { rows },
        last_width: last_rows.map(|row| text::width(row)).max().unwrap_or(0),
        is_shortened,
    }
}

/// Renders the path in exactly the rows of its [`space`], unless it has to be shortened.
pub(super) fn lines(session: &Session) -> Vec<String> {
    let mut lines = whole_path(session, &file(session));
    lines.resize(space(session).rows, String::new());
    lines
}

/// Renders the path in one row of at most `columns`.
pub(super) fn shortened(session: &Session, columns: usize) -> String {
    link(session, &file(session), columns)
}

/// Renders a file's whole path. A long one continues on a second row.
fn whole_path(session: &Session, file: &str) -> Vec<String> {
    let width = session.size.width;
    let whole = paths::shown(file);
    let link_to = |text: &str| session.style.link(&session.root.join(file), text);

    let is_next = session.is_previous_pass_shown() && passed_file(session).is_none();
    let label = if is_next { "Next: " } else { "" };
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
        None => vec![format!("{label}{}", link(session, file, room))],
    }
}

/// Renders the file's path as a link, without its leading directories if it is too long. The end of
/// the path is then a word of its own, which an editor's file search accepts.
fn link(session: &Session, file: &str, columns: usize) -> String {
    let style = &session.style;
    let cut = style.mark(Mark::Cut);

    let whole = paths::shown(file);
    let shown = match style.shorten_path(&whole, columns) {
        Some(shortened) => shortened.replace(&format!("{cut}/"), &format!("{cut} ")),
        None => {
            let name = file.rsplit('/').next().unwrap_or(file);
            style.cut(name, columns).into_owned()
        }
    };

    style.link(&session.root.join(file), &shown)
}
