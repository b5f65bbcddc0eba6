//! `backlings export`: writes an exercise out as a standalone project.

use std::path::{Path, PathBuf};

use backlings_base::exit::bail_usage;
use backlings_base::paths;
use backlings_course::{Exercise, LabServer};
use backlings_judge::Sources;
use backlings_ui::{Mark, Style, invocation, output};
use backlings_workspace::export::{self, Project};
use backlings_workspace::{Context, answers, setup};

use super::shared::open;
use super::shared::options::Global;
use crate::official;

/// Options for `backlings export`.
#[derive(Clone, Debug, clap::Args)]
pub struct Options {
    /// Exercise name or path
    #[arg(add = clap_complete::engine::ArgValueCandidates::new(super::shared::candidates::exercises))]
    exercise: String,
    /// Directory for the project; it must be new, empty or an empty Git repository
    #[arg(value_hint = clap::ValueHint::DirPath)]
    dir: PathBuf,
    /// For a project, also create a Git repository with a commit for each stage that you have passed
    #[arg(long)]
    history: bool,
}

pub(crate) fn run(global: &Global, options: &Options) -> anyhow::Result<()> {
    let context = open::for_editing(global)?;
    let exercise = &answers::working_version(&context, context.exercise(Some(&options.exercise))?);
    check_options(&context, exercise, options)?;

    setup::install_version(&context.workspace, &context.course, exercise)?;
    let sources = context.sources(exercise)?;
    if exercise.edits_project() {
        export_stage(&context, exercise, sources, options)
    } else {
        export_exercise(&context, exercise, sources, &options.dir)
    }
}

fn check_options(context: &Context, exercise: &Exercise, options: &Options) -> anyhow::Result<()> {
    if options.history && !exercise.edits_project() {
        bail_usage!(
            "{} isn't a stage of a project, so export it without `--history`",
            exercise.name
        );
    }

    export::check_dir(&context.workspace, &options.dir)?;

    if exercise.is_ticket() {
        bail_usage!(
            "a ticket can't be exported; its code is a Git repository in {}",
            paths::shown(exercise.code_dir())
        );
    }
    if exercise.lab_server().is_some_and(LabServer::has_tools) {
        bail_usage!(
            "this lab can't be exported, because only backlings can set up the real tools for its \
             tests; your files are in {}",
            paths::shown(exercise.dir())
        );
    }
    if exercise.is_on_call() {
        bail_usage!(
            "an incident's on-call version has no code to export; your handover is in {}",
            paths::shown(exercise.dir())
        );
    }
    Ok(())
}

fn export_stage(
    context: &Context,
    stage: &Exercise,
    sources: Sources,
    options: &Options,
) -> anyhow::Result<()> {
    let notes = export::export_stage(context, stage, sources, &options.dir, options.history)?;

    let done = Style::stdout().sign(Mark::Passed);
    let from = paths::shown(stage.code_dir());
    let to = invocation::quoted(&options.dir);
    output::lines([
        format!("{done} Copied {from} to {to}."),
        "Editing the copy doesn't change your workspace.".into(),
    ])?;
    output::lines(notes)
}

fn export_exercise(
    context: &Context,
    exercise: &Exercise,
    mut sources: Sources,
    dir: &Path,
) -> anyhow::Result<()> {
    let omission = export::leave_out_ignored(&context.workspace, exercise, &mut sources);
    let project = Project::new(&context.course, &official::bundle(), exercise, &sources)?;
    project.write(dir)?;

    let judge = context.judge()?;
    if exercise.runner().uses_cargo() {
        let wrote_lock_file = match judge.toolchain() {
            Ok(toolchain) => Project::lock(dir, toolchain),
            Err(_) => false,
        };
        if !wrote_lock_file {
            output::note(
                "cargo will finish writing Cargo.lock the first time you build the project",
            );
        }
    }

    let done = Style::stdout().sign(Mark::Passed);
    let name = &exercise.name;
    let mut lines = vec![
        format!("{done} Exported {name}. To try it, run:"),
        String::new(),
        format!("  cd {}", invocation::quoted(dir)),
        format!("  {}", exercise.runner().test_command()),
    ];
    if project.is_server() {
        lines.push("  cargo run".into());
    }
    lines.push(String::new());
    lines.push("The project is a copy, so editing it doesn't change your workspace.".into());
    lines.extend(omission);
    output::lines(lines)
}
