//! N2 is cut off and its log diverges. Then it rejoins, and N1 needs it to commit a write.

use super::compaction::overflow;
use super::present;
use super::titles::counted;
use crate::{N1, N2, N3, N4, N5, Simulation};

/// How N2 differs from the leader when it returns.
#[derive(Clone, Copy, Debug)]
pub(super) struct Victim {
    /// The entries that will survive, although it doesn't know them to be committed.
    pub matching: usize,
    /// The entries after those, which will be replaced. Their clients are still waiting.
    pub conflicting: usize,
    pub missed: Missed,
    pub restarted: bool,
}

/// What the other nodes commit in the meantime.
#[derive(Clone, Copy, Debug)]
pub(super) enum Missed {
    /// The leader has tried to send these, starting where the logs match.
    Writes(usize),
    /// More elections follow the writes, so the leader has to search for where the logs match.
    Terms(usize),
    Snapshot,
}

impl Victim {
    pub fn new(conflicting: usize, missed: Missed) -> Self {
        Self {
            matching: 0,
            conflicting,
            missed,
            restarted: false,
        }
    }

    pub fn matching(self, matching: usize) -> Self {
        Self { matching, ..self }
    }

    pub fn restarted(self) -> Self {
        Self {
            restarted: true,
            ..self
        }
    }

    pub fn describe(self) -> String {
        let mut log = counted(self.conflicting, "conflicting write");
        if self.matching > 0 {
            log = format!("{} matching and {log}", self.matching);
        }
        let missed = match self.missed {
            Missed::Writes(0) => "an election".into(),
            Missed::Writes(count) => counted(count, "write"),
            Missed::Terms(count) => format!("{} and a reelection", counted(count, "write")),
            Missed::Snapshot => "enough writes to need a snapshot".into(),
        };
        let restart = if self.restarted {
            ", then restarts"
        } else {
            ""
        };
        format!("n2 has {log}, and misses {missed}{restart}")
    }
}

/// Puts N2 in the given state, and leaves N1 as the leader. Among three nodes, N2 is the former leader.
/// Among five, it followed N4.
pub(super) fn diverge(sim: &mut Simulation, victim: Victim) -> Option<()> {
    let (minority, majority) = (present(sim, &[N4, N2]), present(sim, &[N1, N3, N5]));
    let former = minority[0];
    sim.elect(former, &sim.others(former))?;
    sim.heal();
    // The victim knows this client, and will miss its next request.
    let known = sim.commit_append(1, former)?;
    sim.await_applied(&sim.nodes(), known);
    if victim.matching > 0 {
        majority.iter().for_each(|&node| sim.cut(node, former));
        sim.send_burst(2, former, victim.matching, 0);
        sim.run_for(110);
    }
    sim.only(&minority);
    sim.leave_pending(former, victim.conflicting);

    sim.elect(N1, &majority[1..])?;
    sim.only(&majority);
    match victim.missed {
        Missed::Writes(count) | Missed::Terms(count) => {
            for _ in 0..count {
                sim.commit_append(1, N1)?;
            }
        }
        Missed::Snapshot => {
            sim.commit_append(1, N1)?;
            overflow(sim, &majority);
        }
    }
    sim.run_for(20);
    if let Missed::Terms(_) = victim.missed {
        sim.depose(&majority)?;
        sim.elect(N1, &majority[1..])?;
        sim.only(&majority);
        sim.run_for(20);
    }
    if victim.restarted {
        sim.restart(&[N2]);
    }
    Some(())
}

/// Returns at the moment when a write that N3 and N5 lack is acknowledged.
pub(super) fn rejoin(sim: &mut Simulation, victim: Victim) -> Option<()> {
    diverge(sim, victim)?;
    sim.only(&[N1]);
    let start = sim.mark();
    // The victim's first message is a heartbeat, which says little about its log.
    sim.run_for(110);
    let call = sim.send_append(3, N1);
    let followers = present(sim, &[N2, N4]);
    sim.trickle(N1, &followers, start, 12_000, |sim| {
        sim.reply(call).is_some()
    })?;
    sim.has_succeeded(call).then_some(())
}

pub(super) fn describe_brief_rejoin((victim, responses): (Victim, usize)) -> String {
    let responses = counted(responses, "response");
    format!("{}; its repair stops after {responses}", victim.describe())
}

/// Returns in the middle of the repair, once N2 has sent this many messages.
pub(super) fn rejoin_briefly(
    sim: &mut Simulation,
    (victim, responses): (Victim, usize),
) -> Option<()> {
    diverge(sim, victim)?;
    let (start, followers) = (sim.mark(), present(sim, &[N2, N4]));
    sim.trickle(N1, &followers, start, 2_000, |sim| {
        sim.count_messages(N2, N1, start..sim.mark()) >= responses
    })?;
    // None of those responses acknowledges this write.
    sim.send_append(3, N1);
    for follower in followers {
        sim.redeliver(follower, N1, start..sim.mark());
    }
    Some(())
}
