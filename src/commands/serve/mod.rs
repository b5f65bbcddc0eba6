//! `backlings serve`: runs an exercise that is a server, and restarts it on every save.

mod lab;

use std::io::ErrorKind;
use std::net::{Ipv4Addr, TcpListener};
use std::sync::Arc;

use backlings_base::exit::UsageError;
use backlings_course::{Course, Exercise};
use backlings_judge::Access;
use backlings_ops::serve::{DEFAULT_PORT, own_port};
use backlings_study::labs;
use backlings_ui::Style;
use backlings_watch::serve::{Session, quit_on_signal};
use backlings_workspace::{projects, setup};

use super::shared::options::Global;
use super::shared::wrong_kind::wrong_kind;
use super::shared::{open, script_consent};

/// Options for `backlings serve`.
#[derive(Clone, Debug, clap::Args)]
pub struct Options {
    /// Exercise name or path [default: the current exercise]
    #[arg(add = clap_complete::engine::ArgValueCandidates::new(crate::commands::shared::candidates::exercises))]
    exercise: Option<String>,
    /// Port to listen on at 127.0.0.1, or 0 for any free port. A lab's server always picks a free
    /// port [default: 8080, or $PORT for a project]
    #[arg(long, short, value_name = "PORT")]
    port: Option<u16>,
    /// Create no sample data, so that the service starts as it does in a test
    #[arg(long)]
    empty: bool,
}

pub(crate) fn run(global: &Global, options: &Options) -> anyhow::Result<()> {
    let context = open::for_editing(global)?.into_inner();
    let exercise =
        projects::exercise_to_open(&context, options.exercise.as_deref(), "serve")?.clone();
    // If the learner writes no server in a lab, run the one that its tests need.
    if let Some(server) = exercise.lab_server()
        && !context.course.is_server(&exercise)?
    {
        return lab::run(&context, &exercise, server);
    }
    labs::require_server(&exercise)?;
    if !context.course.can_serve(&exercise)? {
        return Err(not_a_server(&context.course, &exercise).into());
    }

    let port = free_port(wanted_port(&exercise, options), &exercise)?;
    setup::install_version(&context.workspace, &context.course, &exercise)?;
    open::ticket(&context, &exercise)?;

    // Without consent, no save could start the server, so there is nothing to wait for.
    let judge = context.judge()?;
    script_consent::ask(&context, &exercise)?;
    judge.own_code_supervisor(&exercise, &Access::default())?;

    let session = Session {
        port,
        is_empty: options.empty,
        judge,
        workspace: context.workspace,
        course: Arc::new(context.course),
        exercise,
        quit: quit_on_signal()?,
        style: Style::stdout(),
    };
    session.serve()
}

fn not_a_server(course: &Course, exercise: &Exercise) -> UsageError {
    let is_server =
        |other: &Exercise| !other.edits_project() && course.is_server(other).unwrap_or(false);
    let UsageError(mut message) = wrong_kind(course, exercise, ["a server", "servers"], is_server);

    if exercise.main_file().ends_with(".sql") {
        message += "\nTo see a query's rows, write it below a `-- name: scratch` line at the end of \
                    your file, and save.";
    } else if !course.projects().is_empty() {
        message += "\nYou can also serve any stage that `backlings list kind=stage` shows.";
    }
    UsageError(message)
}

/// Returns the port to listen on, or 0 for any free port.
fn wanted_port(exercise: &Exercise, options: &Options) -> u16 {
    if exercise.lab_server().is_some() {
        0
    } else if let Some(port) = options.port {
        port
    } else if exercise.edits_project() {
        own_port().unwrap_or(DEFAULT_PORT)
    } else {
        DEFAULT_PORT
    }
}

/// Checks that the port can be bound. Resolves port 0 once, so that restarts keep the same port.
fn free_port(port: u16, exercise: &Exercise) -> anyhow::Result<u16> {
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, port)).map_err(|error| {
        let other = port.checked_add(1).filter(|next| *next > 1024);
        let retry = format!(
            "choose another port with `backlings serve {} --port {}`",
            exercise.name,
            other.unwrap_or(8081)
        );
        match error.kind() {
            ErrorKind::AddrInUse => anyhow::anyhow!(
                "port {port} is already in use; stop the program that is listening on it, or \
                 {retry}"
            ),
            _ => anyhow::anyhow!("cannot listen on 127.0.0.1:{port}: {error}; {retry}"),
        }
    })?;
    Ok(listener.local_addr()?.port())
}
