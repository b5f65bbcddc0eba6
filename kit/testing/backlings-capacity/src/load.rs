//! Adds up the load on each component, and checks that the component can carry it.

use crate::component::{Component, Kind, MAX_HIT};
use crate::report::{Category, Overload, Report};
use crate::route::Hop;
use crate::units::{at_most, count, exact, size};

/// What the flows demand of one component. The rates are per second.
#[derive(Clone, Copy, Default)]
pub(crate) struct Demand {
    /// The reads that are spread over all shards.
    reads: f64,
    writes: f64,
    /// The reads that land on the hot key's shard.
    hot_reads: f64,
    hot_writes: f64,
    pub(crate) gb: f64,
    /// Whether it is on any path.
    pub(crate) used: bool,
    /// Whether it does work that the problem asks for, and not just work that the learner added.
    pub(crate) is_required: bool,
}

impl Demand {
    /// Adds the requests that one flow sends to the component.
    pub(crate) fn add(&mut self, component: &Component, hop: &Hop) {
        let traffic = hop.traffic;
        let (on_all_shards, on_one_shard) = if component.kind.is_sharded_by_key() {
            (traffic.spread, traffic.hot)
        } else {
            (traffic.spread + traffic.hot, 0.0)
        };

        if hop.access.is_write() {
            self.writes += on_all_shards;
            self.hot_writes += on_one_shard;
        } else {
            self.reads += on_all_shards;
            self.hot_reads += on_one_shard;
        }
    }

    /// Returns whether the component's busiest machine has enough headroom.
    pub(crate) fn fits(&self, component: &Component) -> bool {
        at_most(self.load(component), component.safe_load())
    }

    /// Returns the requests per second on the component's busiest machine.
    pub(crate) fn load(&self, component: &Component) -> f64 {
        component.load(self.reads, self.writes) + self.hot_load(component)
    }

    pub(crate) fn hot_load(&self, component: &Component) -> f64 {
        self.hot_reads / component.replicas + self.hot_writes
    }

    /// Describes how much of its request rate and its space a component uses.
    pub(crate) fn utilization(&self, component: &Component) -> String {
        let name = &component.name;
        if component.kind == Kind::Cdn {
            return format!("`{name}` has no limit");
        }

        let busy = 100.0 * self.load(component) / component.kind.limits().rate;
        let full = 100.0 * self.gb / component.gb();
        if full >= 1.0 {
            format!("`{name}` {busy:.0}% ({full:.0}% full)")
        } else {
            format!("`{name}` {busy:.0}%")
        }
    }

    /// Reports a component that is overloaded, is a single point of failure or lacks storage.
    pub(crate) fn check(&self, component: &Component, report: &mut Report) {
        let name = &component.name;
        let line = Some(component.line);

        if !self.fits(component) {
            report.add_overload(Category::Bottleneck, line, self.bottleneck(component));
        }

        if !component.kind.is_managed() && component.replicas < 2.0 {
            let message = format!("`{name}` has only one replica.");
            report.add(Category::SinglePointOfFailure, line, message);
        }

        if !at_most(self.gb, component.gb()) {
            report.add_overload(Category::Storage, line, self.lack_of_space(component));
        }
    }

    fn bottleneck(&self, component: &Component) -> Overload {
        let name = &component.name;
        let load = exact(self.load(component).ceil());
        let limit = exact(component.safe_load());
        let rate = count(component.kind.limits().rate);

        let detail = if component.kind.is_managed() {
            String::new()
        } else if self.hot_load(component) > 0.0 {
            format!(" per machine on its hot shard ({})", self.sum(component))
        } else {
            format!(" per machine ({})", self.sum(component))
        };
        Overload {
            summary: format!("`{name}` gets too many requests."),
            arithmetic: format!(
                "`{name}` gets {load} requests/s{detail}, but the safe limit is {limit} (70% of {rate})."
            ),
            advice: self.bottleneck_advice(component),
        }
    }

    /// Writes out the calculation of [`Self::load`].
    pub(crate) fn sum(&self, component: &Component) -> String {
        let share = |number: f64, noun: &str| match number {
            1.0 => String::new(),
            _ => format!(" / {number} {noun}"),
        };
        let by_machines = share(component.machines(), "machines");
        if !component.is_stateful() {
            return format!("{} requests{by_machines}", count(self.reads + self.writes));
        }

        let terms = [
            (self.hot_writes, "hot writes", String::new()),
            (
                self.hot_reads,
                "hot reads",
                share(component.replicas, "replicas"),
            ),
            (self.writes, "writes", share(component.shards, "shards")),
            (self.reads, "reads", by_machines),
        ];
        let terms: Vec<String> = terms
            .into_iter()
            .filter(|(rate, ..)| *rate > 0.0)
            .map(|(rate, noun, divisor)| format!("{} {noun}{divisor}", count(rate)))
            .collect();
        terms.join(" + ")
    }

    fn bottleneck_advice(&self, component: &Component) -> String {
        let is_too_much = |load: f64| !at_most(load, component.safe_load());
        let advice = match component.kind {
            Kind::Balancer | Kind::Service => "Add replicas.",
            Kind::Cdn | Kind::Blob => {
                let max_hit = MAX_HIT * 100.0;
                return format!(
                    "Serve more of the reads from a cdn, or from two in a row if \
                     `hit={max_hit:.0}%` isn't enough."
                );
            }
            _ if is_too_much(self.hot_writes) => {
                "Shards can't split one key, and replicas don't share writes."
            }
            _ if is_too_much(self.hot_load(component)) => {
                "Shards can't split one key, but replicas share its reads."
            }
            _ if is_too_much(component.load(0.0, self.writes) + self.hot_writes) => {
                "Add shards, because replicas don't share writes."
            }
            Kind::Database => "Add shards or read replicas, or cache the reads with a `hit` ratio.",
            Kind::Cache | Kind::Queue => "Add shards or read replicas.",
        };
        advice.into()
    }

    fn lack_of_space(&self, component: &Component) -> Overload {
        let name = &component.name;
        let available = size(component.gb() * 1e9);
        let mut needed = size(self.gb * 1e9);
        if needed == available {
            needed = format!("just over {needed}");
        }

        let shards = component.shards;
        let per_shard = size(component.gb() / shards * 1e9);
        let advice = if component.hit > 0.0 {
            "Add shards, or assume a lower `hit`."
        } else {
            "Add shards, because replicas add no space."
        };
        Overload {
            summary: format!("`{name}` can't hold its data."),
            arithmetic: format!(
                "`{name}` must hold {needed}, but its shards hold {available} ({shards} * {per_shard})."
            ),
            advice: advice.into(),
        }
    }
}
