//! Fits a screen's content into a number of rows by leaving out what matters least.

use std::ops::Range;

use backlings_base::text;

/// How much some lines matter, from most to least.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Priority {
    /// Shown even if that takes too many rows.
    Required,
    High,
    Medium,
    Low,
}

/// When a group of rows is shown.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Shown {
    Always,
    IfItFits,
    /// If it fits, and the row above it is shown.
    WithRowAbove,
}

/// Consecutive rows that are shown whole or not at all.
#[derive(Debug)]
pub(crate) struct Group<R> {
    pub rank: R,
    pub rows: Range<usize>,
    pub shown: Shown,
}

/// Returns for each row whether it is kept in `height`. The most important group comes first.
pub(crate) fn select<R>(groups: &[Group<R>], mut height: usize) -> Vec<bool> {
    let mut is_kept = vec![false; groups.iter().map(|group| group.rows.len()).sum()];
    for Group { rows, shown, .. } in groups {
        let fits = rows.len() <= height;
        let is_shown = match shown {
            Shown::Always => true,
            Shown::IfItFits => fits,
            Shown::WithRowAbove => fits && is_kept[..rows.start].last() != Some(&false),
        };
        if is_shown {
            height = height.saturating_sub(rows.len());
            is_kept[rows.clone()].fill(true);
        }
    }
    is_kept
}

/// Groups of lines in the order of the screen.
#[derive(Debug, Default)]
pub struct Layout {
    lines: Vec<String>,
    groups: Vec<Group<Priority>>,
}

impl Layout {
    /// Adds lines that are shown together or not at all.
    pub fn add(&mut self, priority: Priority, lines: Vec<String>) {
        let start = self.lines.len();
        self.lines.extend(lines);
        self.groups.push(Group {
            rank: priority,
            rows: start..self.lines.len(),
            shown: match priority {
                Priority::Required => Shown::Always,
                _ => Shown::IfItFits,
            },
        });
    }

    /// Adds a blank line that only appears if there is room to spare.
    pub fn gap(&mut self) {
        self.add(Priority::Low, vec![String::new()]);
    }

    /// Returns the groups that fit in `rows`. Among those of equal priority, the upper ones come first.
    pub fn fit(mut self, rows: usize) -> Vec<String> {
        self.groups.sort_by_key(|group| group.rank);

        let lines = self.lines.into_iter().zip(select(&self.groups, rows));
        lines
            .filter_map(|(line, is_kept)| is_kept.then_some(line))
            .collect()
    }
}

/// Lists as many items as fit in `width` columns, but at least one, and counts the rest.
pub fn list_within(items: &[String], separator: &str, width: usize) -> String {
    list_within_with(items, separator, width, |rest| format!(" and {rest} more"))
}

/// Like [`list_within`], but `ending` words the number of items that don't fit.
pub fn list_within_with(
    items: &[String],
    separator: &str,
    width: usize,
    ending: impl Fn(usize) -> String,
) -> String {
    let list = |shown: usize| match items.len() - shown {
        0 => items.join(separator),
        rest => items[..shown].join(separator) + &ending(rest),
    };

    let mut longest_first = (1..=items.len()).rev().map(list);
    let fitting = longest_first.find(|list| text::width(list) <= width);
    fitting.unwrap_or_else(|| list(items.len().min(1)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_most_important_groups_stay_in_their_order() {
        let fit = |rows| {
            let mut layout = Layout::default();
            layout.add(Priority::Low, vec!["low".into()]);
            layout.add(Priority::High, vec!["high".into(), "high".into()]);
            layout.add(Priority::Required, vec!["required".into()]);
            layout.fit(rows).join(" ")
        };

        assert_eq!(fit(0), "required");
        assert_eq!(fit(2), "low required");
        assert_eq!(fit(3), "high high required");
        assert_eq!(fit(4), "low high high required");
    }

    #[test]
    fn a_list_counts_what_does_not_fit() {
        let items = ["first", "second", "the_third_one"].map(String::from);
        assert_eq!(
            list_within(&items, ", ", 80),
            "first, second, the_third_one"
        );
        assert_eq!(list_within(&items, ", ", 24), "first, second and 1 more");
        assert_eq!(list_within(&items, ", ", 1), "first and 2 more");
        assert_eq!(list_within(&[], ", ", 1), "");
    }
}
