//! Clients use the follower N2, which may forward their writes or ask the leader for a read index.

use crate::{Call, N1, N2, N3, Op, Simulation};

#[derive(Clone, Copy, Debug)]
pub(super) enum Request {
    Read,
    Write,
}

/// What happens between the two requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Between {
    Nothing,
    /// The first request is still waiting for the leader's response.
    Delay,
    Reelection,
    FollowerRestart,
    LeaderRestart,
}

pub(super) fn describe_requests((request, between): (Request, Between)) -> String {
    let requests = match request {
        Request::Read => "reads",
        Request::Write => "writes",
    };
    let between = match between {
        Between::Nothing => "from the same client",
        Between::Delay => "while the leader's messages are delayed",
        Between::Reelection => "and the leader is reelected between them",
        Between::FollowerRestart => "and restarts between them",
        Between::LeaderRestart => "and the leader restarts between them",
    };
    format!("n2 gets two {requests} {between}")
}

/// N2 handles a request, misses a write, and handles another request, while the messages about the first
/// arrive again.
pub(super) fn request_twice(
    sim: &mut Simulation,
    (request, between): (Request, Between),
) -> Option<()> {
    let send = |sim: &mut Simulation, client| -> Call {
        match request {
            Request::Read => sim.send(client, N2, Op::get("x")),
            Request::Write => sim.send_append(client, N2),
        }
    };
    if between == Between::FollowerRestart {
        // If a process numbers its requests, both get the same number.
        sim.restart(&[N2]);
    }
    sim.establish(N1, &[N2, N3])?;
    if between == Between::Delay {
        sim.cut(N1, N2);
    }
    let start = sim.mark();
    send(sim, 1);
    sim.run_for(130);
    let old = start..sim.mark();
    match between {
        Between::Nothing | Between::Delay => {}
        Between::Reelection => {
            sim.establish(N3, &[N1, N2])?;
            sim.establish(N1, &[N2, N3])?;
        }
        Between::FollowerRestart => {
            sim.restart(&[N2]);
            sim.run_for(130);
        }
        Between::LeaderRestart => {
            sim.restart(&[N1]);
            sim.elect(N1, &[N2, N3])?;
            sim.redeliver(N2, N1, old.clone());
            sim.heal();
            sim.run_for(130);
        }
    }
    sim.only(&[N1, N3]);
    sim.commit_append(2, N1)?;
    let second = sim.mark();
    send(sim, if between == Between::Nothing { 1 } else { 3 });
    sim.redeliver(N1, N2, old.clone());
    // The leader's response overtakes the write that N2 has missed.
    sim.redeliver(N2, N1, second..sim.mark());
    sim.run_for(20);
    sim.redeliver_reversed(N1, N2, second..sim.mark());
    sim.redeliver(N2, N1, old);
    sim.heal();
    sim.run_for(130);
    Some(())
}
