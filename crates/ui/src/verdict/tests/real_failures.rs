//! Checks what every window shows of real failures, from every kind of exercise.

use std::collections::{BTreeMap, HashSet};

use backlings_judge::{Location, Section, SectionFacts};
use serde::Deserialize;

use super::*;

/// The rows of watch mode's smallest header and footer.
const MARGINS: usize = 2;
/// No block in the cases needs more rows than this to be worth showing.
const MAX_UNUSED_ROWS: usize = 9;

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Case {
    /// What every window must show, in this order.
    keeps: Vec<String>,
    /// What must appear exactly once.
    once: Vec<String>,
    /// The commands that must be copyable wherever they appear.
    commands: Vec<String>,
    cause: Option<String>,
    notes: Vec<String>,
    errors: Vec<Entry>,
    failures: Vec<Entry>,
}

#[derive(Clone, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Entry {
    test: String,
    message: String,
    location: Option<Location>,
    details: String,
    /// A stage has these instead of `details`.
    sections: Vec<SectionEntry>,
    output: String,
}

#[derive(Clone, Default, Deserialize)]
#[serde(default)]
struct SectionEntry {
    #[serde(flatten)]
    facts: SectionFacts,
    label: String,
    text: String,
}

impl Entry {
    fn failure(self) -> Failure {
        let mut failure = Failure {
            test: self.test,
            message: self.message,
            location: self.location,
            details: self.details,
            output: self.output,
            ..Failure::default()
        };

        let section = |entry: &SectionEntry| Section {
            facts: entry.facts,
            ..Section::new(entry.facts.kind, &entry.label, &entry.text)
        };
        if !self.sections.is_empty() {
            failure.set_sections(&Vec::from_iter(self.sections.iter().map(section)));
        }
        failure
    }
}

impl Case {
    fn verdict(&self) -> Explained {
        let error = |it: Entry| Diagnostic {
            level: Level::Error,
            rendered: it.message,
            location: it.location,
        };
        let mistake = |hint| KnownMistake {
            certainty: Certainty::Likely,
            name: String::new(),
            why: String::new(),
            hint,
        };
        let mut explained = Explained::from(Verdict {
            diagnostics: self.errors.iter().cloned().map(error).collect(),
            failures: self.failures.iter().cloned().map(Entry::failure).collect(),
            notes: self.notes.iter().cloned().map(RunNote::Remark).collect(),
            ..verdict(match self.errors[..] {
                [] => VerdictKind::TestsFailed,
                _ => VerdictKind::CompileFailed,
            })
        });
        explained.advice = self.cause.clone().map(mistake).map(Advice::Mistake);
        explained
    }

    fn check(&self, whole: &str, width: usize, height: usize) {
        let shown = plain(&self.verdict(), viewport(width, height));
        let require = |holds: bool, what: &str| assert!(holds, "{width}x{height}: {what}\n{shown}");
        let rows = shown.lines().count();
        require(rows <= height, "too tall");
        let is_cut = shown.ends_with("press a");
        require(!is_cut || height - rows <= MAX_UNUSED_ROWS, "cut too early");

        let copied = copy(&shown);
        let unwrapped = text::one_line(&copied);
        let mut rest = unwrapped.as_str();
        for kept in self.cause.iter().chain(&self.keeps) {
            require(rest.contains(kept), kept);
            rest = rest.split_once(kept).unwrap().1;
        }
        for message in &self.once {
            require(unwrapped.matches(message).count() == 1, message);
        }
        for command in &self.commands {
            let start = String::from_iter(command.split_inclusive(' ').take(2));
            let is_whole = copied
                .lines()
                .any(|it| text::one_line(it).contains(command));
            require(is_whole || !unwrapped.contains(&start), command);
        }

        let shapes: HashSet<usize> = whole.lines().map(columns).collect();
        for row in shown.lines() {
            require(text::width(row) <= width, "too wide");
            require(shapes.contains(&columns(row)), "a table's row is broken");
        }
        let known: HashSet<&str> = words(whole).collect();
        let long = whole
            .split_whitespace()
            .filter(|it| text::width(it) > width);
        let long = String::from_iter(long);
        let is_added = |row: &str| row.contains('…') || row.ends_with("with this message:");
        for word in copied.lines().filter(|row| !is_added(row)).flat_map(words) {
            require(known.contains(word) || long.contains(word), word);
        }
    }
}

/// Joins continued lines as a shell does.
fn copy(text: &str) -> String {
    text.replace("'\\\n'", "")
        .replace("'\\\n$'", "")
        .replace("\\\n", "")
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|it: char| !it.is_alphanumeric() && it != '_')
}

/// Counts the cells of a table's row, with or without its outer borders.
fn columns(row: &str) -> usize {
    let cells = row.strip_suffix(" |").and_then(|it| it.split_once("| "));
    cells.map_or(row, |(_, cells)| cells).split(" | ").count()
}

#[test]
fn every_window_from_60x20_to_200x60_shows_what_matters() {
    let cases: BTreeMap<String, Case> = toml::from_str(include_str!("real_failures.toml")).unwrap();
    for (index, case) in cases.values().enumerate() {
        let whole = plain(&case.verdict(), Viewport::UNBOUNDED);
        // The cases share all heights, with widths that are densest where wrapping is hardest.
        let spread = (0..=40).map(|it| (60 + it * it * 140 / 1600, 20 + it * 17 % 41));
        let usual = [(60, 20), (80, 24), (120, 40), (200, 60)];
        for (width, height) in spread.skip(index % 5).step_by(5).chain(usual) {
            case.check(&whole, width, height - MARGINS);
        }
    }
}
