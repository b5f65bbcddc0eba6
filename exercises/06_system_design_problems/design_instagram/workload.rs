//! The traffic and the targets that the statement describes.

use backlings_capacity::{Data, Flow, Measure, Workload};

const PHOTOS_PER_DAY: f64 = 40e6;
const LIKES_PER_DAY: f64 = 1.5e9;

pub fn part_2() -> Workload {
    with_viral_photo(0.0, 0.0)
}

pub fn part_3() -> Workload {
    with_viral_photo(0.25, 0.5)
}

/// The arguments are the photo's requests, as a fraction of the ordinary ones.
fn with_viral_photo(extra_likes: f64, extra_counts: f64) -> Workload {
    let upload = Flow {
        bytes: 1.5e6,
        stored: vec![PHOTOS_PER_DAY, 365.0, 3.0],
        p99_ms: 200.0,
        estimate: vec![Measure::Storage],
        ..flow("upload", PHOTOS_PER_DAY, 0.0)
    };
    let view = Flow {
        reads: Some("upload".into()),
        bytes: 150e3,
        p99_ms: 200.0,
        estimate: vec![Measure::Bandwidth],
        ..flow("view", PHOTOS_PER_DAY * 250.0, 0.0)
    };

    let like = Flow {
        bytes: 24.0,
        stored: vec![LIKES_PER_DAY, 365.0, 3.0],
        data: Data::Records,
        p99_ms: 150.0,
        deadline_s: Some(5.0),
        estimate: vec![Measure::Qps],
        ..flow("like", LIKES_PER_DAY, extra_likes)
    };
    let count = Flow {
        reads: Some("like".into()),
        bytes: 24.0,
        p99_ms: 50.0,
        ..flow("count", 3e9, extra_counts)
    };

    Workload {
        availability: 0.9999,
        machines: 340,
        strict: true,
        flows: vec![upload, view, like, count],
        ..Workload::default()
    }
}

fn flow(name: &str, per_day: f64, extra: f64) -> Flow {
    Flow {
        name: name.into(),
        requests: vec![per_day],
        peak_factor: 3.0,
        hot: extra,
        ..Flow::default()
    }
}
