//! Renders the overlays: the pager and the exercise list.

use backlings_base::text;
use backlings_ui::{Mark, Style, Tone, sanitize};

use super::status::status;
use super::{fit_keys, justify};
use crate::session::{Document, List, Pager, Search, Session, Show, unstyled};

/// In a narrower list, the status and the difficulty would leave no room for the title.
const MIN_WIDTH_FOR_FACTS: usize = 60;

pub(super) fn pager(session: &Session, pager: &Pager) -> Vec<String> {
    let (style, width) = (&session.style, session.size.width);
    let page = session.page();
    let end = (pager.top + page).min(pager.lines.len());
    let position = format!("{}-{} of {}", pager.top + 1, end, pager.lines.len());
    let position = if pager.lines.len() > page {
        position
    } else {
        String::new()
    };
    let title = status(session).map_or(pager.title.clone(), |status| {
        format!("{} ({status})", pager.title)
    });
    let title = style.strong(Tone::Info, title);
    let mut lines = Vec::from_iter(pager.lines.iter().skip(pager.top).take(page).cloned());
    let keys = match &pager.search {
        Some(search) => {
            highlight_matches(&mut lines, pager, style);
            search_line(session, pager, search)
        }
        None => fit_keys(pager_keys(session, pager), width, style),
    };
    framed(
        session,
        justify(&title, &style.paint(Tone::Dim, position), width, style),
        lines,
        keys,
    )
}

/// Returns the pager's keys. A narrow terminal leaves out the ones in the middle.
fn pager_keys(session: &Session, pager: &Pager) -> Vec<(String, &'static str)> {
    let in_editor = match session.document(&pager.source) {
        Some(Document::Solution(_)) => Some("compare in editor"),
        Some(Document::Text { .. }) => Some("view in editor"),
        None => None,
    };

    let mut keys = Vec::new();
    if session.has_editor {
        keys.extend(in_editor.map(|label| ("v", label)));
    }
    keys.extend([
        ("Space", "page"),
        ("arrows", "scroll"),
        ("/", "search"),
        ("q", "back"),
    ]);
    Vec::from_iter(keys.into_iter().map(|(key, label)| (key.into(), label)))
}

/// Marks the matches in the `visible` lines.
fn highlight_matches(visible: &mut [String], pager: &Pager, style: &Style) {
    for found in pager.matches() {
        let row = found.line.checked_sub(pager.top);
        if let Some(line) = row.and_then(|row| visible.get_mut(row)) {
            let mut text = unstyled(line);
            let marked = style.paint(Tone::Selected, &text[found.bytes.clone()]);
            text.replace_range(found.bytes, &marked);
            *line = text;
        }
    }
}

/// Renders the query, how often it was found, and the search's keys.
fn search_line(session: &Session, pager: &Pager, search: &Search) -> String {
    let style = &session.style;
    let cursor = if search.is_typing { "_" } else { "" };
    let found = match pager.matches().len() {
        0 if search.query.is_empty() => String::new(),
        0 => "not found".into(),
        total => format!("{} of {total}", total.min(search.selected + 1)),
    };
    let query = unstyled(&search.query);
    let field = format!("/{query}{cursor}  {}", style.paint(Tone::Dim, found));

    let keys = if search.is_typing {
        vec![("Enter".into(), "done"), ("Esc".into(), "clear")]
    } else {
        vec![("n/N".into(), "next/previous"), ("Esc".into(), "clear")]
    };
    let width = session.size.width;
    justify(&field, &fit_keys(keys, width, style), width, style)
}

pub(super) fn list(session: &Session, list: &List) -> Vec<String> {
    let (style, width) = (&session.style, session.size.width);
    let page = session.page();
    let what = match list.show {
        Show::All => "Exercises",
        Show::Done => "Completed exercises",
        Show::Pending => "Pending exercises",
        Show::Started => "Unfinished exercises",
    };
    let mut title = style.strong(Tone::Info, what);
    if list.typing || !list.query.is_empty() {
        let cursor = if list.typing { "_" } else { "" };
        let query = sanitize::one_line(&list.query, &Style::plain());
        title = format!("{title}  / {query}{cursor}");
    }
    let listed = session.items.len();
    let own = list.visible.partition_point(|&index| index < listed);
    let mut found = match list.show {
        Show::All if list.query.is_empty() => {
            let completion = session.sequence.completion();
            let done = format!("{} of {} done", completion.done, completion.total);
            match session.agenda.as_ref().map_or(0, |it| it.unfinished.len()) {
                0 => done,
                started => format!("{done}, {started} started"),
            }
        }
        _ => format!("{own} found"),
    };
    if own < list.visible.len() && (list.show != Show::All || !list.query.is_empty()) {
        found += &format!(", and {} elsewhere in the course", list.visible.len() - own);
    }
    let found = style.paint(Tone::Dim, found);
    let title = justify(&title, &found, width, style);
    let names = session
        .items
        .iter()
        .chain(list.visible.iter().map(|&index| session.listed(index)))
        .map(|item| item.name.len())
        .max()
        .unwrap_or(0)
        .min(width / 2);
    let rows = rows(session, list);
    let selected = rows
        .iter()
        .position(|row| *row == Row::Exercise(list.selected));
    let top = selected.unwrap_or(0).saturating_sub(page / 2);
    let shown = rows.iter().skip(top.min(rows.len().saturating_sub(page)));
    let line = |row: &Row<'_>| match *row {
        Row::Weeks(weeks) => {
            style.strong(Tone::Strong, style.cut(&text::capitalized(weeks), width))
        }
        Row::Exercise(row) => list_line(session, list.visible[row], row == list.selected, names),
    };
    let mut lines: Vec<String> = shown.take(page).map(line).collect();
    if lines.is_empty() {
        lines.push(style.paint(Tone::Dim, "No matches. Press Esc to clear the search."));
    }
    let keys = if list.typing {
        vec![
            ("Enter".to_string(), "open"),
            ("Esc".into(), "clear search"),
        ]
    } else {
        vec![
            ("Enter".to_string(), "open"),
            ("/".into(), "search"),
            ("s".into(), "started"),
            ("d".into(), "done"),
            ("p".into(), "pending"),
            ("q".into(), "back"),
        ]
    };
    framed(session, title, lines, fit_keys(keys, width, style))
}

/// A line of the list.
#[derive(PartialEq)]
enum Row<'s> {
    Weeks(&'s str),
    /// An index into [`List::visible`].
    Exercise(usize),
}

/// Puts a heading above each week, and above what is outside the roadmap, except in search results.
fn rows<'s>(session: &'s Session, list: &List) -> Vec<Row<'s>> {
    let mut rows = Vec::new();
    let mut previous = "";
    for (row, &index) in list.visible.iter().enumerate() {
        let item = session.listed(index);
        let is_outside =
            index >= session.items.len() || session.is_extra(item) && !previous.is_empty();
        let heading = if is_outside {
            "Outside your roadmap"
        } else {
            &item.weeks
        };

        if list.query.is_empty() && !heading.is_empty() && heading != previous {
            rows.push(Row::Weeks(heading));
            previous = heading;
        }
        rows.push(Row::Exercise(row));
    }
    rows
}

fn list_line(session: &Session, index: usize, selected: bool, names: usize) -> String {
    let (style, width) = (&session.style, session.size.width);
    let item = session.listed(index);
    let (mark, word) = match session.searchable().started(item) {
        _ if session.is_done(item) => (Mark::Passed, "done".into()),
        Some(started) => (Mark::Started, started.state()),
        None => (Mark::Pending, String::new()),
    };
    let cursor = if selected { ">" } else { " " };
    let here = if index == session.current.item {
        style.mark(Mark::Bullet)
    } else {
        " "
    };
    let name = text::pad(&style.cut(&item.name, names), names);
    let difficulty = item.difficulty.name();
    let language = (item.other_language).map_or_else(String::new, |it| format!("[{it}] "));
    let has_started = session
        .agenda
        .as_ref()
        .is_some_and(|it| !it.unfinished.is_empty());
    let status_width = if has_started {
        "1/2 parts".len()
    } else {
        "done".len()
    };
    let facts = if width >= MIN_WIDTH_FOR_FACTS {
        format!("{word:status_width$}  {difficulty:6}  ")
    } else if mark == Mark::Started {
        format!("[{word}] ")
    } else {
        String::new()
    };
    let mark = style.mark(mark);
    let title = &item.title;
    let line = format!("{cursor}{here} {mark} {name}  {facts}{language}{title}");
    let line = style.cut(&line, width);
    match (selected, session.is_done(item)) {
        (true, _) => style.paint(Tone::Selected, text::pad(&line, width)),
        (false, true) => style.paint(Tone::Good, line),
        (false, false) => line.into_owned(),
    }
}

/// Renders a title, as many lines as fit, and the keys. Very small terminals show only the lines.
fn framed(
    session: &Session,
    title: String,
    lines: impl IntoIterator<Item = String>,
    keys: String,
) -> Vec<String> {
    let height = session.size.height;
    let room = height > 2;
    let rows = if room { height - 2 } else { height };
    let mut shown: Vec<String> = lines.into_iter().take(rows).collect();
    if room {
        shown.resize(rows, String::new());
        shown.insert(0, title);
        shown.push(keys);
    }
    shown
}
