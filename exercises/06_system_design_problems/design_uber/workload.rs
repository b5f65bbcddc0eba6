//! The traffic and the targets that the statement describes.

use backlings_capacity::{Data, Flow, Measure, Workload};

const DRIVERS: f64 = 800e3;
const TRIPS_PER_DAY: f64 = 24e6;

pub fn part_2() -> Workload {
    with_crowded_cell(0.0, 0.0)
}

pub fn part_3() -> Workload {
    with_crowded_cell(0.06, 1.5)
}

/// The arguments are the cell's requests, as a fraction of the ordinary ones.
fn with_crowded_cell(extra_locations: f64, extra_searches: f64) -> Workload {
    let location = Flow {
        name: "location".into(),
        requests: vec![DRIVERS, 86_400.0 / 2.0],
        peak_factor: 1.0,
        hot: extra_locations,
        bytes: 100.0,
        stored: vec![DRIVERS],
        data: Data::Records,
        volatile: true,
        p99_ms: 250.0,
        deadline_s: Some(2.0),
        estimate: vec![Measure::Qps, Measure::Storage],
        ..Flow::default()
    };
    let nearby = Flow {
        hot: extra_searches,
        ..read("nearby", "location", 50.0)
    };

    let trip = Flow {
        name: "trip".into(),
        requests: vec![TRIPS_PER_DAY, 5.0],
        peak_factor: 3.0,
        bytes: 1000.0,
        stored: vec![TRIPS_PER_DAY, 365.0, 3.0],
        data: Data::Records,
        synchronous: true,
        p99_ms: 200.0,
        estimate: vec![Measure::Storage],
        ..Flow::default()
    };

    Workload {
        availability: 0.9999,
        machines: 900,
        database_machines: Some(150),
        strict: true,
        flows: vec![location, nearby, trip, read("status", "trip", 10.0)],
        ..Workload::default()
    }
}

fn read(name: &str, source: &str, per_trip: f64) -> Flow {
    Flow {
        name: name.into(),
        reads: Some(source.into()),
        private: true,
        requests: vec![TRIPS_PER_DAY, per_trip],
        peak_factor: 3.0,
        bytes: 1000.0,
        p99_ms: 50.0,
        ..Flow::default()
    }
}
