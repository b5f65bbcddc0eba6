//! Runs a scenario as a family of schedules.
//!
//! A no-op entry, pipelining or another batch size moves a bug away from any single schedule, so a
//! scenario runs once for each of several cases. Starting a process costs as much as hundreds of
//! events, so consecutive schedules share a cluster.

use super::ending::Ending;
use super::runner::{RELIABLE, each_seed, require_setup};
use super::{Simulation, Stage};
use crate::protocol::{Node, name};

/// A cluster is replaced once it exceeds one of these, so that sharing it never takes a correct
/// implementation to the limits of a run.
const SHARED_EVENTS: usize = 10_000;
const SHARED_OUTPUT_BYTES: usize = 8 << 20;
const SHARED_UNCOMPACTED_ENTRIES: u64 = 130;

/// What the victim has been through before a scenario begins.
#[derive(Clone, Copy, Debug)]
enum Past {
    Uneventful,
    DeposedWithPendingRequests,
    Restarted,
}

/// What the schedules of a scenario have in common.
#[derive(Clone, Copy)]
pub(crate) struct Family {
    stage: Stage,
    victim: Node,
    rivals: &'static [Node],
    endings: Option<&'static [Ending]>,
    has_alternatives: bool,
}

impl Stage {
    /// Returns a family that tries to damage the state of `victim`. Its `rivals` are one node short of a
    /// majority, so their number decides the size of the cluster.
    pub(crate) fn family(self, victim: Node, rivals: &'static [Node]) -> Family {
        Family {
            stage: self,
            victim,
            rivals,
            endings: None,
            has_alternatives: false,
        }
    }
}

impl Family {
    /// Runs every case with each of `endings`. By default, the cases take turns with all endings.
    pub fn endings(mut self, endings: &'static [Ending]) -> Self {
        self.endings = Some(endings);
        self
    }

    /// Declares that the cases lead different designs to the same setup, so only one has to reach it.
    pub fn alternatives(mut self) -> Self {
        self.has_alternatives = true;
        self
    }

    /// Runs `scenario` for each past that the victim can have in this stage.
    pub fn run(self, scenario: impl Fn(&mut Simulation) -> Option<()>) {
        let mut pasts = vec![Past::Uneventful, Past::DeposedWithPendingRequests];
        pasts.extend((self.stage >= Stage::Recovery).then_some(Past::Restarted));
        let victim = name(self.victim);
        let describe = |past| match past {
            Past::Uneventful => "the cluster is new".into(),
            Past::DeposedWithPendingRequests => format!("{victim} begins as a deposed leader"),
            Past::Restarted => format!("{victim} restarts first"),
        };
        self.sweep(describe, pasts, |sim, past| {
            match past {
                Past::Uneventful => {}
                Past::DeposedWithPendingRequests => {
                    let others = sim.others(self.victim);
                    sim.establish(self.victim, &others)?;
                    sim.only(&[self.victim]);
                    sim.leave_pending(self.victim, 4);
                    sim.establish(others[0], &others[1..])?;
                    sim.start_over();
                }
                Past::Restarted => sim.restart(&[self.victim]),
            }
            scenario(sim)
        });
    }

    /// Runs `scenario` for each of `cases`, which `describe` puts into words for reports. It begins with
    /// equal logs and no leader, and returns `None` if it didn't reach its setup.
    pub fn sweep<Case: Copy>(
        self,
        describe: impl Fn(Case) -> String,
        cases: impl IntoIterator<Item = Case>,
        scenario: impl Fn(&mut Simulation, Case) -> Option<()>,
    ) {
        let schedules: Vec<_> = match self.endings {
            Some(endings) => product(cases, endings.iter().copied()),
            None => cases
                .into_iter()
                .zip(Ending::ALL.into_iter().cycle())
                .collect(),
        };
        each_seed(1, |rng| {
            let nodes = 2 * self.rivals.len() + 1;
            let mut sim = self.stage.start(nodes, rng, &RELIABLE);
            let mut missed = Vec::new();
            for (number, &(case, ending)) in (1..).zip(&schedules) {
                if !sim.is_reusable() {
                    sim.finish();
                    sim.save_trace();
                    rng.next_u64();
                    sim = self.stage.start(nodes, rng, &RELIABLE);
                } else if number > 1 {
                    sim.start_over();
                }
                let title = format!("{} ({number} of {})", describe(case), schedules.len());
                sim.begin_schedule(&title);
                let start = sim.mark();
                if !sim.set_up(|sim| scenario(sim, case)) {
                    missed.push(title);
                }
                sim.end_schedule(ending, self.victim, self.rivals, start);
            }
            sim.finish();
            sim.save_trace();
            if !self.has_alternatives || missed.len() == schedules.len() {
                require_setup(&missed);
            }
        });
    }
}

/// Returns every pair of an item of `first` and an item of `second`.
pub(crate) fn product<A: Copy, B>(
    first: impl IntoIterator<Item = A>,
    second: impl IntoIterator<Item = B> + Clone,
) -> Vec<(A, B)> {
    let pairs = |a| second.clone().into_iter().map(move |b| (a, b));
    first.into_iter().flat_map(pairs).collect()
}

impl Simulation {
    fn is_reusable(&self) -> bool {
        let entries = self.highest_applied();
        self.unsafe_decision.is_none()
            && self.timeline.steps.len() <= SHARED_EVENTS
            && self.output_bytes <= SHARED_OUTPUT_BYTES
            && (self.stage >= Stage::Snapshots || entries <= SHARED_UNCOMPACTED_ENTRIES)
    }

    /// Makes the cluster resemble a new one: healthy, with equal logs, short values and no leader.
    fn start_over(&mut self) {
        let nodes = self.nodes();
        self.heal();
        if self.stage >= Stage::Replication {
            let op = self.put("x", 0);
            self.expect_success(0, &nodes, op);
            self.expect_progress(&nodes);
        } else {
            self.expect_leader(&nodes);
        }
        self.depose(&nodes);
        self.heal();
    }
}
