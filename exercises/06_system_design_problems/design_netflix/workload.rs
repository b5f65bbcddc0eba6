//! The traffic and the targets that the statement describes.

use backlings_capacity::{Data, Flow, Measure, Workload};

const VIEWERS: f64 = 80e6;
const QUALITY_LEVELS: f64 = 20.0;
const SEGMENTS_PER_HOUR: f64 = 900.0;
const SEGMENT_BYTES: f64 = 2e6;
const TITLE_BYTES: f64 = 2000.0;
const PEAK_FACTOR: f64 = 3.0;
const PLAYS_PER_DAY: f64 = VIEWERS * 3.0;

pub fn part_2() -> Workload {
    with_release(0.0)
}

pub fn part_3() -> Workload {
    with_release(12e6 / 60.0)
}

/// The argument is the number of viewers per second who start the new episode.
fn with_release(extra_plays: f64) -> Workload {
    let publish = Flow {
        internal: true,
        needs_service: true,
        stored: vec![30_000.0, QUALITY_LEVELS, SEGMENTS_PER_HOUR],
        // Nobody waits for a new segment.
        p99_ms: f64::INFINITY,
        estimate: vec![Measure::Storage],
        ..flow(
            "publish",
            &[200.0, QUALITY_LEVELS, SEGMENTS_PER_HOUR],
            SEGMENT_BYTES,
        )
    };
    let segment = Flow {
        reads: Some("publish".into()),
        p99_ms: 200.0,
        estimate: vec![Measure::Qps, Measure::Bandwidth],
        ..flow("segment", &[VIEWERS, 1.5, SEGMENTS_PER_HOUR], SEGMENT_BYTES)
    };

    let edit = Flow {
        stored: vec![200e3],
        data: Data::Records,
        p99_ms: 100.0,
        ..flow("edit", &[50e3], TITLE_BYTES)
    };
    let play = Flow {
        reads: Some("edit".into()),
        private: true,
        hot: extra_plays / (PLAYS_PER_DAY * PEAK_FACTOR / 86_400.0),
        p99_ms: 100.0,
        ..flow("play", &[PLAYS_PER_DAY], TITLE_BYTES)
    };

    Workload {
        availability: 0.9999,
        machines: 360,
        database_machines: Some(40),
        strict: true,
        flows: vec![publish, segment, edit, play],
        ..Workload::default()
    }
}

fn flow(name: &str, per_day: &[f64], bytes: f64) -> Flow {
    Flow {
        name: name.into(),
        requests: per_day.into(),
        peak_factor: PEAK_FACTOR,
        bytes,
        ..Flow::default()
    }
}
