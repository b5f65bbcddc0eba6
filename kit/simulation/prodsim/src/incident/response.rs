//! Collects the evidence for the scenario and the actions that the learner chose, and writes
//! `response.json`, which compares them with doing nothing.

use std::cell::Cell;
use std::future::poll_fn;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::rc::Rc;
use std::task::Poll;
use std::time::Duration;
use std::{env, mem};

use serde_json::{Value, json};

use super::action::{self, Step};
use super::{Incident, MITIGATION_FILE, Scenario, controls};
use crate::{Change, Dashboard, Objective, Simulation, evidence, lock};

const RESPONSE: &str = "response.json";
/// How long the evidence continues after a scenario that makes assertions, so that the metrics
/// include its last request.
const AFTERMATH: Duration = Duration::from_secs(10);

type DashboardReader = Box<dyn FnOnce(&Dashboard)>;

thread_local! {
    /// Replaces the next call to [`Incident::collect_evidence`] on this thread.
    static READER: Cell<Option<DashboardReader>> = const { Cell::new(None) };
}

/// Runs an evidence test, but passes its dashboard to `read` instead of collecting its evidence.
pub(super) fn with_dashboard<T: 'static>(
    evidence_test: fn(),
    read: impl FnOnce(&Dashboard) -> T + 'static,
) -> Option<T> {
    let result = Rc::new(Cell::new(None));
    let shared = Rc::clone(&result);
    READER.set(Some(Box::new(move |it| shared.set(Some(read(it))))));
    evidence_test();
    result.take()
}

/// What the learner asked `backlings inspect` for.
#[derive(Default)]
pub(crate) struct Request {
    pub(crate) scenario: Option<String>,
    pub(crate) actions: Option<String>,
    pub(crate) query: Option<String>,
}

impl Incident {
    /// Writes the evidence for `backlings inspect`. The dashboard's changes that have a negative
    /// time appear in every scenario, and the others only in the first.
    pub fn collect_evidence(&self, dashboard: &Dashboard) {
        match READER.take() {
            Some(read) => read(dashboard),
            None => evidence::write(self.requested_evidence(dashboard)),
        }
    }

    /// Returns the files that respond to the request in the environment.
    pub(super) fn requested_evidence(&self, dashboard: &Dashboard) -> Vec<(&'static str, String)> {
        let request = Request {
            scenario: env::var("BACKLINGS_SCENARIO").ok(),
            actions: env::var("BACKLINGS_ACTIONS").ok(),
            query: promsim::evidence::requested_query(),
        };
        let files = self.evidence(dashboard, &request);
        files.unwrap_or_else(|why| vec![(RESPONSE, json!({ "error": why }).to_string())])
    }

    /// Returns the name and contents of each file, or what is wrong with the request.
    pub(crate) fn evidence(
        &self,
        dashboard: &Dashboard,
        request: &Request,
    ) -> Result<Vec<(&'static str, String)>, String> {
        let first = self.scenarios.first().expect("an incident has a scenario");
        let scenario = (request.scenario.as_ref()).map_or(Ok(first), |name| self.find(name))?;
        let steps = match &request.actions {
            Some(text) => action::parse(self, scenario.paged_at, text, None)?,
            None => self.saved_steps(scenario)?,
        };
        let mut dashboard = dashboard.clone();
        let is_outage = Rc::ptr_eq(&scenario.replay, &first.replay);
        (dashboard.changes).retain(|change| change.at < 0 || is_outage);
        let (mut objectives, mut available, mut taken) = (Vec::new(), Vec::new(), Ok(()));
        let recorded = evidence::record(scenario.seed, async |sim| {
            self.take_steps(sim, &steps);
            objectives = measure(sim, scenario).await;
            taken = controls::check_taken(sim, &steps);
            available = self.available(sim);
            dashboard.changes.extend(changes(sim));
            objectives.clone()
        });
        taken?;
        dashboard.changes.sort_by_key(|change| change.at);
        let step = |step: &Step| json!({ "at": step.at, "action": step.text });
        let listed = |it: &Scenario| json!({ "name": it.name, "description": it.description });
        let response = json!({
            "scenario": scenario.name,
            "scenarios": self.scenarios.iter().map(listed).collect::<Value>(),
            "paged_at": scenario.paged_at,
            "mitigation_file": scenario.mitigation.as_ref().map(|_| MITIGATION_FILE),
            "available_actions": available,
            "actions": steps.iter().map(step).collect::<Value>(),
            "effects": self.effects(scenario, &steps, &objectives),
        });
        let mut files = Vec::from(recorded.files(&dashboard, request.query.as_deref()));
        files.push((RESPONSE, response.to_string()));
        Ok(files)
    }

    /// Replays the scenario without the learner's actions, and compares the objectives.
    fn effects(&self, scenario: &Scenario, steps: &[Step], objectives: &[Objective]) -> Vec<Value> {
        if steps.is_empty() {
            return Vec::new();
        }
        let baseline = crate::run(scenario.seed, async |sim| {
            self.take_steps(sim, &[]);
            measure(sim, scenario).await
        });
        let result = |it: &Objective| {
            let bad = it.error_budget().map(|budget| budget.spent);
            json!({ "measured": it.measured, "met": it.met, "bad_events": bad })
        };
        let effects = objectives.iter().filter_map(|with| {
            let without = baseline
                .iter()
                .find(|it| it.description == with.description)?;
            Some(json!({
                "objective": with.description,
                "error_budget": without.error_budget().map(|budget| budget.allowed),
                "without": result(without),
                "with": result(with),
            }))
        });
        effects.collect()
    }

    /// Lists an example of each action.
    fn available(&self, sim: &Simulation) -> Vec<Value> {
        let mut all = Vec::new();
        let mut add = |action: String, description: &str| {
            all.push(json!({ "action": action, "description": description }));
        };
        for it in &self.rollbacks {
            add(format!("rollback {}", it.name), it.description);
        }
        let services = sim.deployments.all();
        for service in &services {
            let (name, pods) = (service.name(), service.initial_pods());
            add(format!("restart {name}"), "Replace the pods, one at a time");
            add(
                format!("restart {name}-1"),
                "Stop one pod and start it again",
            );
            add(
                format!("drain {name}-1"),
                "Remove one pod without replacing it",
            );
            let scale = format!("Change the number of pods from {pods}");
            add(format!("scale {name} to {}", pods + 1), &scale);
            if service.serves_http() {
                let shed = match services.len() {
                    1 => "shed".into(),
                    _ => format!("shed {name}"),
                };
                add(format!("{shed} 50%"), "Reject a share of requests with 429");
                add(format!("{shed} 50% of /PATH"), "Do so only under one path");
            }
        }
        for (it, is_on) in &self.flags {
            let value = if *is_on { "off" } else { "on" };
            add(format!("flag {} {value}", it.name), it.description);
        }
        for it in &self.custom_actions {
            add(it.name.into(), it.description);
        }
        all
    }
}

/// Replays a scenario. Its assertions become an objective, so that a failed one still leaves
/// evidence.
async fn measure(sim: &Simulation, scenario: &Scenario) -> Vec<Objective> {
    let mut replay = (scenario.replay)(sim);
    let result =
        poll_fn(
            |context| match catch_unwind(AssertUnwindSafe(|| replay.as_mut().poll(context))) {
                Ok(poll) => poll.map(Ok),
                Err(panic) => Poll::Ready(Err(crate::cluster::payload_message(panic))),
            },
        );
    let (measured, met) = match result.await {
        Ok(objectives) if !objectives.is_empty() => return objectives,
        Ok(_) => ("as expected".into(), true),
        Err(message) => (message.unwrap_or("a panic".into()), false),
    };
    tokio::time::sleep(AFTERMATH).await;
    let measured = measured.split_whitespace().collect::<Vec<_>>().join(" ");
    vec![Objective::new(&scenario.description, measured, met)]
}

pub(super) fn changes(sim: &Simulation) -> impl Iterator<Item = Change> {
    let changes = mem::take(&mut *lock(&sim.dependencies.controls.changes));
    changes.into_iter().map(|(at, kind, summary)| Change {
        at: at.cast_signed(),
        kind,
        summary: summary.leak(),
        details: &[],
    })
}
