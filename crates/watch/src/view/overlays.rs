//! Renders the overlays: the pager and the exercise list.

use backlings_base::text;
use backlings_study::PassedParts;
use backlings_ui::{Mark, Style, Tone, sanitize};

use super::line::{fit_keys, justify};
use super::notice;
use super::status::status;
use crate::session::{
    Document, List, Notice, Pager, Search, Session, reset_keys, reset_question, unstyled,
};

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
    let title_line = justify(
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
    framed(session, title_line, lines, keys)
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

    let message = list_message(session, list);
    let rows = session.page() - message.len();
    let mut lines = list_page(session, list, rows);
    if lines.is_empty() {
        lines.push(style.paint(Tone::Dim, "No matches. Press Esc to clear the search."));
    }

    lines.resize(rows, String::new());
    lines.extend(message);

    let keys = if let Some(preview) = &list.to_reset {
        let keys = reset_keys(preview).into_iter();
        keys.map(|(key, label)| (key.to_string(), label)).collect()
    } else if list.typing {
        vec![
            ("Enter".to_string(), "open"),
            ("Esc".into(), "clear search"),
        ]
    } else {
        let is_skipped = list
            .chosen()
            .is_some_and(|it| session.listed(it).is_skipped);
        vec![
            ("Enter".to_string(), "open"),
            ("/".into(), "search"),
            ("s".into(), if is_skipped { "unskip" } else { "skip" }),
            ("x".into(), "reset"),
            ("u".into(), "undo"),
            ("q".into(), "back"),
        ]
    };
    framed(session, title, lines, fit_keys(keys, width, style))
}

/// Renders the question about a reset, or else its outcome and the notice. They take at most half of the
/// page.
fn list_message(session: &Session, list: &List) -> Vec<String> {
    let question = list.to_reset.as_ref().map(reset_question).map(Notice::warn);

    let mut lines = Vec::from_iter(notice::outcome(session));
    if let Some(message) = question.as_ref().or(session.notice.as_ref()) {
        lines.extend(notice::full_width(session, message));
    }
    lines.truncate(session.page().div_ceil(2));
    lines
}

fn list_title(list: &List, style: &Style) -> String {
    let title = style.strong(Tone::Info, "Exercises");
    if !list.typing && list.query.is_empty() {
        return title;
    }

    let cursor = if list.typing { "_" } else { "" };
    let query = sanitize::one_line(&list.query, &Style::plain());
    format!("{title}  / {query}{cursor}")
}

/// Counts what is done or, in a search, what was found.
fn list_counts(session: &Session, list: &List) -> String {
    if list.query.is_empty() {
        return session.sequence.completion().to_string();
    }

    let is_own =
        |&&index: &&usize| index < session.items.len() || session.listed(index).place.is_some();
    let in_list = list.visible.iter().filter(is_own).count();
    match list.visible.len() - in_list {
        0 => format!("{in_list} found"),
        elsewhere => format!("{in_list} found, and {elsewhere} elsewhere in the course"),
    }
}

/// Returns the width of the list's status column.
fn status_width(session: &Session) -> usize {
    let started = session.agenda.iter().flat_map(|agenda| &agenda.unfinished);
    let started = started.map(|exercise| exercise.state());
    let done = session.sequence.done.iter();
    let statuses = started.chain(done.map(|name| done_status(session, name)));
    statuses
        .map(|it| it.len())
        .fold("skipped".len(), usize::max)
}

/// Shows the credit for a completed exercise, so that the list adds up to its count of steps.
fn done_status(session: &Session, name: &str) -> String {
    match session.sequence.steps_of(name).len() {
        0 | 1 => "done".into(),
        parts => PassedParts::new(parts, parts, true).to_string(),
    }
}

/// Renders `page` rows around the selection.
fn list_page(session: &Session, list: &List, page: usize) -> Vec<String> {
    let style = &session.style;
    let width = session.size.width;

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
            Row::Exercise(position) => {
                let is_selected = position == list.selected;
                list_line(session, list.visible[position], is_selected, name_width)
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
    let mut last_heading = "";
    for (position, &index) in list.visible.iter().enumerate() {
        let heading = match &session.listed(index).place {
            Some(place) => &place.heading,
            None if !session.is_extra(session.listed(index)) => "",
            None => "Outside your roadmap",
        };

        let is_new_heading = !heading.is_empty() && heading != last_heading;
        if is_new_heading && list.query.is_empty() {
            rows.push(Row::Weeks(heading));
            last_heading = heading;
        }
        rows.push(Row::Exercise(position));
    }
    rows
}

/// Renders an exercise's row in the list.
fn list_line(session: &Session, index: usize, is_selected: bool, name_width: usize) -> String {
    let style = &session.style;
    let width = session.size.width;
    let item = session.listed(index);

    let (mark, status) = if session.is_done(item) {
        (Mark::Passed, done_status(session, &item.name))
    } else if item.is_skipped || session.sequence.passed_over.contains(&item.name) {
        (Mark::Skipped, "skipped".into())
    } else if let Some(started) = session.searchable().started(item) {
        (Mark::Started, started.state())
    } else {
        (Mark::Pending, String::new())
    };
    let cursor = if is_selected { ">" } else { " " };
    let current_marker = if index == session.current.item {
        style.mark(Mark::Bullet)
    } else {
        " "
    };
    let name = text::pad(&style.cut(&item.name, name_width), name_width);
    let difficulty = item.difficulty.name();
    let language = match item.other_language {
        Some(language) => format!("[{language}] "),
        None => String::new(),
    };

    let status_width = status_width(session);
    let facts = if width >= MIN_WIDTH_FOR_FACTS {
        format!("{status:status_width$}  {difficulty:6}  ")
    } else if mark == Mark::Started {
        format!("[{status}] ")
    } else {
        String::new()
    };

    let mark = style.mark(mark);
    let title = &item.title;
    let line = format!("{cursor}{current_marker} {mark} {name}  {facts}{language}{title}");
    let line = style.cut(&line, width);
    if is_selected {
        style.paint(Tone::Selected, text::pad(&line, width))
    } else if session.is_done(item) {
        style.paint(Tone::Good, line)
    } else {
        line.into_owned()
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
