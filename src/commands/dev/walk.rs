//! `backlings dev walk`: tests a roadmap end to end in watch mode.

use backlings_base::exit::Exit;
use backlings_base::text::count;
use backlings_course::Course;
use backlings_dev::walk::{self, WalkOptions};
use backlings_study::labs::{self, SkippedLabs};
use backlings_ui::output;

use super::setup::{course_dir, state_dir};
use crate::commands::shared::options::{Format, Global};
use crate::commands::shared::progress_bar::with_progress;

/// Options for `dev walk`.
#[derive(Debug, clap::Args)]
pub struct Options {
    /// The roadmap to test
    #[arg(default_value = backlings_course::FULL_ROADMAP)]
    roadmap: String,
    /// Start at this exercise instead of the first one
    #[arg(long, value_name = "EXERCISE")]
    from: Option<String>,
    /// Stop after this many exercises
    #[arg(long, value_name = "N")]
    count: Option<usize>,
    /// Reuse the dependencies that `dev check` has already built
    #[arg(long)]
    built: bool,
}

pub(super) fn run(global: &Global, options: &Options) -> anyhow::Result<Exit> {
    let dir = course_dir(global)?;
    let course = Course::from_dir(&dir)?;
    course.require_roadmap(&options.roadmap)?;

    if let Some(name) = &options.from
        && let Some(first) = course.exercise(name)
    {
        labs::require_server(first)?;
    }
    for labs in SkippedLabs::among(&course.exercises_in_order(&options.roadmap)) {
        output::note(labs.note());
    }

    let walk_options = WalkOptions {
        roadmap: options.roadmap.clone(),
        from: options.from.clone(),
        count: options.count,
        built: options.built.then(|| state_dir(&dir)),
    };
    let program = std::env::current_exe()?;
    let report = with_progress(Format::Text, |on| {
        walk::walk(&program, &dir, &course, &walk_options, on)
    })?;

    let mut lines = vec![format!(
        "{} passed in order; {} opened",
        count(report.exercises, "exercise"),
        count(report.chapters, "chapter")
    )];
    if report.end {
        lines.push("The final recheck of all exercises passed.".into());
    }
    if let Some((first, last)) = report.memory {
        lines.push(format!(
            "Watch mode memory: {first:.1} MiB after warm-up, {last:.1} MiB at the end"
        ));
    }
    output::lines(lines)?;
    Ok(Exit::passed_if(report.memory_is_stable()))
}
