//! Finds the sections that the kit has reported in a failure's details.
//!
//! Any thread may write a section, also for a failure that its test recovers from, and several tests may
//! print the same one. A section therefore counts wherever its text occurs, and nowhere else.

use std::collections::{BTreeMap, VecDeque};

use serde::Deserialize;

use crate::verdict::sections::ReportedSection;

/// How many of the latest sections are kept. A report has about ten.
const MAX_SECTIONS: usize = 10_000;

#[derive(Debug, Deserialize)]
pub(super) struct SectionEvent {
    /// The start of the text.
    quote: String,
    #[serde(flatten)]
    section: ReportedSection,
}

impl SectionEvent {
    fn starts(&self, text: &str) -> bool {
        let is_indented = |line: &str| line.bytes().take(self.section.margin).all(|it| it == b' ');
        let mut later_lines = text.lines().take(self.section.lines).skip(1);

        !self.quote.is_empty() && text.starts_with(&self.quote) && later_lines.all(is_indented)
    }
}

/// The `section` events of one or more runs, oldest first.
#[derive(Default)]
pub(super) struct ReportedSections(VecDeque<SectionEvent>);

impl ReportedSections {
    pub(super) fn push(&mut self, event: SectionEvent) {
        if self.0.len() == MAX_SECTIONS {
            self.0.pop_front();
        }
        self.0.push_back(event);
    }

    pub(super) fn extend(&mut self, other: Self) {
        for event in other.0 {
            self.push(event);
        }
    }

    /// Returns the sections that occur in `details`, by the index of their first line.
    pub(super) fn find(&self, details: &str) -> BTreeMap<usize, ReportedSection> {
        let mut found = BTreeMap::new();
        let mut rest = details;
        let mut section_end = 0;

        for (index, line) in details.split_inclusive('\n').enumerate() {
            if index >= section_end
                && let Some(section) = self.longest_at_start(rest)
            {
                found.insert(index, section);
                section_end = index.saturating_add(section.lines);
            }
            rest = &rest[line.len()..];
        }
        found
    }

    /// Several can match, because one test's log may be the start of another's.
    fn longest_at_start(&self, text: &str) -> Option<ReportedSection> {
        let matches = self.0.iter().filter(|event| event.starts(text));
        let longest = matches.max_by_key(|event| (event.quote.len(), event.section.lines))?;
        Some(longest.section)
    }
}
