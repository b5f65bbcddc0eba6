//! Simulates the shops' calls to a replica, for `backlings serve` and `backlings inspect`.

use parcels_tests::System;

use crate::Outcome;

/// A replica, and the parcel that its clients ask about.
pub(crate) struct Traffic {
    pub(crate) system: System,
    parcel: String,
}

impl Traffic {
    pub(crate) fn new(system: System) -> Self {
        let parcel = system.client.new_parcel();
        Self { system, parcel }
    }

    /// Makes ten calls. A fifth of them are estimates, and one is a client's mistake.
    pub(crate) fn send_batch(&self, is_routing_down: bool) {
        let estimate = if is_routing_down {
            Outcome::RoutingDown
        } else {
            Outcome::Estimated
        };

        self.send(7, Outcome::Found);
        self.send(2, estimate);
        self.send(1, Outcome::NotFound);
    }

    pub(crate) fn send(&self, count: u32, outcome: Outcome) {
        for _ in 0..count {
            outcome.call(&self.system, &self.parcel);
        }
    }
}
