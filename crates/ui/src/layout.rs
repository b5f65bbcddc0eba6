//! Fits a screen's content into a number of rows by leaving out what matters least.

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

/// Groups of lines in the order of the screen. Each group is shown whole or not at all.
#[derive(Debug, Default)]
pub struct Layout {
    groups: Vec<(Priority, Vec<String>)>,
}

impl Layout {
    pub fn add(&mut self, priority: Priority, lines: Vec<String>) {
        self.groups.push((priority, lines));
    }

    /// Adds a blank line that only appears if there is room to spare.
    pub fn gap(&mut self) {
        self.add(Priority::Low, vec![String::new()]);
    }

    /// Returns the groups that fit in `rows`. Among those of equal priority, the upper ones come first.
    pub fn fit(self, rows: usize) -> Vec<String> {
        let mut groups = Vec::from_iter(self.groups.into_iter().enumerate());
        groups.sort_by_key(|(_, (priority, _))| *priority);

        let mut used = 0;
        groups.retain(|(_, (priority, lines))| {
            let is_shown = *priority == Priority::Required || used + lines.len() <= rows;
            if is_shown {
                used += lines.len();
            }
            is_shown
        });

        groups.sort_by_key(|(position, _)| *position);
        groups
            .into_iter()
            .flat_map(|(_, (_, lines))| lines)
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
