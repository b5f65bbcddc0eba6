//! Computes course statistics and finds guide items that no exercise covers.

use std::collections::HashSet;

use backlings_course::{Course, Exercise};
use serde::Serialize;

use super::check::LocalCache;
use super::outline::Outline;

/// Statistics for a topic or for the whole course.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Counts {
    /// The number of exercises.
    pub exercises: usize,
    /// The estimated time to complete them.
    pub minutes: u32,
    /// The number of tests.
    pub tests: usize,
    /// The number of wrong answers.
    pub wrong_answers: usize,
    /// The number of wrong answers whose failing tests distinguish them from the stub and all other
    /// wrong answers.
    pub recognised: usize,
    /// The number of lines the learner writes: those in the solutions but not in the stubs.
    pub lines: usize,
    /// The slowest test run of a solution in the last check, in milliseconds.
    pub slowest_ms: Option<u64>,
    /// The slowest edit-to-verdict time in the last check, in milliseconds, and the exercise's
    /// name.
    pub slowest_verdict: Option<(u64, String)>,
}

impl Counts {
    fn add(&mut self, other: &Self) {
        self.exercises += other.exercises;
        self.minutes += other.minutes;
        self.tests += other.tests;
        self.wrong_answers += other.wrong_answers;
        self.recognised += other.recognised;
        self.lines += other.lines;
        self.slowest_ms = self.slowest_ms.max(other.slowest_ms);
        self.slowest_verdict = self
            .slowest_verdict
            .take()
            .max(other.slowest_verdict.clone());
    }
}

/// Statistics for a course.
#[derive(Debug, Serialize)]
pub struct Stats {
    /// The statistics for each topic ID, in course order.
    pub topics: Vec<(String, Counts)>,
    /// The totals across all topics.
    pub total: Counts,
    /// The number of guide items covered by at least one exercise, if a guide was given.
    pub covered: Option<usize>,
    /// The guide items that no exercise covers, in guide order.
    pub missing: Vec<String>,
    /// The number of practice and checklist items that have exercises.
    pub written: usize,
    /// The items whose exercises are only planned, each with the name of its roadmap or checklist.
    pub planned: Vec<(String, String)>,
    /// The exercises, in course order.
    pub exercises: Vec<Outline>,
}

/// Computes the statistics. `guide` lists the items that the exercises should cover.
pub fn count(course: &Course, cache: &LocalCache, guide: Option<&[String]>) -> Stats {
    let mut topics: Vec<(String, Counts)> = course
        .topics()
        .iter()
        .map(|topic| (topic.id.clone(), Counts::default()))
        .collect();

    let mut total = Counts::default();
    let mut exercises = Vec::new();
    for exercise in course.exercises() {
        let counts = count_exercise(course, cache, exercise);
        let (_, topic_counts) = &mut topics[exercise.topic_index];
        topic_counts.add(&counts);
        total.add(&counts);
        exercises.push(Outline::of(course, exercise));
    }

    let missing = match guide {
        Some(items) => missing(course, items),
        None => Vec::new(),
    };
    let (written, planned) = practice(course);
    Stats {
        topics,
        total,
        covered: guide.map(|guide| guide.len() - missing.len()),
        missing,
        written,
        planned,
        exercises,
    }
}

/// Returns the number of practice and checklist items that have exercises, and the items that are
/// only planned.
fn practice(course: &Course) -> (usize, Vec<(String, String)>) {
    let guide = course.guide().unwrap_or_default();

    let mut items = Vec::new();
    for roadmap in course.roadmaps() {
        for block in roadmap.blocks() {
            items.extend(block.practice.iter().map(|item| (&roadmap.name, item)));
        }
    }
    for list in &guide.checklists {
        items.extend(list.items.iter().map(|item| (&list.name, item)));
    }

    let mut written = 0;
    let mut planned = Vec::new();
    for (place, item) in items {
        if item.planned {
            planned.push((place.clone(), item.line.clone()));
        } else {
            written += 1;
        }
    }
    (written, planned)
}

/// Returns the statistics for one exercise. Unreadable files count as zero, and `dev check` reports
/// them.
fn count_exercise(course: &Course, cache: &LocalCache, exercise: &Exercise) -> Counts {
    let mut wrong_answers = 0;
    let mut recognised = 0;
    for variant in &exercise.variants() {
        let answers = course.wrong_answers(variant).unwrap_or_default();
        wrong_answers += answers.len();
        if let Ok(Some(failures)) = course.expected_failures(variant) {
            let merged = course.merge_shared_hints(variant, &failures);
            recognised += answers
                .iter()
                .filter_map(|(name, _)| failures.wrong.get(name))
                .filter(|failure| merged.recognize(failure).is_some())
                .count();
        }
    }

    Counts {
        exercises: 1,
        minutes: exercise.minutes,
        tests: course
            .apparent_tests(exercise)
            .map_or(0, |tests| tests.len()),
        wrong_answers,
        recognised,
        lines: lines(course, exercise),
        slowest_ms: cache.run_ms(exercise),
        slowest_verdict: cache
            .verdict_ms(exercise)
            .map(|time| (time, exercise.name.clone())),
    }
}

fn lines(course: &Course, exercise: &Exercise) -> usize {
    let (Ok(stub), Ok(solution)) = (course.stub(exercise), course.solution(exercise)) else {
        return 0;
    };
    let written = |solved: &backlings_course::File| {
        let before = stub.iter().find(|file| file.name == solved.name);
        let before = before.map(|file| file.text());
        let after = solved.text();
        let patch = diffy::create_patch(before.as_deref().unwrap_or_default(), &after);
        let lines = patch.hunks().iter().flat_map(|hunk| hunk.lines());
        lines
            .filter(|line| matches!(line, diffy::Line::Insert(text) if !text.trim().is_empty()))
            .count()
    };
    solution.iter().map(written).sum()
}

/// Returns the guide items that no exercise lists in `covers` or `concepts`.
fn missing(course: &Course, guide: &[String]) -> Vec<String> {
    let covered: HashSet<String> = course
        .exercises()
        .iter()
        .flat_map(|exercise| exercise.covers.iter().chain(&exercise.concepts))
        .map(|line| normalize(line))
        .collect();
    guide
        .iter()
        .filter(|line| !covered.contains(&normalize(line)))
        .cloned()
        .collect()
}

/// Normalizes a guide item, so that `Practice: Design Twitter` matches `design twitter`.
fn normalize(line: &str) -> String {
    const KINDS: [&str; 5] = ["practice", "focus", "study", "build", "learn"];
    let lower = line.trim().to_lowercase();
    match lower.split_once(':') {
        Some((kind, rest)) if KINDS.contains(&kind) => rest.trim().to_string(),
        _ => lower,
    }
}

/// Extracts a guide's items: the strings under `practice`, `focus`, `learn` and
/// `key_implementations`, and the lists under `checklist`, at any depth.
///
/// # Errors
/// Fails if `text` is not valid TOML.
pub fn guide_lines(text: &str) -> Result<Vec<String>, toml::de::Error> {
    let mut lines = Vec::new();
    collect(&text.parse::<toml::Table>()?.into(), false, &mut lines);
    let mut seen = HashSet::new();
    lines.retain(|line| seen.insert(normalize(line)));
    Ok(lines)
}

/// Adds the guide items in `value` to `lines`. A string is an item only if `holds_items`, which
/// depends on the key that it is under.
fn collect(value: &toml::Value, holds_items: bool, lines: &mut Vec<String>) {
    const KEYS: [&str; 4] = ["practice", "focus", "learn", "key_implementations"];
    match value {
        toml::Value::String(line) if holds_items => lines.push(line.clone()),
        toml::Value::Array(items) => {
            for item in items {
                // The strings in a nested array aren't items.
                collect(item, holds_items && item.is_str(), lines);
            }
        }
        toml::Value::Table(table) => {
            for (key, value) in table {
                if key == "checklist" {
                    collect_checklists(value, lines);
                } else {
                    collect(value, KEYS.contains(&key.as_str()), lines);
                }
            }
        }
        _ => {}
    }
}

/// Adds the items in each of a `checklist` table's arrays to `lines`.
fn collect_checklists(checklists: &toml::Value, lines: &mut Vec<String>) {
    let Some(table) = checklists.as_table() else {
        return;
    };

    let holds_items = true;
    for list in table.values().filter(|list| list.is_array()) {
        collect(list, holds_items, lines);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn guide_items_are_found_at_any_depth() {
        let guide = "title = \"no\"\nlearn = [\"arrays\", \"Queues\"]\n[[roadmap]]\nname = \"no\"\n[[roadmap.phase]]\nblocks = [{ weeks = \"no\", focus = [\"arrays\"], practice = [\"Design Twitter\"] }]\n[checklist]\ndata = [\"heaps\"]\ncount = 10\nplan = [{ easy = 50 }]\n";
        let mut lines = guide_lines(guide).unwrap();
        lines.sort();
        assert_eq!(lines, ["Design Twitter", "Queues", "arrays", "heaps"]);
        assert!(guide_lines("= 1").is_err());
    }

    #[test]
    fn normalization_ignores_case_and_known_prefixes() {
        assert_eq!(
            normalize("Practice: Design Twitter"),
            normalize(" design twitter")
        );
        assert_ne!(normalize("HTTP: the basics"), normalize("the basics"));
    }
}
