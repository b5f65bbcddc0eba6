//! `backlings progress`: reports the learner's progress as text, JSON or HTML.

use backlings_report::progress::{Progress, html, text};
use backlings_study::today;
use backlings_ui::output;

use super::shared::open;
use super::shared::options::{Global, ReportFormat};

/// Options for `backlings progress`.
#[derive(Debug, clap::Args)]
pub struct Options {
    /// Show attempts, hints, time and reviews for each exercise
    #[arg(long)]
    exercises: bool,
    /// Also show your skills, mock interviews and latest passes
    #[arg(long)]
    all: bool,
    /// Output format
    #[arg(long, value_enum, default_value_t)]
    format: ReportFormat,
}

pub(crate) fn run(global: &Global, options: &Options) -> anyhow::Result<()> {
    let context = open::for_report(global)?;
    let guide = context.course.guide()?;
    let progress = Progress::new(&context, &guide)?;
    match options.format {
        ReportFormat::Json => output::json(&progress)?,
        ReportFormat::Html => output::text(&html::page(&progress, today()))?,
        ReportFormat::Text if options.all || options.exercises => {
            output::lines(text::details(&progress, options.all, options.exercises))?
        }
        ReportFormat::Text => output::lines(text::summary(&progress, output::rows()))?,
    }
    Ok(())
}
