//! An incident's on-call version, in which the learner mitigates and hands over, but has no code.

use std::collections::BTreeSet;
use std::env;
use std::rc::Rc;
use std::sync::{Mutex, OnceLock};

use super::action::{Action, Step};
use super::response::{changes, with_dashboard};
use super::{Incident, MITIGATION_FILE, Scenario, decode_mitigation, replay_hint};
use crate::handover::{self, Findings, Handover, IsSymptom, Recording};
use crate::{Objective, Simulation, Trace, evidence, lock};

/// The scenario that replays the outage with the learner's saved actions.
const MITIGATED: &str = "mitigated";
/// How many things a mitigation can change before each of them has to be necessary.
const FREE_CHANGES: usize = 2;

/// Lets one test replay at a time. `tracing` disables a call site for the whole process if a thread
/// that isn't recording reaches it first, which would change the trace IDs.
static REPLAYING: Mutex<()> = Mutex::new(());

/// Judges `mitigation.txt` and `handover.txt` against an [`Incident`]'s first scenario.
///
/// That scenario never applies the saved actions, so the evidence stays the same while the learner
/// works. The scenario `mitigated` does apply them.
pub struct OnCall {
    incident: Incident,
    evidence_test: fn(),
    read: fn(&str) -> &'static [u8],
    /// The indices of the objectives that no mitigation can meet.
    excused: Vec<usize>,
    is_symptom: IsSymptom,
}

impl OnCall {
    /// Takes the Rust version's incident and its evidence test, which has the dashboard. `read`
    /// returns one of the learner's files.
    ///
    /// The other scenarios are only kept if the incident requires a mitigation itself. Otherwise,
    /// they all test the code, and their names can reveal the cause.
    pub fn new(
        mut incident: Incident,
        evidence_test: fn(),
        read: fn(&str) -> &'static [u8],
    ) -> Self {
        if incident.scenarios[0].mitigation.is_none() {
            incident.scenarios.truncate(1);
        }
        incident.scenarios[0].mitigation = Some(String::new());
        Self {
            incident,
            evidence_test,
            read,
            excused: Vec::new(),
            is_symptom: |_, _| false,
        }
    }

    /// Lets a mitigation miss the scenario's objective at `index`. It has to meet all the others.
    #[must_use]
    pub fn excusing(mut self, index: usize) -> Self {
        self.excused.push(index);
        self
    }

    /// Replaces the [`Objective::fraction`] at `index` with a target of at most `limit` bad events.
    /// `what` describes them, as in "requests fail".
    #[must_use]
    pub fn at_most(self, index: usize, limit: u64, what: &'static str) -> Self {
        self.excusing(index).with_target(move |_, objectives| {
            let (bad, _) = objectives[index].bad_events().expect("it is a fraction");
            Objective::new(format!("Target: at most {limit} {what}"), bad, bad <= limit)
        })
    }

    /// Adds a target of no harm that the objectives overlook. `count` measures that harm after the
    /// replay.
    #[must_use]
    pub fn forbidding(self, harm: &'static str, count: fn(&Simulation) -> usize) -> Self {
        self.with_target(move |sim, _| {
            let count = count(sim);
            Objective::new(format!("Target: no {harm}"), count, count == 0)
        })
    }

    /// Rejects some of the traces that the [`Findings`] would accept as evidence, because they show
    /// nothing of how the fault works. `is_symptom` gets a cited trace and all of the replay's traces.
    /// A symptom's log lines are rejected too, unless they are among the [`Findings::log_lines`].
    #[must_use]
    pub fn with_symptoms(mut self, is_symptom: fn(&Trace, &[Trace]) -> bool) -> Self {
        self.is_symptom = is_symptom;
        self
    }

    fn with_target(
        mut self,
        measure: impl Fn(&Simulation, &[Objective]) -> Objective + Copy + 'static,
    ) -> Self {
        let outage = &mut self.incident.scenarios[0];
        let replay = Rc::clone(&outage.replay);
        outage.replay = Rc::new(move |sim| {
            let replay = replay(sim);
            Box::pin(async move {
                let mut objectives = replay.await;
                objectives.push(measure(sim, &objectives));
                objectives
            })
        });
        self
    }

    /// Replays the outage with the learner's actions.
    ///
    /// # Panics
    /// Panics if they miss a target, or if they change many things and one of those is unnecessary.
    #[track_caller]
    pub fn check_mitigation(&self) {
        let scenario = self.mitigated();
        let steps = self.incident.required_steps(&scenario);
        let _turn = lock(&REPLAYING);
        let targets = match self.targets(&steps) {
            Ok(targets) => targets,
            Err(why) => panic!("{why}"),
        };
        let hint = replay_hint::print_on_panic(self.incident.exercise, MITIGATED);
        let mut missed = String::new();
        for target in targets.iter().filter(|it| !it.met) {
            // A measurement in the message would keep backlings from recognizing a known mistake.
            let goal = target.description.trim_start_matches("Target: ");
            println!(
                "The target is \"{goal}\", and the replay measured {}.",
                target.measured
            );
            missed += &format!("\n  {goal}");
        }
        assert!(
            missed.is_empty(),
            "with the actions in {MITIGATION_FILE}, the replay doesn't meet every target. It misses:{missed}"
        );
        drop(hint);

        let changed = BTreeSet::from_iter(steps.iter().map(changed_by));
        let is_unnecessary = |change: &&str| {
            let others = steps.iter().filter(|step| changed_by(step) != *change);
            let targets = self.targets(&Vec::from_iter(others.cloned()));
            targets.is_ok_and(|targets| targets.iter().all(|it| it.met))
        };
        assert!(
            changed.len() <= FREE_CHANGES || !changed.iter().any(is_unnecessary),
            "the mitigation also works with fewer actions, and every change to production is a \
             risk: keep only those that the evidence supports"
        );
    }

    /// Compares the learner's handover with the outage.
    ///
    /// # Panics
    /// Panics if it is incomplete or wrong.
    #[track_caller]
    pub fn check_handover(&self, findings: &Findings) {
        if let Err(why) = self.review(findings) {
            panic!("{why}");
        }
    }

    /// Call this before testing a fix. Whether one is needed would otherwise reveal the cause.
    ///
    /// # Panics
    /// Panics unless the handover is accepted.
    #[track_caller]
    pub fn require_handover(&self, findings: &Findings) {
        assert!(
            self.review(findings).is_ok(),
            "this test waits until your handover is accepted"
        );
    }

    /// Writes the evidence for `backlings inspect`.
    pub fn collect_evidence(mut self) {
        self.incident.scenarios.insert(1, self.mitigated());
        with_dashboard(self.evidence_test, move |dashboard| {
            let mut files = self.incident.requested_evidence(dashboard);
            for (_, logs) in files.iter_mut().filter(|it| it.0 == "logs.jsonl") {
                *logs = self.name_loggers(logs, dashboard.service);
            }
            evidence::write(files);
        });
    }

    /// Starts the service's log targets with its name instead of the test program's modules.
    fn name_loggers(&self, logs: &str, service: &str) -> String {
        let root = match env::var("BACKLINGS_TEST_PREFIX") {
            Ok(prefix) => format!("main::{}", prefix.trim_end_matches(':')),
            Err(_) => self.incident.exercise.into(),
        };
        logs.replace(&format!("{root}::tests::deployed"), service)
            .replace(&root, service)
    }

    fn mitigated(&self) -> Scenario {
        Scenario {
            name: MITIGATED.into(),
            description: format!("The outage, with the actions in {MITIGATION_FILE}"),
            mitigation: Some(decode_mitigation((self.read)(MITIGATION_FILE))),
            ..self.incident.scenarios[0].clone()
        }
    }

    /// Replays the outage, and returns the objectives that a mitigation has to meet.
    fn targets(&self, steps: &[Step]) -> Result<Vec<Objective>, String> {
        let all = self.incident.replay(&self.incident.scenarios[0], steps)?;
        let all = all.into_iter().enumerate();
        let required = all.filter(|(index, _)| !self.excused.contains(index));
        Ok(required.map(|(_, it)| it).collect())
    }

    /// A process tests one answer, so its tests share one review.
    fn review(&self, findings: &Findings) -> &'static Result<(), String> {
        static REVIEW: OnceLock<Result<(), String>> = OnceLock::new();
        REVIEW.get_or_init(|| {
            let text = learner_files::decode(handover::FILE, (self.read)(handover::FILE))?;
            let handover = Handover::parse(&text)?;
            let mitigated = || {
                let steps = self.incident.saved_steps(&self.mitigated()).ok()?;
                (!steps.is_empty()).then(|| self.record(&steps))
            };
            findings.review(&handover, self.is_symptom, &self.record(&[]), mitigated)
        })
    }

    /// Records the outage exactly as `backlings inspect` does, so that the trace IDs agree.
    fn record(&self, steps: &[Step]) -> Recording {
        let dashboard = with_dashboard(self.evidence_test, Clone::clone);
        let mut dashboard = dashboard.expect("the evidence test calls `collect_evidence`");
        let (outage, _turn) = (&self.incident.scenarios[0], lock(&REPLAYING));
        let evidence = evidence::record(outage.seed, async |sim| {
            self.incident.take_steps(sim, steps);
            let objectives = (outage.replay)(sim).await;
            dashboard.changes.extend(changes(sim));
            objectives
        });
        Recording {
            service: dashboard.service,
            changes: dashboard.changes,
            logs: evidence.logs,
            traces: Trace::group(evidence.spans),
        }
    }
}

/// Identifies what a step changes, so that undoing it later doesn't count as another change.
fn changed_by(step: &Step) -> &str {
    match &step.action {
        Action::Flag(name, _) => name,
        Action::Shed { path, .. } => path,
        Action::Scale(service, _) => service.as_deref().unwrap_or("scale"),
        _ => &step.text,
    }
}
