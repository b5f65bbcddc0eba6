//! The searchable list of exercises.

use backlings_study::Sequence;
use backlings_study::unfinished::Unfinished;
use backlings_workspace::rewind::ResetPreview;

use super::{Effect, Item, Overlay, Purpose, Session};
use crate::keybindings::Key;

/// The exercises that the list can show.
pub struct Searchable<'a> {
    listed: &'a [Item],
    /// The rest of the course, including the skipped exercises.
    unlisted: &'a [Item],
    sequence: &'a Sequence,
    unfinished: &'a [Unfinished],
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum ItemStatus {
    Done,
    Skipped,
    Started,
    Pending,
}

impl ItemStatus {
    /// Returns the word that a search matches.
    fn name(self) -> &'static str {
        match self {
            Self::Done => "done",
            Self::Skipped => "skipped",
            Self::Started => "started",
            Self::Pending => "pending",
        }
    }
}

impl<'a> Searchable<'a> {
    /// Returns how far the learner got with an item, if they have started it.
    pub(crate) fn started(&self, item: &Item) -> Option<&'a Unfinished> {
        self.unfinished.iter().find(|it| it.name == item.name)
    }

    fn status(&self, item: &Item) -> ItemStatus {
        if self.sequence.is_done(&item.name) {
            ItemStatus::Done
        } else if item.is_skipped || self.sequence.passed_over.contains(&item.name) {
            ItemStatus::Skipped
        } else if self.started(item).is_some() {
            ItemStatus::Started
        } else {
            ItemStatus::Pending
        }
    }

    fn all(&self) -> impl Iterator<Item = (usize, &'a Item)> + use<'a> {
        self.listed.iter().chain(self.unlisted).enumerate()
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

    /// Returns the open list's query and selection, which outlast a new listing.
    pub(super) fn list_position(&self) -> Option<(String, String)> {
        let Some(Overlay::List(list)) = &self.overlay else {
            return None;
        };
        Some((list.query.clone(), self.listed(list.chosen()?).name.clone()))
    }

    /// Opens the list again if a new listing has closed it.
    pub(super) fn reopen_list(&mut self) {
        let Some((query, selected)) = self.list_to_reopen.take() else {
            return;
        };
        let items = self.searchable();
        let selected = items.all().find(|(_, item)| item.name == selected);

        let mut list = List::new(&items, self.current.item);
        list.query = query;
        list.refresh(&items, selected.map(|(index, _)| index));
        self.overlay = Some(Overlay::List(list));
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

/// The list's search query and selection.
#[derive(Clone, Debug)]
pub struct List {
    /// The search query, which may be empty.
    pub query: String,
    /// Whether typed characters go to the query.
    pub typing: bool,
    /// The selection, as an index into `visible`.
    pub selected: usize,
    /// The matching items, in roadmap order. Indices past the session's items refer to the rest of
    /// the course.
    pub visible: Vec<usize>,
    /// The reset that the learner is being asked about.
    pub to_reset: Option<ResetPreview>,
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
    /// This item is to be skipped, or no longer skipped.
    Skip(usize),
    /// The last operation is to be undone.
    Undo,
}

impl List {
    /// Creates a list with `current` selected.
    pub fn new(items: &Searchable<'_>, current: usize) -> Self {
        let mut list = Self {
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
            's' => return self.chosen().map_or(Picked::Nothing, Picked::Skip),
            'u' => return Picked::Undo,
            '/' => self.typing = true,
            _ => {}
        }
        Picked::Nothing
    }

    fn search(&mut self, items: &Searchable<'_>, change: impl FnOnce(&mut String)) {
        let kept = self.chosen();
        change(&mut self.query);
        self.refresh(items, kept);
    }

    pub(crate) fn chosen(&self) -> Option<usize> {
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
        let is_visible = |&(index, item): &(usize, &Item)| {
            let status = items.status(item);
            if words.is_empty() {
                // An exercise outside the roadmap appears once it is passed, skipped or started.
                let is_own = index < items.listed.len() || item.place.is_some();
                return is_own || status != ItemStatus::Pending;
            }
            words
                .iter()
                .all(|word| item.mentions(word) || word == status.name())
        };

        // The learner's own exercises come first.
        let order = |&(index, item): &(usize, &Item)| {
            (
                item.place.as_ref().map_or(usize::MAX, |place| place.order),
                index,
            )
        };
        let mut visible: Vec<_> = items.all().filter(is_visible).collect();
        visible.sort_by_key(order);

        let selected = items.all().nth(selected_item.unwrap_or(0));
        let selected_order = selected.as_ref().map(order);
        let row = visible.partition_point(|row| Some(order(row)) < selected_order);

        // A search keeps the selection among the learner's own exercises, if it finds any.
        let own_rows = visible.partition_point(|(_, item)| item.place.is_some());
        let selectable_rows = if own_rows > 0 && !words.is_empty() {
            own_rows
        } else {
            visible.len()
        };
        self.selected = row.min(selectable_rows.saturating_sub(1));
        self.visible = visible.into_iter().map(|(index, _)| index).collect();
    }
}
