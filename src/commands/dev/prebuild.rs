//! `backlings dev prebuild`: compiles the tests that contain no learner's code into one executable.

use std::path::PathBuf;

use backlings_base::exit::Exit;
use backlings_base::text::count;
use backlings_course::Course;
use backlings_judge::prebuilt;
use backlings_ui::output;

use super::setup::{self, course_dir};
use crate::commands::shared::options::Global;

/// Options for `dev prebuild`.
#[derive(Debug, clap::Args)]
pub struct Options {
    /// Directory for the executable, which backlings uses if it is in the same directory
    #[arg(value_hint = clap::ValueHint::DirPath)]
    dir: PathBuf,
}

pub(super) fn run(global: &Global, options: &Options) -> anyhow::Result<Exit> {
    let dir = course_dir(global)?;
    let course = Course::from_dir(&dir)?;
    let summary = prebuilt::build(&setup::judge(&dir)?, &course, &options.dir)?;
    output::lines(summary.notes)?;
    output::lines([format!(
        "Wrote the tests of {} to {}.",
        count(summary.exercises, "exercise"),
        summary.program.display()
    )])?;
    Ok(Exit::Passed)
}
