//! A scrollable view of a long text.

mod keys;
mod search;

use backlings_ops::real_tools::Report;

use super::{Overlay, Session};
use crate::keybindings::Key;
pub use keys::Document;
pub use search::Search;
pub(crate) use search::unstyled;

/// The pager's content, which is kept so that it can be rendered again after a resize.
#[derive(Clone, Debug, PartialEq)]
pub enum Source {
    /// The key bindings.
    Help,
    /// A chapter, as Markdown.
    Chapter(String),
    /// A problem statement, as Markdown.
    Statement(String),
    /// The map of a stage's starting code, as Markdown.
    Map(String),
    /// All hints of an exercise that has passed, as Markdown.
    Hints(String),
    /// The full verdict and the hints shown so far.
    Everything,
    /// The explanation shown after a pass.
    After,
    /// The explanation and the answer to its follow-up question, as Markdown.
    Answer(String),
    /// The solution's file names and contents.
    Solution(Vec<(String, String)>),
    /// The same for the code of one part.
    PartSolution(Vec<(String, String)>),
    /// The reference's changes for a stage, with the notes that introduce them.
    Reference { notes: Vec<String>, diff: String },
    /// The result of a check with the real tool, or `None` while it is running.
    RealCheck(Option<Box<Report>>),
    /// The dashboard of the incident at this index.
    Dashboard(usize, super::Inspection),
}

/// The rendered lines and the scroll position.
#[derive(Clone, Debug)]
pub struct Pager {
    /// Where the lines come from.
    pub source: Source,
    /// The title.
    pub title: String,
    /// The lines, wrapped to the screen.
    pub lines: Vec<String>,
    /// The index of the first visible line.
    pub top: usize,
    /// The search, from `/` until Esc.
    pub search: Option<Search>,
}

impl Pager {
    /// Scrolls in response to `key`, and returns whether it was a scrolling key. `page` is the
    /// number of visible lines.
    pub fn scroll(&mut self, key: Key, page: usize) -> bool {
        let step = page.saturating_sub(1).max(1);
        let top = match key {
            Key::Up | Key::Char('k') => self.top.saturating_sub(1),
            Key::Down | Key::Char('j') | Key::Enter => self.top.saturating_add(1),
            Key::PageUp | Key::Char('b') => self.top.saturating_sub(step),
            Key::PageDown | Key::Char(' ') => self.top.saturating_add(step),
            Key::Home | Key::Char('g') => 0,
            Key::End | Key::Char('G') => usize::MAX,
            _ => return false,
        };
        self.scroll_to(top, page);
        true
    }

    /// Makes `top` the first visible line, but never scrolls past the last page.
    pub fn scroll_to(&mut self, top: usize, page: usize) {
        let last_top = self.lines.len().saturating_sub(page.max(1));
        self.top = top.min(last_top);
    }
}

impl Session {
    pub(super) fn open_pager(&mut self, source: Source, title: String) {
        let pager = Pager {
            source,
            title,
            lines: Vec::new(),
            top: 0,
            search: None,
        };
        self.overlay = Some(Overlay::Pager(pager));
        self.refresh_pager();
    }

    /// Replaces the pager's lines after its content or the terminal width has changed.
    pub(super) fn refresh_pager(&mut self) {
        let lines = match &self.overlay {
            Some(Overlay::Pager(pager)) => self.layout.pager_lines(self, &pager.source),
            _ => return,
        };
        let page = self.page();
        if let Some(Overlay::Pager(pager)) = &mut self.overlay {
            pager.lines = lines;
            pager.scroll_to(pager.top, page);
        }
    }
}
