//! Runs a scenario for each seed.

use std::cell::Cell;
use std::path::PathBuf;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;
use std::{env, fs};

use netsim::Faults;
use seeded::Rng;
use subprocess::replay;

use super::network::LATENCY;
use super::{Simulation, random};

pub(super) const RELIABLE: Faults = Faults {
    latency: LATENCY,
    ..Faults::NONE
};

/// A stage of the project. It decides which rules are checked and which faults occur.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Stage {
    /// One node replies to requests.
    SingleNode,
    /// Nodes report terms and roles.
    Election,
    /// Nodes report what they apply, and writes are linearizable.
    Replication,
    /// Nodes crash.
    Recovery,
    /// Clients retry, and reads are linearizable.
    Clients,
    /// Storage is bounded.
    Snapshots,
}

impl Stage {
    /// Runs `scenario` on a new cluster of `nodes` nodes with a reliable network. Then heals every fault,
    /// and checks that the cluster recovers and that the clients' history is linearizable.
    ///
    /// The scenario returns `None` if it couldn't be set up, which is not a failure.
    pub fn run(self, nodes: usize, scenario: impl Fn(&mut Simulation) -> Option<()>) {
        self.run_and_end(nodes, scenario, Simulation::finish);
    }

    /// Like [`Stage::run`], but only checks what has happened by the end of `scenario`. This suits a
    /// part whose nodes can't recover from the scenario's faults yet.
    pub fn run_without_recovery(
        self,
        nodes: usize,
        scenario: impl Fn(&mut Simulation) -> Option<()>,
    ) {
        self.run_and_end(nodes, scenario, Simulation::report_violations);
    }

    fn run_and_end(
        self,
        nodes: usize,
        scenario: impl Fn(&mut Simulation) -> Option<()>,
        end: fn(&mut Simulation),
    ) {
        each_seed(1, |rng| {
            let mut sim = self.start(nodes, rng, &RELIABLE);
            let missed = (!sim.set_up(&scenario)).then(test_name);
            end(&mut sim);
            sim.save_trace();
            require_setup(missed.as_slice());
        });
    }

    /// Runs `runs` clusters of `nodes` nodes with random clients and faults, and ends like [`Stage::run`].
    pub fn run_random_faults(self, nodes: usize, runs: usize) {
        static HAS_CHECKED_DETERMINISM: AtomicBool = AtomicBool::new(false);
        each_seed(runs, |rng| {
            let faults = Faults {
                loss: *rng.pick(&[0.02, 0.1, 0.2]),
                duplication: 0.1,
                delay: 0.2,
                max_delay: Duration::from_millis(*rng.pick(&[30, 200, 1_000])),
                until: Duration::from_millis(random::DURATION),
                ..RELIABLE
            };
            let mut sim = self.start(nodes, rng, &faults);
            sim.run_random_faults();
            sim.finish();
            if self >= Self::Snapshots {
                sim.heal();
                sim.expect_progress(&sim.nodes());
                sim.expect_bounded_storage(&sim.nodes());
            }
            if !HAS_CHECKED_DETERMINISM.swap(true, Ordering::Relaxed) {
                sim.note_nondeterminism();
            }
            sim.save_trace();
        });
    }

    pub(super) fn start(self, nodes: usize, rng: &Rng, faults: &Faults) -> Simulation {
        let label = replay::file_stem(&test_name());
        Simulation::start(self, label, nodes, rng.clone(), faults)
    }
}

fn test_name() -> String {
    let path = replay::test_name().unwrap_or_default();
    path.rsplit("::").next().unwrap_or_default().into()
}

/// Fails if `RAFTBED_REQUIRE_SETUP` is set and any schedules have `missed` their setup.
pub(super) fn require_setup(missed: &[String]) {
    let is_required = env::var_os("RAFTBED_REQUIRE_SETUP").is_some();
    assert!(
        missed.is_empty() || !is_required,
        "the setup wasn't reached:\n{}",
        missed.join("\n")
    );
}

pub(super) fn each_seed(runs: usize, run: impl Fn(&mut Rng)) {
    match env::var("RAFTBED_SEEDS") {
        Ok(count) => {
            let count = count.parse().expect("RAFTBED_SEEDS must be a number");
            (1..=count).for_each(|seed| seeded::replay(seed, &run));
        }
        Err(_) => seeded::cases(runs, run),
    }
}

impl Simulation {
    /// Says in one line what the test is about to do. A failure's report shows that as its schedule.
    pub fn begin_schedule(&mut self, title: &str) {
        self.timeline.begin_schedule(self.network.now(), title);
    }

    /// Runs a scenario, and returns whether it reached its setup.
    pub(super) fn set_up(&mut self, scenario: impl FnOnce(&mut Self) -> Option<()>) -> bool {
        let is_reached = scenario(self).is_some();
        if !is_reached {
            self.note("the scenario ends early, because the nodes avoided its setup".into());
        }
        is_reached
    }

    pub(super) fn save_trace(&self) {
        thread_local! {
            static RUNS: Cell<usize> = const { Cell::new(0) };
        }
        if let Some(dir) = env::var_os("RAFTBED_TRACE_DIR").map(PathBuf::from) {
            let run = RUNS.replace(RUNS.get() + 1);
            let file = format!("{:?}-{}-{run}.txt", self.stage, test_name());
            fs::create_dir_all(&dir)
                .and_then(|()| fs::write(dir.join(file), self.timeline.render(usize::MAX)))
                .expect("RAFTBED_TRACE_DIR must be writable");
        }
    }
}
