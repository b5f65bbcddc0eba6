//! `backlings dev new`: creates an exercise or a course.

use std::path::{Path, PathBuf};

use backlings_base::exit::Exit;
use backlings_course::Course;
use backlings_dev::scaffold::exercise::{self, NewExercise, Template};
use backlings_dev::scaffold::{course, groups};
use backlings_ui::output;

use super::setup::course_dir;
use crate::commands::shared::options::Global;

/// Options for `dev new`.
#[derive(Debug, clap::Args)]
pub struct Options {
    /// Where to add the exercise: a section ID, or a topic's ID, number or directory
    #[arg(required_unless_present = "course")]
    topic: Option<String>,
    /// Name of the new exercise
    #[arg(required_unless_present = "course")]
    name: Option<String>,
    /// Create a new course in this directory
    #[arg(long, value_name = "DIR", conflicts_with_all = ["topic", "name", "kind", "after"])]
    course: Option<PathBuf>,
    /// What kind of file the learner edits
    #[arg(long, value_enum, default_value_t)]
    kind: Template,
    /// Insert the new exercise after this one [default: at the end]
    #[arg(long, value_name = "EXERCISE")]
    after: Option<String>,
}

pub(super) fn run(global: &Global, options: &Options) -> anyhow::Result<Exit> {
    if let Some(dir) = &options.course {
        return new_course(dir);
    }

    let dir = course_dir(global)?;
    let new_exercise = NewExercise {
        topic: options.topic.as_deref().unwrap_or_default(),
        name: options.name.as_deref().unwrap_or_default(),
        template: options.kind,
        after: options.after.as_deref(),
    };
    let mut written_files = exercise::make(&dir, &new_exercise)?;
    if options.kind == Template::Go {
        written_files.extend(exercise::add_go_kit(&dir, &crate::official::bundle())?);
    }

    print(&written_files)?;
    output::lines([format!(
        "Run `backlings dev check {}` to see what is left to write.",
        new_exercise.name
    )])?;
    Ok(Exit::Passed)
}

fn new_course(shown: &Path) -> anyhow::Result<Exit> {
    let dir = std::path::absolute(shown)?;
    print(&course::make(&dir)?)?;
    if let Err(error) = groups::make(&Course::from_dir(&dir)?, &dir) {
        output::note(format!("{error}\nRun `backlings dev check` to try again."));
    }
    output::lines([
        &format!("Next steps, in {}:", shown.display()),
        "  backlings dev check                   validate the course",
        "  backlings dev new basics NAME         add an exercise",
        "  backlings --track . init ../my-work   create a learner's workspace",
    ])?;
    Ok(Exit::Passed)
}

fn print(written: &[String]) -> anyhow::Result<()> {
    output::lines([format!("Wrote:\n  {}\n", written.join("\n  "))])
}
