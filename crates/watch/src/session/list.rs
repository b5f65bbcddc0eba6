//! The searchable list of exercises.

use backlings_study::Sequence;
use backlings_study::unfinished::Unfinished;
use backlings_workspace::rewind::ResetPreview;

use super::{Effect, Item, Overlay, Purpose, Session};
use crate::keybindings::Key;

/// The exercises that the list can show.
pub struct Searchable<'a> {
    listed: &'a [Item],
    /// The rest of the course, which only appears in search results, unless it is unfinished.
    unlisted: &'a [Item],
    sequence: &'a Sequence,
    unfinished: &'a [Unfinished],
}

impl<'a> Searchable<'a> {
    /// Returns how far the learner got with an item, if they have started it.
    pub(crate) fn started(&self, item: &Item) -> Option<&'a Unfinished> {
        self.unfinished.iter().find(|it| it.name == item.name)
    }
}

impl Session {
    pub(crate) fn searchable(&self) -> Searchable<'_> {
        Searchable {
            listed: &self.items,
            unlisted: &self.unlisted,
            sequence: &self.sequence,
            unfinished: self.agenda.as_ref().map_or(&[], |it| &it.unfinished),
        }
    }

    /// Opens the list. The agenda is loaded again, because a failed attempt doesn't update it.
    pub(super) fn open_list(&mut self) -> Effect {
        let list = List::new(&self.searchable(), self.current.item);
        self.overlay = Some(Overlay::List(list));
        Effect::LoadAgenda(Purpose::Refresh)
    }

    /// Brings the list up to date with the agenda, if it is open.
    pub(super) fn refresh_list(&mut self) {
        if let Some(Overlay::List(list)) = &self.overlay {
            let mut list = list.clone();
            list.refresh(&self.searchable(), list.chosen());
            self.overlay = Some(Overlay::List(list));
        }
    }
}

/// Which exercises the list shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Show {
    /// All exercises.
    All,
    /// Only completed exercises.
    Done,
    /// Only pending exercises.
    Pending,
    /// Only the pending exercises that have been started.
    Started,
}

/// The list's filter, search query and selection.
#[derive(Clone, Debug)]
pub struct List {
    /// The status filter.
    pub show: Show,
    /// The search query, which may be empty.
    pub query: String,
    /// Whether typed characters go to the query.
    pub typing: bool,
    /// The selection, as an index into `visible`.
    pub selected: usize,
    /// The matching items, in roadmap order. Indices past the session's items refer to the rest of
    /// the course.
    pub visible: Vec<usize>,
    /// The item that the learner is being asked whether to reset, and what that would do.
    pub to_reset: Option<(usize, ResetPreview)>,
}

/// The result of a key press in the list.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Picked {
    /// The list stays open.
    Nothing,
    /// The list was closed without a choice.
    Back,
    /// This item was chosen.
    Item(usize),
    /// This item is to be reset, if the learner confirms that.
    Reset(usize),
    /// The last operation is to be undone.
    Undo,
}

impl List {
    /// Creates an unfiltered list with `current` selected.
    pub fn new(items: &Searchable<'_>, current: usize) -> Self {
        let mut list = Self {
            show: Show::All,
            query: String::new(),
            typing: false,
            selected: 0,
            visible: Vec::new(),
            to_reset: None,
        };
        list.refresh(items, Some(current));
        list
    }

    /// Handles a key. `page` is the number of visible rows.
    pub fn key(&mut self, key: Key, items: &Searchable<'_>, page: usize) -> Picked {
        let last = self.visible.len().saturating_sub(1);
        match key {
            Key::Up => self.selected = self.selected.saturating_sub(1),
            Key::Down => self.selected = (self.selected + 1).min(last),
            Key::PageUp => self.selected = self.selected.saturating_sub(page.max(1)),
            Key::PageDown => self.selected = self.selected.saturating_add(page.max(1)).min(last),
            Key::Home => self.selected = 0,
            Key::End => self.selected = last,
            Key::Enter => {
                return self.chosen().map_or(Picked::Nothing, Picked::Item);
            }
            Key::Escape if self.typing || !self.query.is_empty() => {
                self.typing = false;
                self.search(items, |query| query.clear());
            }
            Key::Escape => return Picked::Back,
            Key::Backspace if self.typing => self.search(items, |query| {
                query.pop();
            }),
            Key::Char(character) if self.typing => {
                self.search(items, |query| query.push(character))
            }
            Key::Char(character) => return self.command(character, items, page),
            _ => {}
        }
        Picked::Nothing
    }

    /// Handles a character that isn't part of a search.
    fn command(&mut self, character: char, items: &Searchable<'_>, page: usize) -> Picked {
        match character {
            'k' => return self.key(Key::Up, items, page),
            'j' => return self.key(Key::Down, items, page),
            'g' => return self.key(Key::Home, items, page),
            'G' => return self.key(Key::End, items, page),
            ' ' => return self.key(Key::PageDown, items, page),
            'q' | 'Q' | 'l' => return Picked::Back,
            'x' => return self.chosen().map_or(Picked::Nothing, Picked::Reset),
            'u' => return Picked::Undo,
            '/' => self.typing = true,
            'd' => self.toggle(Show::Done, items),
            'p' => self.toggle(Show::Pending, items),
            's' => self.toggle(Show::Started, items),
            _ => {}
        }
        Picked::Nothing
    }

    fn toggle(&mut self, show: Show, items: &Searchable<'_>) {
        let kept = self.chosen();
        self.show = if self.show == show { Show::All } else { show };
        self.refresh(items, kept);
    }

    fn search(&mut self, items: &Searchable<'_>, change: impl FnOnce(&mut String)) {
        let kept = self.chosen();
        change(&mut self.query);
        self.refresh(items, kept);
    }

    pub(super) fn chosen(&self) -> Option<usize> {
        self.visible.get(self.selected).copied()
    }

    /// Recomputes the visible items. Selects `selected_item` if it's still visible, and otherwise
    /// the next item.
    fn refresh(&mut self, items: &Searchable<'_>, selected_item: Option<usize>) {
        let words: Vec<String> = self
            .query
            .split_whitespace()
            .map(str::to_lowercase)
            .collect();
        let listed = items.listed;

        self.visible.clear();
        for (index, item) in listed.iter().chain(items.unlisted).enumerate() {
            // An exercise outside the learner's list only appears in a search, or once it's started.
            let is_offered =
                index < listed.len() || !words.is_empty() || items.started(item).is_some();
            let has_status = match self.show {
                Show::All => true,
                Show::Done => items.sequence.is_done(&item.name),
                Show::Pending => !items.sequence.is_done(&item.name),
                Show::Started => items.started(item).is_some(),
            };
            if is_offered && has_status && words.iter().all(|word| item.mentions(word)) {
                self.visible.push(index);
            }
        }

        // Keep the selection among the learner's own exercises, which come first, if any are visible.
        let listed_rows = self.visible.partition_point(|&index| index < listed.len());
        let selectable_rows = if listed_rows > 0 {
            listed_rows
        } else {
            self.visible.len()
        };

        let selected_item = selected_item.unwrap_or(0);
        let row = self.visible.partition_point(|&index| index < selected_item);
        self.selected = row.min(selectable_rows.saturating_sub(1));
    }
}
