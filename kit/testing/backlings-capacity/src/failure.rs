//! Checks that a design survives the loss of one machine, or of a whole region.

use std::collections::HashSet;

use crate::component::{Component, Kind};
use crate::load::Demand;
use crate::report::{Category, Overload, Report};
use crate::sheet::Sheet;
use crate::units::{at_most, exact};
use crate::workload::Workload;

/// What a component loses.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Loss {
    /// One replica of its busiest shard.
    Machine,
    /// The region that has the most of its replicas.
    Region,
}

impl Loss {
    /// Returns how many replicas a shard loses.
    fn replicas(self, component: &Component) -> f64 {
        match self {
            Self::Machine => 1.0,
            Self::Region => (component.replicas / component.regions).ceil(),
        }
    }

    /// Starts a sentence, such as "If a region fails, `db` loses 2 of its 5 replicas".
    fn condition(self, component: &Component) -> String {
        let name = &component.name;
        let all = component.replicas;
        let owner = if component.shards > 1.0 {
            "a shard's"
        } else {
            "its"
        };
        let replicas = format!("{} of {owner} {all} replicas", self.replicas(component));
        match self {
            Self::Machine => format!("If a machine fails, `{name}` loses {replicas}"),
            Self::Region => format!("If a region fails, `{name}` loses {replicas}"),
        }
    }
}

impl Workload {
    /// Takes a machine or a region from each component in turn, and reports what goes wrong.
    pub(crate) fn check_failures(&self, sheet: &Sheet, demands: &[Demand], report: &mut Report) {
        // Whatever survives the loss of a region also survives the loss of a machine.
        let loss = if self.survives_region_loss {
            Loss::Region
        } else if self.strict {
            Loss::Machine
        } else {
            return;
        };
        let keepers = self.keepers(sheet);

        for (at, (component, demand)) in sheet.components.iter().zip(demands).enumerate() {
            // A component that is too small even without a failure has been reported.
            let is_sized = component.replicas >= 2.0 && demand.fits(component);
            if !demand.used || component.kind.is_managed() || !is_sized {
                continue;
            }

            let line = Some(component.line);
            if let Some(message) = outage(component, loss, keepers.contains(&at)) {
                report.add(Category::Failover, line, message);
            } else if let Some(overload) = overload(component, demand, loss) {
                report.add_overload(Category::Failover, line, overload);
            }
        }
    }

    /// Returns the components that keep acknowledged writes of durable data: the databases that store
    /// it, and the queues on its way there.
    fn keepers(&self, sheet: &Sheet) -> HashSet<usize> {
        let mut keepers = HashSet::new();
        for flow in self.flows.iter().filter(|it| it.is_write() && !it.volatile) {
            let Some(path) = sheet.paths.get(&flow.name) else {
                continue;
            };

            let stores = sheet.stores(self, flow);
            let last_store = path.iter().rposition(|at| stores.contains(at));
            let before_store = path[..last_store.unwrap_or(0)].iter();
            keepers.extend(before_store.filter(|at| sheet.components[**at].kind == Kind::Queue));
            keepers.extend(stores);
        }
        keepers
    }
}

/// Explains why a component stops working after a loss, or forgets writes that it has acknowledged.
fn outage(component: &Component, loss: Loss, is_keeper: bool) -> Option<String> {
    let name = &component.name;
    let acks = component.acks;
    let lost = loss.replicas(component);
    let left = component.replicas - lost;
    let condition = loss.condition(component);

    if left == 0.0 {
        return Some(format!(
            "`{name}` is in only one region, so it fails with that region. Spread its replicas with `regions`."
        ));
    }

    let must_keep_writes = is_keeper && loss == Loss::Region;
    if must_keep_writes && left <= lost {
        let advice = if component.regions == 2.0 {
            "With two regions, more replicas can't change that."
        } else {
            "Change `replicas`, so that every region has fewer than half."
        };
        return Some(format!(
            "{condition}. `acks` must be over {lost} to keep every write, but at most {left} to accept new ones. {advice}"
        ));
    }
    if must_keep_writes && acks <= lost {
        return Some(format!(
            "{condition}. With `acks={acks}`, an acknowledged write can be lost with that region. Raise `acks`."
        ));
    }
    if acks > left {
        return Some(format!(
            "{condition}, which leaves {left}. Writes stop, because they wait for `acks={acks}`. Lower `acks`, or add replicas."
        ));
    }
    None
}

/// Describes the load on the remaining machines, if it is more than they can handle.
fn overload(component: &Component, demand: &Demand, loss: Loss) -> Option<Overload> {
    let survivors = Component {
        replicas: component.replicas - loss.replicas(component),
        ..component.clone()
    };
    let load = demand.load(&survivors);
    let limit = component.kind.limits().rate;
    if at_most(load, limit) {
        return None;
    }

    let condition = loss.condition(component);
    let sum = demand.sum(&survivors);
    let advice = if component.is_stateful() && demand.hot_load(component) == 0.0 {
        "Add replicas or shards."
    } else {
        "Add replicas."
    };
    Some(Overload {
        summary: format!("{condition}, and the rest get too many requests."),
        arithmetic: format!(
            "{condition}, and each one left gets {} requests/s ({sum}), but the limit is {}.",
            exact(load.ceil()),
            exact(limit)
        ),
        advice: advice.into(),
    })
}
