//! The traffic and the targets that the statement describes.

use backlings_capacity::{Accounts, Data, FanOut, Flow, Measure, Workload};

const USERS: f64 = 100e6;
const PAGES_PER_DAY: f64 = USERS * 12.0;
const ACCOUNTS: [Accounts; 4] = [
    accounts(100.0, 40e6, 100.0),
    accounts(10e3, 400e3, 40.0),
    accounts(1e6, 2000.0, 10.0),
    accounts(40e6, 50.0, 4.0),
];

pub fn part_2() -> Workload {
    with_deadline(None)
}

pub fn part_3() -> Workload {
    with_deadline(Some(5.0))
}

fn with_deadline(deadline_s: Option<f64>) -> Workload {
    let posts_per_day = total(|group| group.posts_per_day);
    let post = Flow {
        stored: vec![posts_per_day, 365.0, 3.0],
        data: Data::Records,
        p99_ms: 100.0,
        ..flow("post", posts_per_day, 400.0)
    };

    let inserts_per_day = total(|group| group.posts_per_day * group.followers);
    let fan_out = Flow {
        internal: true,
        needs_service: true,
        caused_by: Some("post".into()),
        volatile: true,
        stored: vec![USERS, 500.0],
        data: Data::Records,
        // Nobody waits for an insert.
        p99_ms: f64::INFINITY,
        deadline_s,
        estimate: vec![Measure::Qps, Measure::Storage],
        ..flow("fan_out", inserts_per_day, 24.0)
    };

    let timeline = Flow {
        reads: Some("fan_out".into()),
        private: true,
        p99_ms: 50.0,
        estimate: vec![Measure::Qps],
        ..flow("timeline", PAGES_PER_DAY, 480.0)
    };
    let pull = Flow {
        internal: true,
        reads: Some("post".into()),
        p99_ms: 20.0,
        ..flow("pull", PAGES_PER_DAY * total(|group| group.followed), 400.0)
    };

    Workload {
        availability: 0.9999,
        machines: 440,
        strict: true,
        flows: vec![post, fan_out, timeline, pull],
        fan_out: Some(FanOut {
            push: "fan_out".into(),
            pull: "pull".into(),
            accounts: ACCOUNTS.into(),
        }),
        ..Workload::default()
    }
}

fn flow(name: &str, per_day: f64, bytes: f64) -> Flow {
    Flow {
        name: name.into(),
        requests: vec![per_day],
        peak_factor: 2.5,
        bytes,
        ..Flow::default()
    }
}

fn total(of: fn(&Accounts) -> f64) -> f64 {
    ACCOUNTS.iter().map(of).sum()
}

const fn accounts(followers: f64, posts_per_day: f64, followed: f64) -> Accounts {
    Accounts {
        followers,
        posts_per_day,
        followed,
    }
}
