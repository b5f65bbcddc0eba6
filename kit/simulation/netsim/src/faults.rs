//! Fault configuration, and the seeded choice of which faults occur.

use crate::NodeId;
use seeded::Rng;
use std::ops::RangeInclusive;
use std::time::Duration;

/// The faults to inject. Start from [`Faults::NONE`] and override fields.
#[derive(Clone, Debug)]
pub struct Faults {
    /// The normal message latency. Messages that are not delayed arrive in order.
    pub latency: Duration,
    /// The probability that a message is lost.
    pub loss: f64,
    /// The probability that a message arrives twice.
    pub duplication: f64,
    /// The probability that a message is delayed, which lets later messages overtake it.
    pub delay: f64,
    /// The maximum extra delay for delayed messages and duplicates.
    pub max_delay: Duration,
    /// The number of two-way network partitions.
    pub partitions: u32,
    /// How long each partition lasts.
    pub partition_for: RangeInclusive<Duration>,
    /// The number of node crashes.
    pub crashes: u32,
    /// How long a crashed node stays down.
    pub crash_for: RangeInclusive<Duration>,
    /// The end of the fault window. After this time, the network is healthy and all nodes are up.
    pub until: Duration,
}

const MS: Duration = Duration::from_millis(1);

impl Faults {
    /// A reliable network in which each message arrives once, after 10 ms. The delays and durations
    /// have moderate defaults, and any faults you enable occur in the first two seconds.
    pub const NONE: Faults = Faults {
        latency: Duration::from_millis(10),
        loss: 0.0,
        duplication: 0.0,
        delay: 0.0,
        max_delay: Duration::from_millis(100),
        partitions: 0,
        partition_for: Duration::from_millis(100)..=Duration::from_millis(500),
        crashes: 0,
        crash_for: Duration::from_millis(50)..=Duration::from_millis(500),
        until: Duration::from_secs(2),
    };

    /// Returns the faults for the `nth` message from one node to another. The result depends only
    /// on the arguments, so removing one fault leaves most others unchanged.
    pub(crate) fn fate(&self, seed: u64, from: NodeId, to: NodeId, nth: u64) -> Fate {
        let link = (from as u64) << 8 | to as u64;
        let mut rng = Rng::new(seed.wrapping_mul(0xff51_afd7_ed55_8ccd) ^ nth << 16 ^ link);
        let lost = rng.chance(self.loss);
        let copied = rng.chance(self.duplication);
        let late = rng.chance(self.delay);
        let mut extra = || draw(&mut rng, &(MS..=self.max_delay.max(MS)));
        Fate {
            lost,
            copied: copied.then(&mut extra),
            late: late.then(&mut extra),
        }
    }

    /// Returns the partitions: when each starts, which nodes it separates and when it heals.
    pub(crate) fn splits(&self, seed: u64, nodes: usize) -> Vec<Split> {
        let mut rng = Rng::new(seed ^ 0x5eed_5711);
        let count = if nodes < 2 { 0 } else { self.partitions };
        (0..count)
            .map(|_| {
                let at = self.moment(&mut rng);
                let until = at + draw(&mut rng, &self.partition_for);
                let mut order: Vec<NodeId> = (0..nodes).collect();
                rng.shuffle(&mut order);
                order.truncate(rng.range(1..nodes));
                order.sort();
                Split {
                    at,
                    until: until.min(self.until),
                    part: order,
                }
            })
            .collect()
    }

    /// Returns the crashes: which node goes down, when, and when it restarts.
    pub(crate) fn falls(&self, seed: u64, nodes: usize) -> Vec<Fall> {
        let mut rng = Rng::new(seed ^ 0x5eed_fa11);
        let count = if nodes == 0 { 0 } else { self.crashes };
        (0..count)
            .map(|_| {
                let at = self.moment(&mut rng);
                let until = at + draw(&mut rng, &self.crash_for);
                Fall {
                    at,
                    until: until.min(self.until),
                    node: rng.below(nodes),
                }
            })
            .collect()
    }

    fn moment(&self, rng: &mut Rng) -> Duration {
        draw(rng, &(Duration::ZERO..=self.until))
    }
}

/// Returns a random duration in the range, in whole microseconds.
fn draw(rng: &mut Rng, range: &RangeInclusive<Duration>) -> Duration {
    let micros = |d: &Duration| d.as_micros() as u64;
    Duration::from_micros(rng.range(micros(range.start())..=micros(range.end())))
}

/// The faults chosen for one message.
#[derive(Debug, PartialEq)]
pub(crate) struct Fate {
    pub lost: bool,
    pub copied: Option<Duration>,
    pub late: Option<Duration>,
}

#[derive(Debug)]
pub(crate) struct Split {
    pub at: Duration,
    pub until: Duration,
    /// The nodes on one side of the partition.
    pub part: Vec<NodeId>,
}

#[derive(Debug)]
pub(crate) struct Fall {
    pub at: Duration,
    pub until: Duration,
    pub node: NodeId,
}

/// Identifies a fault so that shrinking can remove it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Fault {
    Loss(NodeId, NodeId, u64),
    Copy(NodeId, NodeId, u64),
    Delay(NodeId, NodeId, u64),
    Split(usize),
    Fall(usize),
}
