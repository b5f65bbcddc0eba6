//! Tells a served lab what it can't find out by itself.

use anyhow::Context as _;
use backlings_course::LabServer;
use backlings_judge::{Overrides, set_env};

use super::{Session, alert_webhook};

/// Returns the variables for the exercise if it is a lab. If a lab or a stage runs its own
/// Alertmanager, this also starts the pager.
pub(super) fn prepare(session: &Session) -> anyhow::Result<Overrides> {
    let mut env = Overrides::new();
    let servers = &session.exercise.needs().servers;
    if servers.contains(&LabServer::Prometheus) {
        let port = alert_webhook::start(session.style).context("cannot listen for alerts")?;
        set_env(&mut env, "BACKLINGS_PAGER_PORT", port.to_string());
    }

    if session.exercise.lab_server().is_none() {
        return Ok(env);
    }

    // A lab isn't restarted on a save, so it reads the learner's latest files from here.
    let dir = session.workspace.root().join(session.exercise.dir());
    set_env(&mut env, "BACKLINGS_LAB_DIR", std::path::absolute(dir)?);

    // The `lab` command runs in the learner's terminal, so it starts backlings to be confined.
    let program = std::env::current_exe().context("cannot locate the backlings executable")?;
    set_env(&mut env, "BACKLINGS_PROGRAM", program);
    Ok(env)
}
