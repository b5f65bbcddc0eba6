//! Checks a design against its targets for latency, delay and availability.

use std::collections::BTreeSet;

use crate::component::{CROSS_REGION_MS, Component};
use crate::load::Demand;
use crate::report::{Category, Overload, Report};
use crate::route::{Access, Hop};
use crate::sheet::{Section, Sheet};
use crate::units::{at_most, count, percent};
use crate::workload::{Flow, Workload};

impl Workload {
    /// Reports every flow that is too slow, but only the least available one, because one weak
    /// component usually affects all flows.
    pub(crate) fn check_targets(&self, sheet: &Sheet, demands: &[Demand], report: &mut Report) {
        let mut worst_flow = "";
        let mut worst_availability = 1.0;
        for flow in &self.flows {
            let Some(path) = sheet.paths.get(&flow.name) else {
                continue;
            };

            let hops = sheet.route(self, flow, path);
            check_latency(sheet, flow, &sheet.components[path[0]], &hops, report);
            self.check_delay(sheet, flow, &hops, demands, report);

            let awaited = hops.iter().filter(|hop| hop.is_awaited).map(|hop| hop.at);
            let availability: f64 = BTreeSet::from_iter(awaited)
                .into_iter()
                .map(|at| &sheet.components[at])
                .filter(|component| !component.kind.is_managed())
                .map(Component::availability)
                .product();
            if availability < worst_availability {
                worst_flow = &flow.name;
                worst_availability = availability;
            }
        }

        if !at_most(self.availability, worst_availability) {
            let actual = percent(worst_availability);
            let target = percent(self.availability);
            let message =
                format!("`{worst_flow}` is {actual} available, but the target is {target}.");
            let line = sheet.line(Section::Flows, worst_flow);
            report.add(Category::Target, line, message);
        }
    }

    /// Checks how long a write takes to reach its store. It waits for each batch on the way, and the
    /// writes of the largest pushed post have to get through the component with the least to spare.
    fn check_delay(
        &self,
        sheet: &Sheet,
        flow: &Flow,
        hops: &[Hop],
        demands: &[Demand],
        report: &mut Report,
    ) {
        let stores = sheet.stores(self, flow);
        let last_store = hops.iter().rposition(|hop| stores.contains(&hop.at));
        let (Some(deadline), Some(last_store)) = (flow.deadline_s, last_store) else {
            return;
        };

        let name = &flow.name;
        let hops = hops[..=last_store].iter();
        let components = hops.clone().map(|hop| &sheet.components[hop.at]);
        let waiting: f64 = components.clone().map(|it| it.batch_ms / 1000.0).sum();
        if !at_most(waiting, deadline) {
            let waiting = count(waiting);
            let message = format!(
                "`{name}` waits {waiting} s for its batch, but it must be stored within {deadline} s."
            );
            let longest = components.max_by(|one, two| one.batch_ms.total_cmp(&two.batch_ms));
            report.add(Category::Target, longest.map(|it| it.line), message);
            return;
        }

        let spare_rates = hops
            .filter(|hop| hop.access != Access::Handover)
            .map(|hop| {
                let component = &sheet.components[hop.at];
                let load = demands[hop.at].load(component);
                (component, component.spare_writes(load))
            });
        let narrowest = spare_rates.min_by(|one, two| one.1.total_cmp(&two.1));
        // A component with nothing to spare has been reported as a bottleneck.
        if let Some(followers) = self.largest_push(flow)
            && let Some((component, spare)) = narrowest
            && spare > 0.0
            && !at_most(waiting + followers / spare, deadline)
        {
            let delay = count(((waiting + followers / spare) * 100.0).ceil() / 100.0);
            let followers = count(followers);
            let overload = Overload {
                summary: format!("`{name}` misses its deadline of {deadline} s."),
                arithmetic: format!(
                    "`{name}` takes {delay} s to push one post to {followers} followers, because `{}` \
                     has {} writes/s to spare at peak. The deadline is {deadline} s.",
                    component.name,
                    count(spare)
                ),
                advice: "Add capacity there, or push fewer accounts.".into(),
            };
            report.add_overload(Category::Target, Some(component.line), overload);
        }
    }
}

fn check_latency(sheet: &Sheet, flow: &Flow, first: &Component, hops: &[Hop], report: &mut Report) {
    let mut caller = Some(first).filter(|it| it.kind.sends_requests());
    let mut p99 = 0.0;
    let mut terms = Vec::new();
    for hop in hops.iter().filter(|hop| hop.is_awaited) {
        let component = &sheet.components[hop.at];
        let latency = component.kind.limits().p99_ms;
        p99 += latency;
        terms.push(format!("{latency} in `{}`", component.name));

        // Components share their regions as far as possible, so only a smaller number leaves a gap.
        if let Some(caller) = caller
            && component.regions < caller.regions
            && !component.kind.is_managed()
        {
            p99 += CROSS_REGION_MS;
            terms.push(format!(
                "{CROSS_REGION_MS} to reach it from a region that has `{}` but no `{}`",
                caller.name, component.name
            ));
        }
        if component.kind.sends_requests() {
            caller = Some(component);
        }

        if hop.access.is_write() && component.batch_ms > 0.0 {
            p99 += component.batch_ms;
            terms.push(format!("{} for its batch", component.batch_ms));
        }
        if hop.access.is_write() && component.waits_for_another_region() {
            p99 += CROSS_REGION_MS;
            terms.push(format!(
                "{CROSS_REGION_MS} for its `acks` from another region"
            ));
        }
    }

    let name = &flow.name;
    let target = flow.p99_ms;
    if !at_most(p99, target) {
        let sum = terms.join(" + ");
        let message =
            format!("`{name}` has a p99 of {p99} ms ({sum}), but the target is {target} ms.");
        report.add(Category::Target, sheet.line(Section::Flows, name), message);
    }
}
