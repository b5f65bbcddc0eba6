//! Names the file to edit, which is on the screen however small the terminal is.

use backlings_base::{paths, text};

use super::line::justify;
use crate::session::Session;

/// Renders the file's path as a link, without its leading directories if it is too long.
pub(super) fn link(session: &Session, columns: usize) -> String {
    let style = &session.style;
    let file = session.file_of_part();
    let file = file.as_ref().unwrap_or(&session.item().path);

    let whole = paths::shown(file);
    let shown = match style.shorten_path(&whole, columns) {
        Some(shortened) => shortened,
        None => {
            let name = file.rsplit('/').next().unwrap_or(file);
            style.cut(name, columns).into_owned()
        }
    };

    style.link(&session.root.join(file), &shown)
}

/// Renders the link with `fact` at the far end of the same row, shortening the path to make room.
pub(super) fn link_beside(session: &Session, fact: &str) -> String {
    let width = session.size.width;
    let room = width.saturating_sub(text::width(fact) + 2);
    justify(&link(session, room), fact, width, &session.style)
}

/// Like [`link_beside`], but leaves out the fact if only the whole path fits. A terminal without
/// hyperlinks can still recognize a whole path.
pub(super) fn link_before(session: &Session, fact: &str) -> String {
    let width = session.size.width;
    let whole = link(session, usize::MAX);
    if text::width(&whole) <= width {
        justify(&whole, fact, width, &session.style)
    } else {
        link_beside(session, fact)
    }
}
