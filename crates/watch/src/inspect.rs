//! Collects an incident's evidence in the background.

use std::sync::Arc;
use std::sync::mpsc::Sender;

use backlings_base::supervise::Cancel;
use backlings_course::{Course, Exercise};
use backlings_judge::{Judge, Sources};
use backlings_ops::evidence::{CollectError, Request};
use backlings_ui::dashboard::html;
use backlings_workspace::Workspace;

use super::Message;
use super::background::BackgroundTask;
use super::effects::EffectRunner;
use super::session::{Event, Inspection, Notice};

impl EffectRunner {
    /// Starts collecting an item's evidence. Returns an event only if that is impossible.
    pub(super) fn start_inspection(&mut self, item: usize) -> Option<Event> {
        self.inspection = None;
        let (list, workspace) = (Arc::clone(&self.exercise_list), self.workspace.clone());
        let (judge, tx) = (self.judge.clone(), self.tx.clone());
        let work = move |cancel: &Cancel| {
            let result = inspect(
                &workspace,
                list.course(),
                list.exercise(item),
                &judge,
                cancel,
                &tx,
            );
            if !cancel.is_cancelled() {
                let result =
                    result.unwrap_or_else(|error| Inspection::Failed(format!("{error:#}")));
                // Sending fails only during shutdown.
                let _ = tx.send(Message::Work(Event::Inspected(item, result)));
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

fn inspect(
    workspace: &Workspace,
    course: &Course,
    exercise: &Exercise,
    judge: &Judge,
    cancel: &Cancel,
    tx: &Sender<Message>,
) -> anyhow::Result<Inspection> {
    let request = Request {
        course,
        exercise,
        sources: &Sources::read(workspace.root(), exercise)?,
        query: None,
        scenario: None,
        actions: &[],
    };
    let evidence = match request.collect(judge, cancel, &mut |_| {}) {
        Err(error @ CollectError::Build(_)) => anyhow::bail!("{error}; press q to see why"),
        other => other?,
    };
    let (dir, notes) =
        workspace.save_evidence(exercise, &evidence, &html::page(&evidence.dashboard))?;
    if !notes.is_empty() {
        let _ = tx.send(Message::Event(Event::DeferredNotice(Notice::warn(
            notes.join("; "),
        ))));
    }
    Ok(Inspection::Ready {
        has_traces: evidence.has_traces(),
        replay: Box::new((evidence.dashboard, evidence.response)),
        dir,
    })
}
