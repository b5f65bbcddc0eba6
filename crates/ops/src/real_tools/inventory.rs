//! Lists the installed tools for `doctor`.

use backlings_base::logging::LogError as _;
use backlings_base::supervise::Cancel;
use backlings_judge::EnvironmentError;
use backlings_judge::labs::containers::{self, ENGINE};

use super::container::{cluster, engine};
use super::session::Session;
use super::stop::Stop;
use super::tool;

/// A tool's name, and either where it is installed or why it can't be used.
pub type Installed = (&'static str, Result<String, EnvironmentError>);

/// Looks for the tools that only `run --real` needs.
pub fn inventory() -> Vec<Installed> {
    in_session(|session| {
        let find = |tool: &tool::Tool| (tool.name(), session.find(tool).map(|it| it.describe()));
        tool::LINTERS.map(find).into()
    })
}

/// Looks for a container engine that is running, and for kind. If both are there, it also looks for the
/// course's cluster.
pub fn runtime_inventory() -> Vec<Installed> {
    in_session(|session| {
        let engine = match containers::find_engine() {
            Ok(_) => engine::connect(session).map(|engine| engine.program.describe()),
            Err(missing) => Err(missing.into()),
        };
        let kind = containers::find_kind().map(|kind| kind.describe());
        let has_tools = engine.is_ok() && kind.is_ok() && containers::find_kubectl().is_ok();

        let mut found = vec![
            (ENGINE, engine),
            (tool::KIND.name(), kind.map_err(Stop::from)),
        ];
        if has_tools {
            found.push(("kind cluster", cluster::describe(session)));
        }
        found
    })
}

fn in_session(
    find: impl FnOnce(&Session<'_>) -> Vec<(&'static str, Result<String, Stop>)>,
) -> Vec<Installed> {
    let Some(dir) = tempfile::tempdir().log_error("creating a directory to run tools in") else {
        return Vec::new();
    };
    let cancel = Cancel::new();
    let session = Session::open(dir.path().join("tools"), &cancel, &|_| {});
    let session = session.map_err(|stop| format!("{stop:?}"));
    let Some(session) = session.log_error("preparing to run tools") else {
        return Vec::new();
    };

    let mut entries = Vec::new();
    for (name, result) in find(&session) {
        match result {
            Ok(description) => entries.push((name, Ok(description))),
            Err(Stop::Environment(error)) => entries.push((name, Err(error))),
            Err(_) => {}
        }
    }

    entries
}
