//! `backlings dev reference`: turns a project's reference or a ticket into a Git repository, and
//! back.

use std::path::{Path, PathBuf};

use backlings_base::exit::Exit;
use backlings_base::text::count;
use backlings_course::{Course, Exercise, Language, escape_controls};
use backlings_dev::reference::dependents::{
    Dependents, Failure, NEW_BASE, OLD_BASE, Outcome, Remedy,
};
use backlings_dev::reference::{Reference, ticket};
use backlings_ui::{Mark, Style, invocation, output};

use super::setup::{course_dir, state_dir};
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

    let reference = Reference {
        course: &course,
        stages: stages_to_edit(&course, &project.name, optional_stage),
        language,
    };
    if !options.write {
        output::lines([check_out(&reference, ticket, &options.dir)?])?;
        return Ok(Exit::Passed);
    }

    let written = ticket.map_or_else(|| reference.stages.clone(), |ticket| vec![ticket]);
    let dependents = Dependents::read(&course, &dir, &written, language);
    output::lines([write(&reference, ticket, &options.dir, &dir)?])?;

    let outcomes = dependents.rebase(&state_dir(&dir).join("conflicts"))?;
    let style = Style::stdout();
    for outcome in &outcomes {
        output::lines(outcome_lines(outcome, language, &style))?;
    }
    Ok(Exit::passed_if(outcomes.iter().all(|it| it.result.is_ok())))
}

/// Creates the repository of `ticket`, or else of the reference, and returns what to print.
fn check_out(
    reference: &Reference<'_>,
    ticket: Option<&Exercise>,
    repository: &Path,
) -> anyhow::Result<String> {
    let created = if let Some(ticket) = ticket {
        ticket::check_out(reference.course, ticket, reference.language, repository)?;
        "the repository".to_string()
    } else {
        let stages = count(reference.check_out(repository)?, "stage");
        format!("{} with the starter and {stages}", repository.display())
    };
    Ok(format!(
        "Created {created}. Edit its commits, then run this command again with `--write`."
    ))
}

/// Writes the commits of `ticket`, or else of the reference, and returns what to print.
fn write(
    reference: &Reference<'_>,
    ticket: Option<&Exercise>,
    repository: &Path,
    course_dir: &Path,
) -> anyhow::Result<String> {
    let written = if let Some(ticket) = ticket {
        ticket::write(ticket, reference.language, repository, course_dir)?;
        "the history and the fix".to_string()
    } else {
        let stages = count(reference.write(repository, course_dir)?, "stage");
        format!("the starter and {stages}")
    };
    Ok(format!(
        "Wrote {written}. Run `backlings dev check` to test them."
    ))
}

/// Says that a diff was rebased, or why it wasn't and what to do.
fn outcome_lines(outcome: &Outcome<'_>, language: Language, style: &Style) -> Vec<String> {
    let exercise = &outcome.exercise.name;
    let name = &outcome.name;
    let Err(Failure { error, remedy }) = &outcome.result else {
        return vec![format!("{} Rebased {name}", style.sign(Mark::Passed))];
    };

    let language = language.name();
    let steps = match remedy {
        Remedy::ResolveIn(repository) => {
            let dir = invocation::quoted(repository);
            vec![
                format!("Run `git -C {dir} rebase --onto {NEW_BASE} {OLD_BASE}`, and resolve the conflicts."),
                format!("Then run `backlings dev reference {exercise} {dir} --language {language} --write`."),
            ]
        }
        Remedy::RestoreBase => vec![
            "Restore the project's diffs from a commit in which it applied, and run this command again.".into(),
        ],
        Remedy::RecreateAnswer(answer) => {
            let version = if outcome.exercise.is_ticket() { format!(" --language {language}") } else { String::new() };
            vec![format!("Recreate it with `backlings dev wrong {exercise} {answer}{version}`.")]
        }
        Remedy::RecreatePatch => vec![format!("Recreate it as a diff against the commit before {exercise}.")],
    };

    let problem = format!("Can't rebase {name}: {error}");
    let mut lines = vec![format!(
        "{} {}",
        style.sign(Mark::Failed),
        escape_controls(&problem)
    )];
    lines.extend(steps.iter().map(|step| format!("    {step}")));
    lines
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
