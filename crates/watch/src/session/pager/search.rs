//! Searches the pager's text.

use std::ops::Range;

use backlings_ui::{Style, sanitize};

use super::Pager;
use crate::keybindings::Key;

/// A search, which ignores case and where the lines were wrapped.
#[derive(Clone, Debug)]
pub struct Search {
    pub query: String,
    /// Whether typed characters go to the query.
    pub is_typing: bool,
    /// The index of the line at which the search began.
    origin: usize,
    /// The index of the selected match.
    pub selected: usize,
}

/// Where the query was found.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Match {
    pub line: usize,
    /// The part of the match that is on that line, as bytes of the line without its styles.
    pub bytes: Range<usize>,
}

impl Pager {
    /// Whether typed characters go to the search field.
    pub fn is_typing(&self) -> bool {
        self.search.as_ref().is_some_and(|search| search.is_typing)
    }

    /// Returns the first match that begins on each line.
    pub fn matches(&self) -> Vec<Match> {
        let Some(search) = &self.search else {
            return Vec::new();
        };
        let query = search.query.trim().to_ascii_lowercase();
        if query.is_empty() {
            return Vec::new();
        }

        let lines: Vec<String> = self
            .lines
            .iter()
            .map(|line| unstyled(line).to_ascii_lowercase())
            .collect();
        let mut matches = Vec::new();
        for (line, text) in lines.iter().enumerate() {
            let text = text.trim_end();
            let next_text = lines.get(line + 1).map_or("", |it| it.trim_start());

            // A phrase may be wrapped onto the next line. Only its part on this line is marked.
            if let Some(start) = format!("{text} {next_text}").find(&query)
                && start < text.len()
            {
                let end = text.len().min(start + query.len());
                matches.push(Match {
                    line,
                    bytes: start..end,
                });
            }
        }
        matches
    }

    /// Handles a key that belongs to the search, and returns whether it did. `page` is the number of
    /// visible lines.
    pub fn search_key(&mut self, key: Key, page: usize) -> bool {
        if key == Key::Char('/') && !self.is_typing() {
            self.search = Some(Search {
                query: String::new(),
                is_typing: true,
                origin: self.top,
                selected: 0,
            });
            return true;
        }
        let Some(search) = &mut self.search else {
            return false;
        };

        let is_typing = search.is_typing;
        match key {
            Key::Escape => self.search = None,
            Key::Enter if is_typing && search.query.is_empty() => self.search = None,
            Key::Enter if is_typing => search.is_typing = false,
            Key::Char(character) if is_typing => {
                search.query.push(character);
                self.select_first_match(page);
            }
            Key::Backspace if is_typing => {
                search.query.pop();
                self.select_first_match(page);
            }
            // A stray key mustn't close the pager in the middle of a word.
            _ if is_typing => {
                self.scroll(key, page);
            }
            Key::Char('n') => self.select_match(page, |selected, _| selected + 1),
            Key::Char('N') => self.select_match(page, |selected, total| selected + total - 1),
            _ => return false,
        }
        true
    }

    /// Selects the first match from where the search began, or else the first of all.
    fn select_first_match(&mut self, page: usize) {
        let origin = self.search.as_ref().map_or(0, |search| search.origin);
        let first = self.matches().partition_point(|it| it.line < origin);
        self.scroll_to(origin, page);
        self.select_match(page, |_, _| first);
    }

    /// Scrolls to the match that `choose` returns for the selected one and their number. The index
    /// wraps around.
    fn select_match(&mut self, page: usize, choose: impl Fn(usize, usize) -> usize) {
        let matches = self.matches();
        let Some(search) = &mut self.search else {
            return;
        };
        if matches.is_empty() {
            return;
        }

        search.selected = choose(search.selected, matches.len()) % matches.len();
        let line = matches[search.selected].line;
        if !(self.top..self.top + page).contains(&line) {
            self.scroll_to(line.saturating_sub(page / 3), page);
        }
    }
}

/// Returns a line of the pager without its styles.
pub(crate) fn unstyled(line: &str) -> String {
    sanitize::lines(line, &Style::plain()).collect()
}
