//! Collects the waits after saves, and compares them with their targets.

use std::time::Duration;

use backlings_course::Language;

use super::saves::{FailingSave, Wait};
use crate::bench::row::Row;
use crate::bench::stats::Samples;

/// One of the waits that have a target.
struct Figure {
    name: &'static str,
    /// The targets for the median and the p90, in seconds.
    targets: (f64, f64),
    waits: Vec<Wait>,
}

impl Figure {
    fn new(name: &'static str, median: f64, p90: f64) -> Self {
        Self {
            name,
            targets: (median, p90),
            waits: Vec::new(),
        }
    }

    fn seconds(&self, pick: fn(&Wait) -> Duration) -> Samples {
        self.waits
            .iter()
            .map(|wait| pick(wait).as_secs_f64())
            .collect()
    }
}

/// The waits in a part, in a stage or in all stages.
pub(super) struct Figures {
    first_failure: Figure,
    failing_verdict: Figure,
    going_on: Figure,
    /// Whether the targets leave out the build, which is up to the language's compiler.
    is_compiled: bool,
}

impl Figures {
    pub(super) fn new(language: Language) -> Self {
        Self {
            first_failure: Figure::new("first failure", 1.0, 3.0),
            failing_verdict: Figure::new("failing verdict", 1.5, 10.0),
            going_on: Figure::new("going on", 1.5, 5.0),
            is_compiled: matches!(language, Language::Rust | Language::Go),
        }
    }

    pub(super) fn add_failing_save(&mut self, save: &FailingSave) {
        self.first_failure.waits.push(save.first_failure);
        self.failing_verdict.waits.push(save.verdict);
    }

    pub(super) fn add_passing_save(&mut self, wait: &Wait) {
        self.going_on.waits.push(*wait);
    }

    pub(super) fn add(&mut self, other: &Self) {
        self.first_failure.waits.extend(&other.first_failure.waits);
        self.failing_verdict
            .waits
            .extend(&other.failing_verdict.waits);
        self.going_on.waits.extend(&other.going_on.waits);
    }

    /// Describes the medians in one line.
    pub(super) fn medians(&self) -> String {
        self.describe(|seconds| format!("{:.2}", seconds.median()))
    }

    /// Describes the medians and the p90s in one line.
    pub(super) fn summary(&self) -> String {
        self.describe(|seconds| format!("{:.2}/{:.2}", seconds.median(), seconds.p90()))
    }

    pub(super) fn stage_rows(&self, stage: &str) -> Vec<Row> {
        let row = |figure: &Figure| {
            let name = format!("{stage}, {}", figure.name);
            Row::with_p90(&name, "s", &figure.seconds(|wait| wait.total))
        };
        self.all().map(row).into()
    }

    /// Returns the rows that have the targets.
    pub(super) fn total_rows(&self) -> Vec<Row> {
        let mut rows = Vec::new();
        for figure in self.all() {
            let name = format!("all stages, {}", figure.name);
            let mut row = Row::with_p90(&name, "s", &figure.seconds(|wait| wait.total));

            if self.is_compiled {
                rows.push(row);
                let build = figure.seconds(|wait| wait.build);
                rows.push(
                    Row::with_p90(&format!("{name}, build"), "s", &build).labeled("  the build"),
                );

                let rest = figure.seconds(without_build);
                row = Row::with_p90(&format!("{name}, without the build"), "s", &rest)
                    .labeled("  without the build");
            }

            let (median, p90) = figure.targets;
            rows.push(row.at_most(median).and_p90_at_most(p90));
        }
        rows
    }

    fn describe(&self, numbers: fn(&Samples) -> String) -> String {
        let describe_figure = |figure: &Figure| {
            let total = numbers(&figure.seconds(|wait| wait.total));
            let mut text = format!("{} {total} s", figure.name);
            if self.is_compiled {
                text += &format!(
                    " ({} without the build)",
                    numbers(&figure.seconds(without_build))
                );
            }
            text
        };
        self.all().map(describe_figure).join(", ")
    }

    fn all(&self) -> [&Figure; 3] {
        [&self.first_failure, &self.failing_verdict, &self.going_on]
    }
}

fn without_build(wait: &Wait) -> Duration {
    wait.total.saturating_sub(wait.build)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns whether saves that take these seconds, of which `build` are the build's, meet the targets.
    fn meets_targets(language: Language, seconds: &[u64], build: u64) -> bool {
        let mut figures = Figures::new(language);
        for &total in seconds {
            let wait = Wait {
                total: Duration::from_secs(total),
                build: Duration::from_secs(build),
            };
            figures.add_passing_save(&wait);
            figures.add_failing_save(&FailingSave {
                first_failure: wait,
                verdict: wait,
            });
        }
        figures
            .total_rows()
            .iter()
            .all(|row| row.holds != Some(false))
    }

    #[test]
    fn the_median_and_the_p90_both_have_to_meet_their_targets() {
        assert!(meets_targets(Language::Python, &[1, 1, 3], 0));
        assert!(!meets_targets(Language::Python, &[1, 2, 3], 0));
        assert!(!meets_targets(Language::Python, &[1, 1, 4], 0));
    }

    #[test]
    fn only_a_compiled_language_may_add_its_build() {
        assert!(meets_targets(Language::Go, &[5], 4));
        assert!(!meets_targets(Language::Python, &[5], 4));
    }
}
