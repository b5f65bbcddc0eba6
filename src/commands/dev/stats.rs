//! `backlings dev stats`: prints course statistics and guide coverage.

use std::path::PathBuf;

use anyhow::Context as _;
use backlings_base::encoding::decode;
use backlings_base::exit::Exit;
use backlings_course::Course;
use backlings_dev::check::LocalCache;
use backlings_dev::stats::{self, Counts, Stats};
use backlings_ui::table::{Column, Table};
use backlings_ui::{Style, Tone, output};

use super::setup::{course_dir, state_dir};
use crate::commands::shared::options::{Format, FormatOption, Global};

/// Options for `dev stats`.
#[derive(Debug, clap::Args)]
pub struct Options {
    /// Report how much of this TOML study guide the exercises cover (can be repeated)
    #[arg(long, value_name = "FILE", value_hint = clap::ValueHint::FilePath)]
    guide: Vec<PathBuf>,
    #[command(flatten)]
    format: FormatOption,
}

pub(super) fn run(global: &Global, options: &Options) -> anyhow::Result<Exit> {
    let dir = course_dir(global)?;
    let course = Course::from_dir(&dir)?;
    let cache = LocalCache::open(&state_dir(&dir));

    let mut guide: Option<Vec<_>> = None;
    for path in &options.guide {
        let cannot_read = || format!("cannot read {}", path.display());
        let bytes = std::fs::read(path).with_context(cannot_read)?;
        let text = decode(&bytes).with_context(cannot_read)?;
        let lines = stats::guide_lines(&text).with_context(|| path.display().to_string())?;
        guide.get_or_insert_default().extend(lines);
    }

    let stats = stats::count(&course, &cache, guide.as_deref());
    match options.format.format {
        Format::Json => output::json(&stats)?,
        Format::Text => print(&stats)?,
    }
    Ok(Exit::Passed)
}

fn print(stats: &Stats) -> anyhow::Result<()> {
    let style = Style::stdout();
    let mut table = Table::new([
        ("topic", Column::Left),
        ("exercises", Column::Right),
        ("minutes", Column::Right),
        ("tests", Column::Right),
        ("wrong answers", Column::Right),
        ("recognized", Column::Right),
        ("lines to write", Column::Right),
        ("slowest ms", Column::Right),
        ("edit to verdict", Column::Left),
    ]);
    for (topic, counts) in &stats.topics {
        table.row(cells(topic, counts));
    }
    table.row(cells("total", &stats.total));

    let mut lines = table.lines(None, &style);
    lines.extend(coverage_lines(stats, &style));
    output::lines(lines)
}

fn cells(name: &str, counts: &Counts) -> [String; 9] {
    let slowest = match counts.slowest_ms {
        Some(time) => time.to_string(),
        None => "?".into(),
    };
    let slowest_verdict = match &counts.slowest_verdict {
        Some((time, exercise)) => format!("{time} ms, {exercise}"),
        None => "?".into(),
    };

    [
        name.to_string(),
        counts.exercises.to_string(),
        counts.minutes.to_string(),
        counts.tests.to_string(),
        counts.wrong_answers.to_string(),
        counts.recognised.to_string(),
        counts.lines.to_string(),
        slowest,
        slowest_verdict,
    ]
}

/// Lists the items of the guide, the roadmaps and the checklists that have no exercise.
fn coverage_lines(stats: &Stats, style: &Style) -> Vec<String> {
    let mut lines = Vec::new();
    if let Some(covered) = stats.covered {
        let total = covered + stats.missing.len();
        lines.push(String::new());
        lines.push(format!("{covered} of {total} guide items are covered"));
        for line in &stats.missing {
            lines.push(format!("  {} {line}", style.paint(Tone::Warn, "missing")));
        }
    }

    let written = stats.written;
    let total = written + stats.planned.len();
    if total > 0 {
        lines.push(String::new());
        lines.push(format!(
            "{written} of {total} roadmap and checklist items have exercises"
        ));
        for (place, line) in &stats.planned {
            lines.push(format!(
                "  {} {place}: {line}",
                style.paint(Tone::Warn, "planned")
            ));
        }
    }
    lines
}
