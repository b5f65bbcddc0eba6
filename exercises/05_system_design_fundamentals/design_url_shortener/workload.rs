//! The traffic and the targets that the statement describes.

use backlings_capacity::{Data, Flow, Measure, Workload};

const LINKS_PER_DAY: f64 = 4e6;

pub fn part_2() -> Workload {
    let shorten = Flow {
        name: "shorten".into(),
        requests: vec![LINKS_PER_DAY],
        peak_factor: 4.0,
        bytes: 250.0,
        stored: vec![LINKS_PER_DAY, 365.0, 10.0],
        data: Data::Records,
        p99_ms: 100.0,
        estimate: vec![Measure::Qps, Measure::Storage],
        ..Flow::default()
    };
    let redirect = Flow {
        estimate: vec![Measure::Qps],
        ..lookup("redirect", LINKS_PER_DAY * 300.0)
    };

    Workload {
        availability: 0.9999,
        machines: 195,
        strict: true,
        flows: vec![shorten, redirect],
        ..Workload::default()
    }
}

pub fn part_3() -> Workload {
    let mut workload = part_2();
    workload.flows.push(Flow {
        private: true,
        ..lookup("tracked", 3e9)
    });
    workload
}

fn lookup(name: &str, per_day: f64) -> Flow {
    Flow {
        name: name.into(),
        reads: Some("shorten".into()),
        requests: vec![per_day],
        peak_factor: 4.0,
        bytes: 250.0,
        p99_ms: 50.0,
        ..Flow::default()
    }
}
