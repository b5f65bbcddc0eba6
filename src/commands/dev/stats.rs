//! `backlings dev stats`: prints course statistics and guide coverage.

use std::path::PathBuf;

use anyhow::Context as _;
use backlings_base::exit::Exit;
use backlings_course::Course;
use backlings_dev::check::LocalCache;
use backlings_dev::stats::{self, Counts, Stats};
use backlings_ui::table::{Column, Table};
use backlings_ui::{Style, Tone, output};

use super::{course_dir, state_dir};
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
    let mut guide = Vec::new();
    for path in &options.guide {
        let text = std::fs::read_to_string(path)
            .with_context(|| format!("cannot read {}", path.display()))?;
        let lines = stats::guide_lines(&text).with_context(|| path.display().to_string())?;
        guide.extend(lines);
    }
    let guide = (!options.guide.is_empty()).then_some(guide);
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
    let mut row = |name: &str, counts: &Counts| {
        table.row([
            name.to_string(),
            counts.exercises.to_string(),
            counts.minutes.to_string(),
            counts.tests.to_string(),
            counts.wrong_answers.to_string(),
            counts.recognised.to_string(),
            counts.lines.to_string(),
            counts
                .slowest_ms
                .map_or_else(|| "?".into(), |time| time.to_string()),
            counts
                .slowest_verdict
                .as_ref()
                .map_or_else(|| "?".into(), |(time, name)| format!("{time} ms, {name}")),
        ]);
    };
    for (topic, counts) in &stats.topics {
        row(topic, counts);
    }
    row("total", &stats.total);
    let mut lines = table.lines(None, &style);
    if let Some(covered) = stats.covered {
        lines.push(String::new());
        let all = covered + stats.missing.len();
        lines.push(format!("{covered} of {all} guide items are covered"));
        lines.extend(
            stats
                .missing
                .iter()
                .map(|line| format!("  {} {line}", style.paint(Tone::Warn, "missing"))),
        );
    }
    if stats.written + stats.planned.len() > 0 {
        let all = stats.written + stats.planned.len();
        lines.push(String::new());
        lines.push(format!(
            "{} of {all} roadmap and checklist items have exercises",
            stats.written
        ));
        lines.extend(stats.planned.iter().map(|(place, line)| {
            format!("  {} {place}: {line}", style.paint(Tone::Warn, "planned"))
        }));
    }
    output::lines(lines)
}
