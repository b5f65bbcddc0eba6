//! Adds up how much data each cache must hold to reach its hit ratio.

use std::collections::BTreeMap;

use crate::load::Demand;
use crate::route::{Access, Hop};
use crate::sheet::Sheet;
use crate::workload::{Flow, Workload};

/// The gigabytes that the rule of thumb asks of each component, for the data of each write flow. The
/// data of a second lookup belongs to no flow.
#[derive(Default)]
pub(crate) struct WorkingSets<'a>(BTreeMap<(usize, Option<&'a str>), f64>);

impl<'a> WorkingSets<'a> {
    pub(crate) fn add(&mut self, sheet: &Sheet, flow: &'a Flow, hops: &[Hop]) {
        for hop in hops.iter().filter(|hop| hop.access == Access::ReadThrough) {
            let data = flow.reads.as_deref().filter(|_| hop.is_for_own_data);
            let gb = sheet.components[hop.at].working_set_gb(hop.traffic.gb_per_day);
            *self.0.entry((hop.at, data)).or_default() += gb;
        }
    }

    /// Adds the working sets to `demands`. None is larger than its data, if that has a known size.
    pub(crate) fn apply(self, workload: &Workload, demands: &mut [Demand]) {
        for ((at, data), gb) in self.0 {
            let write = data.and_then(|name| workload.flow(name));
            let size = write.map(Flow::stored_gb).filter(|size| *size > 0.0);
            demands[at].gb += size.map_or(gb, |size| gb.min(size));
        }
    }
}
