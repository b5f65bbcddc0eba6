//! Tells a served lab what it can't find out by itself.

use anyhow::Context as _;
use backlings_course::LabServer;
use backlings_judge::{Overrides, set_env};

use super::{Session, alert_webhook};

/// Returns the variables for the exercise if it is a lab, and starts the pager if the lab has one.
pub(super) fn prepare(session: &Session) -> anyhow::Result<Overrides> {
    let mut env = Overrides::new();
    let Some(server) = session.exercise.lab_server() else {
        return Ok(env);
    };

    // A lab isn't restarted on a save, so it reads the learner's latest files from here.
    let dir = session.workspace.root().join(session.exercise.dir());
    set_env(&mut env, "BACKLINGS_LAB_DIR", std::path::absolute(dir)?);

    // The `lab` command runs in the learner's terminal, so it starts backlings to be confined.
    let program = std::env::current_exe().context("cannot locate the backlings executable")?;
    set_env(&mut env, "BACKLINGS_PROGRAM", program);

    if server == LabServer::Prometheus {
        let port = alert_webhook::start(session.style).context("cannot listen for alerts")?;
        set_env(&mut env, "BACKLINGS_PAGER_PORT", port.to_string());
    }
    Ok(env)
}
