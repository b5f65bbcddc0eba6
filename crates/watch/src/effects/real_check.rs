//! Runs a check with the real tool on its own thread, so that saves are still judged meanwhile.

use anyhow::anyhow;
use backlings_base::supervise::Cancel;
use backlings_judge::Sources;
use backlings_ops::real_tools::Request;

use super::EffectRunner;
use crate::session::{Event, Notice};
use crate::threads::background::BackgroundTask;
use crate::threads::message::Message;

impl EffectRunner {
    /// Starts checking an item, and returns the event that says so or explains why not.
    pub(super) fn start_real_check(&mut self, item: usize) -> anyhow::Result<Event> {
        self.real_check = None;
        let Some(check) = self.exercise(item).real.clone() else {
            let why = "This exercise has no real tool.";
            return Ok(Event::Notice(Notice::info(why)));
        };

        let shared = self.shared();
        let sources = Sources::read(shared.workspace.root(), self.exercise(item))?;
        let work = move |cancel: &Cancel| {
            let (course, exercise) = shared.exercise(item);
            let request = Request {
                course,
                exercise,
                check: &check,
                sources: &sources,
                judge: &shared.judge,
                state: &shared.workspace.state(),
            };
            if let Ok(report) = request.run(cancel, &|_| {}) {
                shared.send(Message::Work(Event::RealCheck(item, Some(report.into()))));
            }
        };

        let task = BackgroundTask::spawn("real", work);
        self.real_check =
            Some(task.map_err(|error| anyhow!("Couldn't start the real tool: {error}"))?);
        Ok(Event::RealCheck(item, None))
    }
}
