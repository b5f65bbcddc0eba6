//! `backlings serve`: runs an exercise that is a server, and restarts it on every save.

mod lab;

use std::io::ErrorKind;
use std::net::{Ipv4Addr, TcpListener};
use std::sync::Arc;

use backlings_course::Exercise;
use backlings_ops::serve::own_port;
use backlings_study::labs;
use backlings_ui::Style;
use backlings_watch::serve::{DEFAULT_PORT, Session, quit_on_signal};

use super::shared::open;
use super::shared::options::Global;
use super::shared::wrong_kind::wrong_kind;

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
}

pub(crate) fn run(global: &Global, options: &Options) -> anyhow::Result<()> {
    let context = open::for_editing(global)?.into_inner();
    let exercise = context
        .exercise_to_open(options.exercise.as_deref(), "serve")?
        .clone();
    if let Some(server) = exercise.lab_server()
        && !context.course.is_server(&exercise)?
    {
        return lab::run(&context, &exercise, server);
    }
    labs::require_server(&exercise)?;
    if !context.course.can_serve(&exercise)? {
        let course = &context.course;
        let is_server =
            |it: &Exercise| !it.edits_project() && course.is_server(it).unwrap_or(false);
        let mut error = wrong_kind(course, &exercise, ["a server", "servers"], is_server);
        if exercise.main_file().ends_with(".sql") {
            error.0 += "\nTo see a query's rows, write it below a `-- name: scratch` line at the end of \
                        your file, and save.";
        } else if !course.projects().is_empty() {
            error.0 += "\nYou can also serve any stage that `backlings list kind=stage` shows.";
        }
        return Err(error.into());
    }
    let port = (exercise.lab_server().map(|_| 0))
        .or(options.port)
        .or(own_port().filter(|_| exercise.edits_project()));
    let port = free_port(port.unwrap_or(DEFAULT_PORT), &exercise)?;
    context
        .workspace
        .install_version(&context.course, &exercise)?;
    open::ticket(&context, &exercise)?;
    let session = Session {
        port,
        judge: context.judge()?,
        workspace: context.workspace,
        course: Arc::new(context.course),
        exercise,
        quit: quit_on_signal()?,
        style: Style::stdout(),
    };
    session.serve()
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
