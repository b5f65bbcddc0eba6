//! Records how one call with each outcome changes the service's metrics.

use std::collections::BTreeMap;
use std::sync::OnceLock;

use promsim::Vector;

use crate::endpoint::is_cumulative;
use crate::{CALLS, Change, DURATION, Endpoint, Outcome};

const REAL_OUTCOMES: [Outcome; 11] = [
    Outcome::Created,
    Outcome::Found,
    Outcome::Estimated,
    Outcome::NotFound,
    Outcome::Invalid,
    Outcome::Duplicate,
    Outcome::NoRoute,
    Outcome::Denied,
    Outcome::Canceled,
    Outcome::RoutingDown,
    Outcome::RoutingSlow,
];

pub(crate) struct Recording {
    /// The series of a replica that has just started.
    pub(crate) initial: Vector,
    pub(crate) changes: BTreeMap<Outcome, Change>,
}

impl Recording {
    /// Runs the service the first time that it's called.
    pub(crate) fn get() -> &'static Self {
        static RECORDING: OnceLock<Recording> = OnceLock::new();
        RECORDING.get_or_init(Self::record)
    }

    fn record() -> Self {
        let endpoint = Endpoint::reserve();
        let system = endpoint.start_secure();

        let page = endpoint.scrape();
        let initial = page.samples.iter().map(|(labels, value)| {
            let value = if is_cumulative(&page, labels) {
                0.0
            } else {
                *value
            };
            (labels.clone(), value)
        });
        let initial = initial.collect();

        let counts = [CALLS, &format!("{DURATION}_count")];
        let parcel = endpoint.new_parcel(&system, &counts);
        let measure = |outcome| {
            (
                outcome,
                endpoint.measure(&system, &parcel, outcome, &counts),
            )
        };
        let mut changes = BTreeMap::from(REAL_OUTCOMES.map(measure));

        for bug in [Outcome::Internal, Outcome::Unknown] {
            changes.insert(bug, with_code_of(bug, &changes[&Outcome::RoutingDown]));
        }
        Self { initial, changes }
    }
}

/// Gives an `UNAVAILABLE` call the code of `bug`, in the service's own spelling.
fn with_code_of(bug: Outcome, unavailable: &Change) -> Change {
    let mut change = unavailable.clone();
    let values = change
        .0
        .iter_mut()
        .flat_map(|(labels, _)| labels.values_mut());

    for value in values.filter(|value| Outcome::RoutingDown.has_code(value)) {
        *value = match value.as_str() {
            "UNAVAILABLE" => bug.code().to_string(),
            "unavailable" => bug.code().to_string().to_lowercase(),
            _ => format!("{:?}", bug.code()),
        };
    }
    change
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_bugs_code_is_spelled_like_the_services_other_codes() {
        for (real, derived) in [("UNAVAILABLE", "INTERNAL"), ("Unavailable", "Internal")] {
            let series = |code| promsim::labels(&format!(r#"a{{grpc_code="{code}",b="c"}}"#));
            let change = with_code_of(Outcome::Internal, &Change(vec![(series(real), 1.0)]));
            assert_eq!(change.0, [(series(derived), 1.0)]);
        }
    }
}
