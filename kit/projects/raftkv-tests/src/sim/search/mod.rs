//! The soak tests: long histories in which each fault is chosen from the state of the cluster.
//!
//! Faults at random times mostly hit a cluster that is idle or has no leader, and a healthy leader
//! repairs the damage before anything depends on it. A scenario reaches one hard state, but from equal
//! logs. Many bugs need several such states in a row, so this search builds a history term by term:
//!
//! - [`elections`] picks the next leader for its past: it is behind, or was deposed with requests pending.
//! - [`terms`] lets it reach chosen followers, and cuts it off right after a store, a commit or a snapshot.
//! - [`stragglers`] gives a turn to whatever is out of date: deposed leaders, candidates and old messages.
//! - [`workload`] keeps clients waiting across terms, and writes so that any later result shows a loss.
//! - [`outages`] ends some histories early, without a leader or with a former leader still cut off.
//! - [`checks`] requires progress from whichever state a history ends in.
//!
//! One kind of fault can hide another, as a restart hides stale state in memory. Each history
//! therefore leaves out some kinds, which is known as swarm testing. A new write hides bugs too,
//! because it commits everything before it, so some stages add [dueling leaders](Theme::Duel).

mod checks;
mod elections;
mod outages;
mod stragglers;
mod terms;
mod workload;

use std::env;

use seeded::Rng;

use super::runner::{RELIABLE, each_seed};
use super::{Mark, Simulation, Stage};
use crate::protocol::{Node, Role};
use workload::Workload;

/// A run ends early once it exceeds one of these, so that a talkative design stays within its limits.
const MAX_EVENTS: usize = 10_000;
const MAX_OUTPUT_BYTES: usize = 12 << 20;

impl Stage {
    /// Runs `test`, or searches clusters of `nodes` nodes instead if this is the run of the soak tests.
    pub(crate) fn test_or_soak(self, nodes: usize, test: impl FnOnce()) {
        if env::var_os("BACKLINGS_SOAK").is_none() {
            return test();
        }
        // Snapshots make each run about twice as expensive.
        let runs = if self == Self::Snapshots { 4 } else { 6 };
        let search = |runs, theme| {
            each_seed(runs, |rng| {
                Search::new(self.start(nodes, rng, &RELIABLE), theme).run();
            });
        };
        search(runs, Theme::Mixed);
        // Duels test commitment and storage, and the later stages take long enough already.
        if matches!(self, Self::Replication | Self::Recovery) {
            search(1, Theme::Duel);
        }
        match self {
            Self::Election | Self::Replication => search(1, Theme::Leaderless),
            Self::Snapshots => search(1, Theme::Rejoin),
            _ => {}
        }
    }
}

/// What all histories on one cluster have in common.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Theme {
    /// Most leaders commit writes of their own.
    Mixed,
    /// Two leaders take turns without hearing from each other, and mostly commit entries of earlier
    /// terms. The paper's Figure 8 is one such history.
    Duel,
    /// A history ends with undecided elections, so the highest term and the newest log may be on
    /// different nodes.
    Leaderless,
    /// A history ends when a former leader returns, having missed a few terms but hardly any writes.
    Rejoin,
}

impl Theme {
    /// Returns the number of histories on each cluster.
    fn histories(self) -> usize {
        match self {
            Self::Mixed | Self::Duel => 5,
            Self::Leaderless | Self::Rejoin => 12,
        }
    }

    /// Returns the number of terms in each history, before any outage.
    fn terms(self) -> usize {
        match self {
            Self::Mixed | Self::Duel => 10,
            Self::Leaderless | Self::Rejoin => 1,
        }
    }
}

/// The probabilities of the optional faults in one history.
#[derive(Default)]
struct Mix {
    /// The weights of a challenge, a comeback, a reelection and an ordinary election.
    successions: [u32; 4],
    /// A leader never reaches a majority.
    stall: f64,
    /// A leader gets other followers than its voters. Without that, a partition outlasts a term.
    regrouping: f64,
    crash: f64,
    /// A leader gets more writes than fit in a typical batch, or between two snapshots.
    burst: f64,
    noise: f64,
    old_messages: f64,
    rival: f64,
}

impl Mix {
    fn choose(stage: Stage, theme: Theme, rng: &mut Rng) -> Self {
        Self {
            successions: *rng.pick(match stage {
                Stage::Clients => &[[3, 3, 1, 1], [1, 8, 1, 1]],
                _ => &[[6, 1, 1, 1], [3, 5, 1, 1]],
            }),
            stall: match theme {
                Theme::Mixed | Theme::Rejoin => *rng.pick(&[0.1, 0.1, 0.5]),
                Theme::Duel | Theme::Leaderless => 0.9,
            },
            regrouping: *rng.pick(&[0.1, 0.6]),
            crash: *rng.pick(match stage {
                _ if theme == Theme::Rejoin => &[0.3, 0.6],
                Stage::Recovery => &[0.3, 0.6],
                Stage::Clients | Stage::Snapshots => &[0.0, 0.4],
                _ => &[0.0; 2],
            }),
            burst: *rng.pick(match stage {
                Stage::Snapshots => &[0.1, 0.3],
                _ => &[0.0, 0.1],
            }),
            noise: *rng.pick(&[0.0, 0.3, 0.8]),
            old_messages: *rng.pick(&[0.1, 0.6]),
            rival: *rng.pick(match stage {
                Stage::Election => &[0.4, 0.8],
                _ => &[0.0, 0.25],
            }),
        }
    }
}

struct Search {
    sim: Simulation,
    rng: Rng,
    theme: Theme,
    mix: Mix,
    workload: Workload,
    /// All nodes, by when they last took part in a term. The first is probably the furthest behind.
    by_recency: Vec<Node>,
    /// The winners of this history's elections, and where the messages of their campaigns begin.
    winners: Vec<(Node, Mark)>,
    /// Whether the latest leader has had the writes that end its term.
    has_left_entries: bool,
    /// Where the messages of this history begin.
    start: Mark,
    /// The number of steps whose results have been checked.
    checked_steps: usize,
}

impl Search {
    fn new(mut sim: Simulation, theme: Theme) -> Self {
        let mut rng = sim.rng.fork();
        // Each history adds a key, and the storage limit only applies to a few keys.
        let is_small = sim.stage == Stage::Snapshots && theme == Theme::Mixed && rng.chance(0.3);
        Self {
            theme,
            mix: Mix::default(),
            workload: Workload::new(is_small),
            by_recency: sim.nodes(),
            winners: Vec::new(),
            has_left_entries: false,
            start: sim.mark(),
            checked_steps: 0,
            rng,
            sim,
        }
    }

    fn run(mut self) {
        for number in 1..=self.theme.histories() {
            self.begin_history(number);
            for _ in 0..self.theme.terms() {
                if self.room() > 0
                    && self.is_within_limits()
                    && let Some((leader, voters)) = self.change_leader()
                {
                    self.run_term(leader, voters);
                }
            }
            let required = match self.theme {
                Theme::Mixed | Theme::Duel => None,
                Theme::Leaderless => self.abandon_elections(),
                Theme::Rejoin => self.leave_leader_behind(),
            };
            self.check_recovery(&required.unwrap_or_default());
            if !self.is_within_limits() {
                break;
            }
        }
        self.check_stability();
        self.sim.report_violations();
        self.sim.save_trace();
    }

    fn begin_history(&mut self, number: usize) {
        let sim = &mut self.sim;
        let title = format!("Soak test, history {number} of {}", self.theme.histories());
        sim.begin_schedule(&title);
        self.mix = Mix::choose(sim.stage, self.theme, &mut self.rng);
        self.workload.begin_history(number, sim.highest_applied());
        self.start = sim.mark();
        let leader = sim.latest_leader(&sim.nodes());
        self.winners = Vec::from_iter(leader.map(|it| (it, self.start)));
    }

    fn is_within_limits(&self) -> bool {
        self.sim.timeline.steps.len() <= MAX_EVENTS && self.sim.output_bytes <= MAX_OUTPUT_BYTES
    }

    /// Returns the number of other nodes that one node needs for a majority.
    fn needed(&self) -> usize {
        self.sim.majority() - 1
    }

    /// Returns the nodes that aren't among `excluded`, beginning with the one that is furthest behind.
    fn except(&self, excluded: &[Node]) -> Vec<Node> {
        let nodes = self.by_recency.iter().copied();
        nodes.filter(|it| !excluded.contains(it)).collect()
    }

    fn with_role(&self, role: Role) -> Vec<Node> {
        let nodes = self.by_recency.iter().copied();
        nodes.filter(|&it| self.sim.role(it) == role).collect()
    }

    /// Picks one of `nodes`, preferring those whose process has led or has discarded entries.
    fn pick_eventful(&mut self, nodes: &[Node]) -> Node {
        let weight = |&node: &Node| {
            let activity = self.sim.members[node].activity;
            1 + 2 * activity.wins.min(2) + 2 * activity.shrinks.min(2)
        };
        nodes[self.rng.weighted(&Vec::from_iter(nodes.iter().map(weight)))]
    }

    /// Connects the nodes of `group`, and runs only their clocks.
    fn connect(&mut self, group: &[Node]) {
        let is_up = |from, to| group.contains(&from) && group.contains(&to);
        self.sim.set_links(is_up);
        self.sim.set_clocks(group);
    }

    /// Stalls every clock, and loses the messages in flight. They may still arrive late.
    fn pause(&mut self) {
        self.connect(&[]);
        self.sim.run_until(10, |sim| sim.network.in_flight == 0);
    }
}
