//! Renders the overlays: the pager and the exercise list.

use backlings_base::text;
use backlings_ui::{Mark, Style, Tone, sanitize};

use super::line::{fit_keys, justify};
use super::status::status;
use crate::session::{Document, List, Pager, Search, Session, Show, unstyled};

/// In a narrower list, the status and the difficulty would leave no room for the title.
const MIN_WIDTH_FOR_FACTS: usize = 60;

pub(super) fn pager(session: &Session, pager: &Pager) -> Vec<String> {
    let style = &session.style;
    let width = session.size.width;
    let page = session.page();

    let total = pager.lines.len();
    let position = if total > page {
        let end = (pager.top + page).min(total);
        format!("{}-{end} of {total}", pager.top + 1)
    } else {
        String::new()
    };
    let title = match status(session) {
        Some(status) => format!("{} ({status})", pager.title),
        None => pager.title.clone(),
    };
    let title = justify(
        &style.strong(Tone::Info, title),
        &style.paint(Tone::Dim, position),
        width,
        style,
    );

    let mut lines: Vec<String> = pager
        .lines
        .iter()
        .skip(pager.top)
        .take(page)
        .cloned()
        .collect();
    let keys = match &pager.search {
        Some(search) => {
            highlight_matches(&mut lines, pager, style);
            search_line(session, pager, search)
        }
        None => fit_keys(pager_keys(session, pager), width, style),
    };
    framed(session, title, lines, keys)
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
    keys.into_iter()
        .map(|(key, label)| (key.into(), label))
        .collect()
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
    let style = &session.style;
    let width = session.size.width;

    let counts = style.paint(Tone::Dim, list_counts(session, list));
    let title = justify(&list_title(list, style), &counts, width, style);

    let mut lines = list_page(session, list);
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

fn list_title(list: &List, style: &Style) -> String {
    let what = match list.show {
        Show::All => "Exercises",
        Show::Done => "Completed exercises",
        Show::Pending => "Pending exercises",
        Show::Started => "Unfinished exercises",
    };
    let title = style.strong(Tone::Info, what);
    if !list.typing && list.query.is_empty() {
        return title;
    }

    let cursor = if list.typing { "_" } else { "" };
    let query = sanitize::one_line(&list.query, &Style::plain());
    format!("{title}  / {query}{cursor}")
}

/// Counts what is done or, in a filtered list, what was found.
fn list_counts(session: &Session, list: &List) -> String {
    if list.show == Show::All && list.query.is_empty() {
        let completion = session.sequence.completion();
        let done = format!("{} of {} done", completion.done, completion.total);
        return match session
            .agenda
            .as_ref()
            .map_or(0, |agenda| agenda.unfinished.len())
        {
            0 => done,
            started => format!("{done}, {started} started"),
        };
    }

    let own = list
        .visible
        .partition_point(|&index| index < session.items.len());
    match list.visible.len() - own {
        0 => format!("{own} found"),
        elsewhere => format!("{own} found, and {elsewhere} elsewhere in the course"),
    }
}

/// Renders the rows around the selection.
fn list_page(session: &Session, list: &List) -> Vec<String> {
    let style = &session.style;
    let width = session.size.width;
    let page = session.page();

    let visible = list.visible.iter().map(|&index| session.listed(index));
    let longest_name = session
        .items
        .iter()
        .chain(visible)
        .map(|item| item.name.len())
        .max();
    let name_width = longest_name.unwrap_or(0).min(width / 2);

    let rows = rows(session, list);
    let selected = rows
        .iter()
        .position(|row| *row == Row::Exercise(list.selected));
    let centered_top = selected.unwrap_or(0).saturating_sub(page / 2);
    let top = centered_top.min(rows.len().saturating_sub(page));

    let mut lines = Vec::new();
    for row in rows.iter().skip(top).take(page) {
        lines.push(match *row {
            Row::Weeks(weeks) => {
                style.strong(Tone::Strong, style.cut(&text::capitalized(weeks), width))
            }
            Row::Exercise(row) => {
                list_line(session, list.visible[row], row == list.selected, name_width)
            }
        });
    }
    lines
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

fn list_line(session: &Session, index: usize, selected: bool, name_width: usize) -> String {
    let style = &session.style;
    let width = session.size.width;
    let item = session.listed(index);

    let (mark, word) = if session.is_done(item) {
        (Mark::Passed, "done".into())
    } else if let Some(started) = session.searchable().started(item) {
        (Mark::Started, started.state())
    } else {
        (Mark::Pending, String::new())
    };
    let cursor = if selected { ">" } else { " " };
    let here = if index == session.current.item {
        style.mark(Mark::Bullet)
    } else {
        " "
    };
    let name = text::pad(&style.cut(&item.name, name_width), name_width);
    let difficulty = item.difficulty.name();
    let language = item
        .other_language
        .map_or_else(String::new, |language| format!("[{language}] "));

    let has_started = session
        .agenda
        .as_ref()
        .is_some_and(|agenda| !agenda.unfinished.is_empty());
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
