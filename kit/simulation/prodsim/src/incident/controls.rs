//! Carries out the learner's actions, and lets a scenario react to them.

use std::collections::BTreeMap;
use std::sync::Mutex;

use tokio::sync::watch;
use tracing::info;

use super::action::{Action, Step, clock};
use super::one_of;
use crate::{ChangeKind, Deployment, Simulation, lock};

/// What has been done to production during a simulation.
#[derive(Default)]
pub(crate) struct Controls {
    flags: Mutex<BTreeMap<&'static str, bool>>,
    /// The text of each action so far.
    taken: watch::Sender<Vec<String>>,
    /// Why the first impossible action couldn't be taken.
    error: Mutex<Option<String>>,
    /// The second, kind and summary of each change.
    pub(super) changes: Mutex<Vec<(u64, ChangeKind, String)>>,
}

impl Controls {
    pub(super) fn set_flag(&self, name: &'static str, is_on: bool) {
        lock(&self.flags).insert(name, is_on);
    }

    #[track_caller]
    pub(crate) fn flag(&self, name: &str) -> bool {
        let flags = lock(&self.flags);
        match flags.get(name) {
            Some(is_on) => *is_on,
            None => panic!("{name:?} is not a flag; expected one of {:?}", flags.keys()),
        }
    }
}

impl Simulation {
    /// Returns the current value of a flag that the [`Incident`](super::Incident) declares.
    #[track_caller]
    pub fn flag(&self, name: &str) -> bool {
        self.dependencies.controls.flag(name)
    }

    /// Returns whether the learner has taken an action so far, such as `rollback limits` or
    /// `failover`.
    pub fn has_taken(&self, action: &str) -> bool {
        let taken = self.dependencies.controls.taken.borrow();
        taken.iter().any(|it| it == action)
    }

    /// Waits until [`Self::has_taken`] is true. That may never happen, so spawn the task that waits.
    pub async fn when_taken(&self, action: &str) {
        let mut taken = self.dependencies.controls.taken.subscribe();
        let _ = (taken.wait_for(|all| all.iter().any(|it| it == action))).await;
    }

    /// Adds a change to the dashboard, at the current time.
    pub fn record_change(&self, kind: ChangeKind, summary: impl Into<String>) {
        let change = (self.now().as_secs(), kind, summary.into());
        lock(&self.dependencies.controls.changes).push(change);
    }
}

/// Waits for a step's time, and takes its action.
pub(super) async fn take(sim: Simulation, step: Step) {
    sim.at(step.at).await;
    let controls = &sim.dependencies.controls;
    info!(target: "on-call", action = step.text, "action taken");
    (controls.taken).send_modify(|taken| taken.push(step.text.clone()));
    let kind = match step.action {
        Action::Rollback(_) => ChangeKind::Deploy,
        Action::Flag(..) | Action::Shed { .. } => ChangeKind::Config,
        _ => ChangeKind::Infrastructure,
    };
    sim.record_change(kind, format!("{} (you)", step.text));
    if let Err(why) = perform(&sim, step.action).await {
        lock(&controls.error).get_or_insert(format!("{}: {why}", step.origin));
    }
}

/// Checks that every step was possible, and that it came before the end of the scenario.
pub(super) fn check_taken(sim: &Simulation, steps: &[Step]) -> Result<(), String> {
    if let Some(error) = lock(&sim.dependencies.controls.error).take() {
        return Err(error);
    }
    let end = sim.now().as_secs();
    match steps.iter().find(|step| step.at > end) {
        Some(late) => Err(format!(
            "{}: the replay ends at {}",
            late.origin,
            clock(end)
        )),
        None => Ok(()),
    }
}

async fn perform(sim: &Simulation, action: Action) -> Result<(), String> {
    let services = sim.deployments.all();
    let named = |name: &str| services.iter().find(|it| it.name() == name);
    let service = |name: Option<String>| match (name, &services[..]) {
        (None, [only]) => Ok(only),
        (name, _) => name.and_then(|name| named(&name)).ok_or_else(|| {
            let names: Vec<&str> = services.iter().map(Deployment::name).collect();
            format!("name a service: {}", one_of(&names))
        }),
    };
    let owner = |pod: &str| {
        let owner = services.iter().find(|it| it.pods().contains(&pod.into()));
        owner.ok_or_else(|| {
            let pods: Vec<String> = services.iter().flat_map(Deployment::pods).collect();
            let now = clock(sim.now().as_secs());
            match pods[..] {
                [] => format!("there are no pods at {now}"),
                _ => format!("there is no such pod at {now}; choose {}", one_of(&pods)),
            }
        })
    };
    match action {
        Action::Rollback(target) => {
            if let Some(service) = named(target) {
                service.roll_back().await;
            }
        }
        Action::Restart(Some(pod)) if named(&pod).is_none() => owner(&pod)?.restart(&pod).await,
        Action::Restart(name) => drop(service(name)?.roll_out().await),
        Action::Drain(pod) => owner(&pod)?.drain(&pod).await,
        Action::Scale(name, pods) => service(name)?.scale(pods),
        Action::Shed {
            service: name,
            percent,
            path,
        } => {
            let service = service(name)?;
            if !service.serves_http() {
                return Err(format!("{} receives no requests", service.name()));
            }
            service.shed(&path, percent);
        }
        Action::Flag(name, is_on) => sim.dependencies.controls.set_flag(name, is_on),
        Action::Custom(_) => {}
    }
    Ok(())
}
