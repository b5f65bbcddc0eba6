//! Describes what happens to the replicas, and builds the scrapes that Prometheus would have.

use std::collections::BTreeMap;
use std::fmt::{self, Display, Formatter};

use prometheus_lab::{HOUR, History, MINUTE, RuleFile, Seconds};
use promsim::{Labels, NAME};

use crate::recording::Recording;
use crate::{Outcome, rule_file};

/// The `job` label of the service's series.
pub const JOB: &str = "parcels";
/// How often Prometheus scrapes, and evaluates the rules.
pub const INTERVAL: Seconds = 30;

/// When the first phase begins. The service is healthy before it, and after the last one.
pub(crate) const START: Seconds = HOUR;
const RECOVERY: Seconds = 12 * MINUTE;

const REPLICAS: usize = 3;
const USUAL_CALLS: u32 = 100;

/// What a replica does during a phase.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Replica {
    /// It handles this many calls with each outcome between two scrapes.
    Serving(Vec<(u32, Outcome)>),
    /// Its scrapes fail, and it starts again from zero.
    Down,
    /// Prometheus doesn't have it as a target.
    Removed,
}

impl Replica {
    /// Returns a replica with the usual traffic and no failures.
    pub fn healthy() -> Self {
        Self::with(USUAL_CALLS, 0, Outcome::Found)
    }

    /// Returns a replica that handles `calls` calls, of which `count` have this outcome. The others succeed.
    pub fn with(calls: u32, count: u32, outcome: Outcome) -> Self {
        let estimates = (calls / 5).saturating_sub(count);
        let mut traffic = vec![
            (count, outcome),
            (estimates, Outcome::Estimated),
            (calls - estimates - count, Outcome::Found),
        ];
        traffic.retain(|(count, _)| *count > 0);
        Self::Serving(traffic)
    }

    /// Returns the same replica on a good day.
    fn recovered(&self) -> Self {
        match self {
            Self::Serving(traffic) if !traffic.is_empty() => {
                let calls = traffic.iter().map(|(count, _)| count).sum();
                Self::with(calls, 0, Outcome::Found)
            }
            _ => Self::healthy(),
        }
    }
}

impl Display for Replica {
    fn fmt(&self, formatter: &mut Formatter<'_>) -> fmt::Result {
        let traffic = match self {
            Self::Down => return write!(formatter, "down"),
            Self::Removed => return write!(formatter, "not a target"),
            Self::Serving(traffic) => traffic,
        };

        let calls: u32 = traffic.iter().map(|(count, _)| count).sum();
        write!(formatter, "{calls} calls per scrape")?;
        for (count, outcome) in traffic {
            if outcome.code() != parcels_tests::Code::Ok {
                write!(formatter, ", {count} {}", outcome.code())?;
            }
        }
        Ok(())
    }
}

#[derive(Clone)]
pub(crate) struct Phase {
    pub(crate) length: Seconds,
    pub(crate) replicas: [Replica; REPLICAS],
}

/// Something that happens to the service, as a list of phases.
#[derive(Clone)]
pub struct Scenario {
    pub(crate) about: &'static str,
    pub(crate) phases: Vec<Phase>,
    is_other_job_down: bool,
    has_other_service: bool,
}

impl Scenario {
    /// `about` completes the phrase "when ...", and identifies the scenario.
    pub fn new(about: &'static str) -> Self {
        Self {
            about,
            phases: Vec::new(),
            is_other_job_down: false,
            has_other_service: false,
        }
    }

    /// Adds a phase.
    pub fn each(mut self, length: Seconds, replicas: [Replica; REPLICAS]) -> Self {
        self.phases.push(Phase { length, replicas });
        self
    }

    /// Adds a phase in which all replicas do the same.
    pub fn all(self, length: Seconds, replica: Replica) -> Self {
        self.each(length, [(); REPLICAS].map(|()| replica.clone()))
    }

    /// Takes down a target that has nothing to do with the service, during all phases.
    pub fn with_other_job_down(mut self) -> Self {
        self.is_other_job_down = true;
        self
    }

    /// Adds another job, which is a healthy gRPC service with the same metrics.
    pub fn with_other_service(mut self) -> Self {
        self.has_other_service = true;
        self
    }

    /// Returns the values of a recorded metric's series at the end of each phase.
    pub fn recorded(&self, metric: &str) -> Vec<Vec<f64>> {
        let rules = rule_file();
        let ends = self.phases.iter().scan(START, |time, phase| {
            *time += phase.length;
            Some(*time)
        });
        rules.recorded(&self.history(&rules), metric, &Vec::from_iter(ends))
    }

    /// Returns when the last phase ends.
    pub(crate) fn end(&self) -> Seconds {
        START + self.phases.iter().map(|it| it.length).sum::<Seconds>()
    }

    pub(crate) fn history(&self, rules: &RuleFile) -> History {
        let mut history = History::new(self.end() + RECOVERY, INTERVAL, INTERVAL);
        let times = Vec::from_iter(history.scrape_times());

        let mut add_target = |job: &str, number: usize, states: &[Replica]| {
            for (mut labels, samples) in scrapes(Recording::get(), states) {
                // Leaving out the other series makes the replay much faster.
                if rules.mentions(&labels[NAME]) {
                    labels.insert("job".into(), job.into());
                    labels.insert("instance".into(), format!("{job}-{number}:9100"));
                    history.add_samples(&promsim::show(&labels), &samples);
                }
            }
        };
        for replica in 0..REPLICAS {
            let states = Vec::from_iter(times.iter().map(|time| self.state(replica, *time)));
            add_target(JOB, replica + 1, &states);
        }
        if self.has_other_service {
            add_target("billing", 1, &vec![Replica::healthy(); times.len()]);
        }

        history.add(r#"up{job="node",instance="node-1:9100"}"#, |time| {
            let is_down = self.is_other_job_down && self.phase_at(time).is_some();
            u64::from(!is_down)
        });
        history
    }

    fn state(&self, replica: usize, time: Seconds) -> Replica {
        match self.phase_at(time) {
            Some(phase) => phase.replicas[replica].clone(),
            None => self.phases[0].replicas[replica].recovered(),
        }
    }

    fn phase_at(&self, time: Seconds) -> Option<&Phase> {
        let mut elapsed = time.checked_sub(START)?;
        self.phases.iter().find(|phase| {
            let is_current = elapsed < phase.length;
            elapsed = elapsed.saturating_sub(phase.length);
            is_current
        })
    }
}

/// Returns each series of one replica, with its sample for each of the replica's `states`.
fn scrapes(recording: &Recording, states: &[Replica]) -> BTreeMap<Labels, Vec<Option<f64>>> {
    let up = promsim::labels("up");
    let initial = BTreeMap::from_iter(recording.initial.iter().map(|(labels, it)| (labels, *it)));
    let mut values = initial.clone();
    let mut series = BTreeMap::new();

    for (scrape, state) in states.iter().enumerate() {
        let mut record = |labels, value| {
            let samples = series
                .entry(labels)
                .or_insert_with(|| vec![None; states.len()]);
            samples[scrape] = Some(value);
        };

        let Replica::Serving(traffic) = state else {
            values = initial.clone();
            if *state == Replica::Down {
                record(&up, 0.0);
            }
            continue;
        };

        for (count, outcome) in traffic {
            for (labels, change) in &recording.changes[outcome].0 {
                *values.entry(labels).or_default() += change * f64::from(*count);
            }
        }
        record(&up, 1.0);
        for (labels, value) in &values {
            record(*labels, *value);
        }
    }

    let owned = series
        .into_iter()
        .map(|(labels, samples)| (labels.clone(), samples));
    owned.collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Change;

    #[test]
    fn a_replica_that_was_down_counts_from_zero() {
        let calls = promsim::labels("calls");
        let recording = Recording {
            initial: Vec::new(),
            changes: BTreeMap::from([(Outcome::Found, Change(vec![(calls.clone(), 1.0)]))]),
        };
        let serving = || Replica::Serving(vec![(3, Outcome::Found)]);
        let states = [
            serving(),
            serving(),
            Replica::Down,
            Replica::Removed,
            serving(),
        ];

        let series = scrapes(&recording, &states);

        assert_eq!(
            series[&calls],
            [Some(3.0), Some(6.0), None, None, Some(3.0)]
        );
        assert_eq!(
            series[&promsim::labels("up")],
            [Some(1.0), Some(1.0), Some(0.0), None, Some(1.0)]
        );
    }

    #[test]
    fn the_phases_lie_between_two_healthy_periods() {
        let scenario = Scenario::new("")
            .all(30, Replica::Down)
            .all(60, Replica::Removed);
        let states = [START - 1, START + 1, START + 31, START + 61, START + 91];
        assert_eq!(
            states.map(|time| scenario.state(0, time)),
            [
                Replica::healthy(),
                Replica::Down,
                Replica::Removed,
                Replica::Removed,
                Replica::healthy()
            ]
        );
    }
}
