//! An incident's named scenarios, and the actions that can mitigate it.

mod action;
mod cause;
mod controls;
mod on_call;
mod replay_hint;
mod response;

use std::pin::Pin;
use std::rc::Rc;

pub use cause::cause;
pub(crate) use controls::Controls;
pub use on_call::OnCall;
pub use replay_hint::evidence_hint;
#[cfg(test)]
pub(crate) use response::Request;

use crate::{Objective, Simulation, assert_met};
use action::Step;

/// The file that holds the learner's actions, in an incident that requires them.
const MITIGATION_FILE: &str = "mitigation.txt";

type Replay<'a> = Pin<Box<dyn Future<Output = Vec<Objective>> + 'a>>;

/// Everything that the tests and `backlings inspect` can replay.
///
/// ```
/// use prodsim::http::{Request, Response};
/// use prodsim::{Incident, Pod, Spec};
///
/// async fn service(pod: Pod) {
///     let _server = pod.serve(|_request| async { Response::ok("pong") });
///     pod.sigterm().await;
/// }
///
/// let incident = Incident::new("incident_ping").scenario("ping", "One ping", 1, async |sim| {
///     let ping = sim.deploy(Spec::new("ping"), service).await;
///     assert_eq!(ping.send(Request::get("/ping")).await.status, 200);
/// });
/// incident.check("ping");
/// ```
pub struct Incident {
    exercise: &'static str,
    scenarios: Vec<Scenario>,
    rollbacks: Vec<Declared>,
    flags: Vec<(Declared, bool)>,
    custom_actions: Vec<Declared>,
}

#[derive(Clone)]
struct Scenario {
    name: String,
    description: String,
    seed: u64,
    /// The first second at which the learner can act.
    paged_at: u64,
    /// The contents of [`MITIGATION_FILE`], if it applies to this scenario.
    mitigation: Option<String>,
    replay: Rc<dyn Fn(&Simulation) -> Replay<'_>>,
}

/// A rollback, flag or action that is specific to an incident.
#[derive(Clone, Copy)]
struct Declared {
    name: &'static str,
    description: &'static str,
}

impl Declared {
    #[track_caller]
    fn new(name: &'static str, description: &'static str) -> Self {
        assert_is_word(name);
        Self { name, description }
    }
}

/// Checks that a name can be typed in a shell without quotes, in any letter case.
#[track_caller]
fn assert_is_word(name: &str) {
    let is_plain = |it: char| matches!(it, 'a'..='z' | '0'..='9' | '-' | '_' | '.');
    assert!(
        !name.is_empty() && name.chars().all(is_plain),
        "{name:?} may only contain lowercase letters, digits, `-`, `_` and `.`"
    );
}

/// What a scenario returns: its objectives, or nothing if it makes assertions instead.
pub trait Outcome {
    /// Returns the objectives that the scenario measured.
    fn into_objectives(self) -> Vec<Objective>;
}

impl Outcome for Vec<Objective> {
    fn into_objectives(self) -> Vec<Objective> {
        self
    }
}

impl Outcome for () {
    fn into_objectives(self) -> Vec<Objective> {
        Vec::new()
    }
}

impl Incident {
    /// Creates an incident without scenarios. `exercise` is the exercise's name.
    pub fn new(exercise: &'static str) -> Self {
        Self {
            exercise,
            scenarios: Vec::new(),
            rollbacks: Vec::new(),
            flags: Vec::new(),
            custom_actions: Vec::new(),
        }
    }

    /// Adds a scenario. The first one is the outage itself, which `backlings inspect` shows by
    /// default. The learner sees the name and the description, so they must not reveal the cause.
    #[must_use]
    #[track_caller]
    pub fn scenario<T: Outcome>(
        mut self,
        name: impl Into<String>,
        description: impl Into<String>,
        seed: u64,
        replay: impl AsyncFn(&Simulation) -> T + 'static,
    ) -> Self {
        let (name, replay) = (name.into(), Rc::new(replay));
        assert_is_word(&name);
        assert!(self.find(&name).is_err(), "two scenarios are named {name}");
        self.scenarios.push(Scenario {
            name,
            description: description.into(),
            seed,
            paged_at: 0,
            mitigation: None,
            replay: Rc::new(move |sim| {
                let replay = Rc::clone(&replay);
                Box::pin(async move { replay(sim).await.into_objectives() })
            }),
        });
        self
    }

    /// Sets the second at which the learner is paged in the scenario that was added last. They
    /// can't act any earlier, and an action without a time is taken then.
    #[must_use]
    #[track_caller]
    pub fn paged_at(mut self, second: u64) -> Self {
        self.last_scenario().paged_at = second;
        self
    }

    /// Applies the learner's actions to the scenario that was added last, and makes it fail if
    /// there are none. Pass `include_bytes!("mitigation.txt")`.
    #[must_use]
    #[track_caller]
    pub fn mitigated_by(mut self, file: &[u8]) -> Self {
        self.last_scenario().mitigation = Some(decode_mitigation(file));
        self
    }

    /// Offers the action `rollback TARGET`. If the target is a service, its pods are replaced by
    /// ones for which [`Pod::is_rolled_back`](crate::Pod::is_rolled_back) is true. Any other target,
    /// such as a configuration push, only affects [`Simulation::has_taken`].
    #[must_use]
    #[track_caller]
    pub fn rollback(mut self, target: &'static str, description: &'static str) -> Self {
        self.rollbacks.push(Declared::new(target, description));
        self
    }

    /// Declares a feature flag and its initial value, and offers the action `flag NAME on|off`.
    #[must_use]
    #[track_caller]
    pub fn flag(mut self, name: &'static str, is_on: bool, description: &'static str) -> Self {
        self.flags.push((Declared::new(name, description), is_on));
        self
    }

    /// Offers a one-word action, such as `failover`. The scenario implements its effect with
    /// [`Simulation::has_taken`] or [`Simulation::when_taken`].
    #[must_use]
    #[track_caller]
    pub fn action(mut self, name: &'static str, description: &'static str) -> Self {
        self.custom_actions.push(Declared::new(name, description));
        self
    }

    /// Replays a scenario as a test.
    ///
    /// # Panics
    /// Panics if the scenario does, if it misses an objective, or if its mitigation is missing or
    /// invalid. The test's output then ends with the command that shows the scenario's evidence.
    #[track_caller]
    pub fn check(&self, scenario: &str) {
        let scenario = match self.find(scenario) {
            Ok(scenario) => scenario,
            Err(why) => panic!("{why}"),
        };
        let _hint = replay_hint::print_on_panic(self.exercise, &scenario.name);
        let steps = self.required_steps(scenario);
        match self.replay(scenario, &steps) {
            Ok(objectives) => assert_met(&objectives),
            Err(why) => panic!("{why}"),
        }
    }

    /// Returns a scenario's objectives, or why one of the steps was impossible.
    fn replay(&self, scenario: &Scenario, steps: &[Step]) -> Result<Vec<Objective>, String> {
        crate::run(scenario.seed, async |sim| {
            self.take_steps(sim, steps);
            let objectives = (scenario.replay)(sim).await;
            controls::check_taken(sim, steps).map(|()| objectives)
        })
    }

    #[track_caller]
    fn last_scenario(&mut self) -> &mut Scenario {
        self.scenarios.last_mut().expect("add a scenario first")
    }

    fn find(&self, name: &str) -> Result<&Scenario, String> {
        let mut all = self.scenarios.iter();
        all.find(|it| it.name.eq_ignore_ascii_case(name))
            .ok_or_else(|| {
                let names: Vec<&str> = self.scenarios.iter().map(|it| &*it.name).collect();
                format!("there is no scenario \"{name}\"; choose {}", one_of(&names))
            })
    }

    /// Like [`Self::saved_steps`], but panics if the scenario's mitigation is missing or invalid.
    #[track_caller]
    fn required_steps(&self, scenario: &Scenario) -> Vec<Step> {
        let steps = match self.saved_steps(scenario) {
            Ok(steps) => steps,
            Err(why) => panic!("{why}"),
        };
        assert!(
            scenario.mitigation.is_none() || !steps.is_empty(),
            "the incident hasn't been mitigated: add your actions to {MITIGATION_FILE}"
        );
        steps
    }

    /// Parses the actions in the scenario's mitigation file.
    fn saved_steps(&self, scenario: &Scenario) -> Result<Vec<Step>, String> {
        let text = scenario.mitigation.as_deref().unwrap_or_default();
        action::parse(self, scenario.paged_at, text, Some(MITIGATION_FILE))
    }

    /// Sets the flags to their initial values, and schedules the learner's actions.
    fn take_steps(&self, sim: &Simulation, steps: &[Step]) {
        for (flag, is_on) in &self.flags {
            sim.dependencies.controls.set_flag(flag.name, *is_on);
        }
        for step in steps {
            tokio::spawn(controls::take(sim.clone(), step.clone()));
        }
    }
}

#[track_caller]
fn decode_mitigation(bytes: &[u8]) -> String {
    match learner_files::decode(MITIGATION_FILE, bytes) {
        Ok(text) => text,
        Err(message) => panic!("{message}"),
    }
}

/// Joins names as in "a, b or c".
fn one_of(names: &[impl AsRef<str>]) -> String {
    let names: Vec<&str> = names.iter().map(AsRef::as_ref).collect();
    match &names[..] {
        [others @ .., last] if !others.is_empty() => format!("{} or {last}", others.join(", ")),
        _ => names.concat(),
    }
}
