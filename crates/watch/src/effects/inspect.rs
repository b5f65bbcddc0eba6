//! Collects an incident's evidence in the background.

use backlings_base::supervise::Cancel;
use backlings_judge::Sources;
use backlings_ops::evidence::{CollectError, Request};
use backlings_ui::dashboard::html;
use backlings_workspace::incidents;

use super::EffectRunner;
use crate::session::{Event, Inspection, Notice};
use crate::threads::background::{BackgroundTask, Shared};
use crate::threads::message::Message;

impl EffectRunner {
    /// Starts collecting an item's evidence. Returns an event only if that is impossible.
    pub(super) fn start_inspection(&mut self, item: usize) -> Option<Event> {
        self.inspection = None;
        let shared = self.shared();
        let work = move |cancel: &Cancel| {
            let result = inspect(&shared, item, cancel);
            if !cancel.is_cancelled() {
                let inspection =
                    result.unwrap_or_else(|error| Inspection::Failed(format!("{error:#}")));
                shared.send(Message::Work(Event::Inspected(item, inspection)));
            }
        };

        match BackgroundTask::spawn("inspect", work) {
            Ok(task) => {
                self.inspection = Some(task);
                None
            }
            Err(error) => {
                let why = format!("cannot start a thread: {error}");
                Some(Event::Inspected(item, Inspection::Failed(why)))
            }
        }
    }
}

/// Runs an incident's workload against the learner's code, and saves the evidence.
fn inspect(shared: &Shared, item: usize, cancel: &Cancel) -> anyhow::Result<Inspection> {
    let workspace = &shared.workspace;
    let (course, exercise) = shared.exercise(item);

    let request = Request {
        course,
        exercise,
        sources: &Sources::read(workspace.root(), exercise)?,
        query: None,
        scenario: None,
        actions: &[],
    };
    let evidence = match request.collect(&shared.judge, cancel, &mut |_| {}) {
        Err(error @ CollectError::Build(_)) => anyhow::bail!("{error}; press q to see why"),
        result => result?,
    };

    let (dir, notes) = incidents::save_evidence(
        workspace,
        exercise,
        &evidence,
        &html::page(&evidence.dashboard),
    )?;
    if !notes.is_empty() {
        let notice = Notice::warn(notes.join("; "));
        shared.send(Message::Event(Event::DeferredNotice(notice)));
    }

    Ok(Inspection::Ready {
        has_traces: evidence.has_traces(),
        replay: Box::new((evidence.dashboard, evidence.response)),
        dir,
    })
}
