//! `backlings dev reference`: turns a project's reference or a ticket into a Git repository, and
//! back.

use std::path::PathBuf;

use backlings_base::exit::Exit;
use backlings_base::text::count;
use backlings_course::{Course, Exercise};
use backlings_dev::reference::{Reference, ticket};
use backlings_ui::output;

use super::setup::course_dir;
use crate::commands::shared::options::Global;
use crate::commands::shared::project;

/// Options for `dev reference`.
#[derive(Debug, clap::Args)]
pub struct Options {
    /// Name of a project, a ticket or an optional stage
    project: String,
    /// Directory of the repository
    #[arg(value_hint = clap::ValueHint::DirPath)]
    dir: PathBuf,
    /// Language of the reference [default: the project's `reference`, or else its first language]
    #[arg(long, value_name = "NAME")]
    language: Option<String>,
    /// Write the repository's commits to the course, instead of creating the repository
    #[arg(long)]
    write: bool,
}

pub(super) fn run(global: &Global, options: &Options) -> anyhow::Result<Exit> {
    let dir = course_dir(global)?;
    let course = Course::from_dir(&dir)?;

    // The argument names a project, or one of its tickets or optional stages.
    let exercise = course.exercise(&options.project);
    let ticket = exercise.filter(|exercise| exercise.is_ticket());
    let optional_stage = exercise.filter(|exercise| exercise.is_optional_stage());
    let project_name = match ticket.or(optional_stage) {
        Some(exercise) => exercise.project().unwrap_or(&options.project),
        None => &options.project,
    };
    let (project, _) = project::named(&course, project_name)?;
    let language = match &options.language {
        Some(name) => project::language(project, name)?,
        None => project.default_language(),
    };

    if let Some(ticket) = ticket {
        let message = if options.write {
            ticket::write(ticket, language, &options.dir, &dir)?;
            "Wrote the history and the fix. Run `backlings dev check` to test them."
        } else {
            ticket::check_out(&course, ticket, language, &options.dir)?;
            "Created the repository. Edit its commits, then run this command again with `--write`."
        };
        output::lines([message])?;
        return Ok(Exit::Passed);
    }

    let reference = Reference {
        course: &course,
        stages: stages_to_edit(&course, &project.name, optional_stage),
        language,
    };
    let message = if options.write {
        let stage_count = reference.write(&options.dir, &dir)?;
        let stages = count(stage_count, "stage");
        format!("Wrote the starter and {stages}. Run `backlings dev check` to test them.")
    } else {
        let stage_count = reference.check_out(&options.dir)?;
        let stages = count(stage_count, "stage");
        format!(
            "Created {} with the starter and {stages}. Edit its commits, then run this command \
             again with `--write`.",
            options.dir.display()
        )
    };
    output::lines([message])?;
    Ok(Exit::Passed)
}

/// Returns a project's required stages. With an `optional` stage, returns those before it and then that stage.
fn stages_to_edit<'c>(
    course: &'c Course,
    project: &str,
    optional: Option<&'c Exercise>,
) -> Vec<&'c Exercise> {
    course
        .all_stages(project)
        .into_iter()
        .take_while(|stage| optional.is_none_or(|last| last.name != stage.name))
        .filter(|stage| !stage.is_optional_stage())
        .chain(optional)
        .collect()
}
