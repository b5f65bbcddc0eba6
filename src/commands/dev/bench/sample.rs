//! The options and text output of `dev bench --sample`.

use backlings_dev::bench::sample::{Distribution, Measured, SamplePlan, SampleReport};
use backlings_ui::Style;
use backlings_ui::table::{Column, Table};

use super::comparison::ComparisonOptions;

/// The number of exercises in a sample.
const SIZE: usize = 30;

/// Options for benchmarking real exercises.
#[derive(Debug, clap::Args)]
pub(super) struct SampleOptions {
    /// Time `run` after a one-line edit, on 30 random exercises from the course
    #[arg(long, value_name = "SEED", num_args = 0..=1, require_equals = true, default_missing_value = "0")]
    sample: Option<u64>,
    /// Only sample exercises whose dependencies build offline
    #[arg(long, requires = "sample")]
    offline: bool,
}

impl SampleOptions {
    /// Returns what to measure, or `None` if no sample was requested.
    pub(super) fn plan(&self, quick: bool, comparison: &ComparisonOptions) -> Option<SamplePlan> {
        Some(SamplePlan {
            size: SIZE,
            seed: self.sample?,
            language: comparison.language.unwrap_or_default(),
            runs: if quick { 1 } else { 5 },
            offline: self.offline,
            against: comparison.against.clone(),
            dir: comparison.keep.clone(),
        })
    }
}

/// Renders the time of each exercise, followed by the distributions.
pub(super) fn lines(report: &SampleReport, style: &Style) -> Vec<String> {
    let mut lines = exercises(report).lines(None, style);
    lines.push(String::new());
    lines.extend(summary(report).lines(None, style));
    lines
}

/// Lists the exercises from fastest to slowest.
fn exercises(report: &SampleReport) -> Table {
    let if_compared = |header| if report.other.is_some() { header } else { "" };
    let mut table = Table::new([
        ("exercise (times in ms)", Column::Left),
        ("compiler", Column::Right),
        ("tests", Column::Right),
        ("total", Column::Right),
        (if_compared("other"), Column::Right),
        (if_compared("ratio"), Column::Right),
    ]);

    let mut exercises: Vec<_> = report.this.exercises.iter().enumerate().collect();
    exercises.sort_by(|(_, one), (_, two)| one.total_ms.total_cmp(&two.total_ms));
    for (index, times) in exercises {
        let mut other_total = String::new();
        let mut ratio = String::new();
        if let Some(other) = &report.other {
            let other_ms = other.exercises[index].total_ms;
            other_total = format!("{other_ms:.0}");
            ratio = format!("{:.2}", times.total_ms / other_ms);
        }

        table.row([
            times.name.clone(),
            format!("{:.0}", times.compile_ms),
            format!("{:.0}", times.tests_ms),
            format!("{:.0}", times.total_ms),
            other_total,
            ratio,
        ]);
    }
    table
}

fn summary(report: &SampleReport) -> Table {
    let mut table = Table::new([
        ("", Column::Left),
        ("median", Column::Right),
        ("p90", Column::Right),
        ("max", Column::Right),
    ]);

    add_binary(&mut table, "this binary", &report.this);
    match &report.other {
        Some(go) if report.is_against_go => {
            table.row(cells("go test", go.total_ms, 0));
        }
        Some(other) => add_binary(&mut table, "other binary", other),
        None => {}
    }
    if let Some(ratio) = report.ratio {
        table.row(cells("ratio", ratio, 2));
    }
    table
}

fn add_binary(table: &mut Table, label: &str, measured: &Measured) {
    table.row(cells(label, measured.total_ms, 0));
    table.row(cells("  compiler", measured.compile_ms, 0));
    table.row(cells("  tests", measured.tests_ms, 0));
    table.row(cells("  overhead", measured.overhead_ms, 0));
}

fn cells(label: &str, values: Distribution, decimals: usize) -> [String; 4] {
    let [median, p90, max] =
        [values.median, values.p90, values.max].map(|value| format!("{value:.decimals$}"));
    [label.to_string(), median, p90, max]
}
