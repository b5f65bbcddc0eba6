//! Follows a flow along its path, and works out how many of its requests each component gets.

use std::collections::HashSet;

use crate::component::Kind;
use crate::sheet::Sheet;
use crate::workload::{Flow, Workload};

/// The requests of a flow that get as far as some point on its path. The rates are per second.
#[derive(Clone, Copy)]
pub(crate) struct Traffic {
    /// The requests that are spread over all keys.
    pub(crate) spread: f64,
    /// The requests for the hot key.
    pub(crate) hot: f64,
    pub(crate) gb_per_day: f64,
    /// The share of the reads that every `cache` so far has missed.
    pub(crate) cache_misses: f64,
}

/// The work that a flow gives to one component.
pub(crate) struct Hop {
    /// The component's index in the sheet.
    pub(crate) at: usize,
    pub(crate) access: Access,
    pub(crate) traffic: Traffic,
    /// Whether the flow's sender waits for this hop. Nobody waits for what comes after a queue.
    pub(crate) is_awaited: bool,
    /// Whether it is about the flow's own data, rather than that of a second lookup.
    pub(crate) is_for_own_data: bool,
}

/// What a request asks of a component.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Access {
    /// A read that the component passes on, except for the share that it has cached.
    ReadThrough,
    /// A read of the store that ends a lookup.
    Read,
    Write,
    /// The one message that starts many writes, such as a post on its way to the fan-out.
    Handover,
    /// A write that a read leaves on a queue, and the work that follows from it.
    SideEffect,
}

impl Access {
    pub(crate) fn is_write(self) -> bool {
        matches!(self, Self::Write | Self::Handover | Self::SideEffect)
    }
}

impl Traffic {
    fn new(spread: f64) -> Self {
        Self {
            spread,
            hot: 0.0,
            gb_per_day: 0.0,
            cache_misses: 1.0,
        }
    }

    fn of(flow: &Flow) -> Self {
        Self {
            hot: flow.peak() * flow.hot,
            gb_per_day: flow.gb_per_day(),
            ..Self::new(flow.peak())
        }
    }

    /// Returns the same requests as they reach other data, in which their key isn't hot.
    fn with_other_keys(self) -> Self {
        Self {
            spread: self.spread + self.hot,
            hot: 0.0,
            ..self
        }
    }

    /// Returns the reads that a component with this hit ratio passes on.
    fn misses(self, kind: Kind, hit: f64) -> Self {
        let cache_hit = if kind == Kind::Cache { hit } else { 0.0 };
        Self {
            spread: self.spread * (1.0 - hit),
            // The most popular key is never evicted.
            hot: if hit > 0.0 { 0.0 } else { self.hot },
            gb_per_day: self.gb_per_day * (1.0 - hit),
            cache_misses: self.cache_misses * (1.0 - cache_hit),
        }
    }
}

impl Sheet {
    /// Returns the hops of one of the workload's flows.
    pub(crate) fn route(&self, workload: &Workload, flow: &Flow, path: &[usize]) -> Vec<Hop> {
        let path = self.without_returns(path);
        if flow.is_write() {
            return self.route_caused_write(workload, flow, &path);
        }

        // The service that sends an internal read is already handling a request of another flow.
        let path = match self.kinds(&path).as_slice() {
            [Kind::Service, _, ..] if flow.internal => &path[1..],
            _ => &path,
        };
        let store = self.store_of_read(workload, flow, path);
        self.route_read(workload, path, store, Traffic::of(flow))
    }

    /// Returns the hops of a flow that the learner added, which has `rate` requests per second. `busy`
    /// has the components that other flows send requests to.
    pub(crate) fn route_extra(
        &self,
        workload: &Workload,
        path: &[usize],
        rate: f64,
        busy: &HashSet<usize>,
    ) -> Vec<Hop> {
        let path = self.without_returns(path);
        let kinds = self.kinds(&path);

        // The flow may branch off at a service or a queue that has already counted its requests.
        let is_branch = matches!(kinds[0], Kind::Service | Kind::Queue) && busy.contains(&path[0]);
        let path = &path[usize::from(is_branch)..];

        // Only a write needs a queue. Anything else may be a read, which costs less.
        if kinds.contains(&Kind::Queue) {
            self.route_write(path, Access::Write, Traffic::new(rate))
        } else {
            self.route_read(workload, path, None, Traffic::new(rate))
        }
    }

    /// Removes each hop that only returns to a service that is waiting for the response, such as the
    /// second `api` in `api -> hot -> api -> db`.
    fn without_returns(&self, path: &[usize]) -> Vec<usize> {
        let (awaited, background) = path.split_at(self.first_queue(path));
        let mut callers = HashSet::new();
        let mut hops: Vec<usize> = Vec::new();

        for (position, at) in awaited.iter().enumerate() {
            let is_caller = self.components[*at].kind == Kind::Service && !callers.insert(at);
            let is_return = is_caller && {
                let previous = awaited[position - 1];
                previous != *at && self.components[previous].kind != Kind::Balancer
            };
            if !is_return {
                hops.push(*at);
            }
        }
        hops.extend(background);
        hops
    }

    /// Routes a write. If another flow causes it, then up to a queue before its store, there is
    /// only one message for each request of that flow.
    fn route_caused_write(&self, workload: &Workload, flow: &Flow, path: &[usize]) -> Vec<Hop> {
        let mut hops = self.route_write(path, Access::Write, Traffic::of(flow));
        let cause = flow.caused_by.as_ref().and_then(|name| workload.flow(name));
        let queue = self.first_queue(path);

        let stores = self.stores(workload, flow);
        let is_stored_early = path[..queue].iter().any(|at| stores.contains(at));

        if let Some(cause) = cause
            && queue < path.len()
            && !is_stored_early
        {
            let counted: HashSet<&usize> =
                self.paths.get(&cause.name).into_iter().flatten().collect();
            for hop in &mut hops[..=queue] {
                hop.access = Access::Handover;
                hop.traffic = if counted.contains(&hop.at) {
                    Traffic::new(0.0)
                } else {
                    Traffic::of(cause)
                };
            }
        }
        hops
    }

    fn route_write(&self, path: &[usize], access: Access, mut traffic: Traffic) -> Vec<Hop> {
        let queue = self.first_queue(path);
        let mut hops = Vec::new();

        for (position, at) in path.iter().enumerate() {
            hops.push(Hop {
                at: *at,
                access,
                traffic,
                is_awaited: position <= queue,
                is_for_own_data: true,
            });
            traffic.hot = traffic.hot.min(self.components[*at].max_writes_per_key());
        }
        hops
    }

    /// Routes a read, whose own data is at the position `store`. Each store ends a lookup, and the
    /// service starts the next lookup, or the side effect, for every request that it handles.
    fn route_read(
        &self,
        workload: &Workload,
        path: &[usize],
        store: Option<usize>,
        mut traffic: Traffic,
    ) -> Vec<Hop> {
        let (lookups, side_effect) = path.split_at(self.first_queue(path));
        let ends_lookup = |position: usize| {
            let is_late = store.is_some_and(|store| position > store);
            let is_other_store = self.components[lookups[position]].is_store();
            store == Some(position) || (is_other_store && (is_late || workload.strict))
        };
        let own_lookup = store.map_or(0..lookups.len(), |store| {
            let previous_end = (0..store).rfind(|position| ends_lookup(*position));
            previous_end.map_or(0, |end| end + 1)..store + 1
        });

        let mut hops = Vec::new();
        let mut at_service = traffic;
        for (position, at) in lookups.iter().enumerate() {
            let component = &self.components[*at];
            if component.kind.is_sharded_by_key() && !own_lookup.contains(&position) {
                traffic = traffic.with_other_keys();
            }

            let is_end = ends_lookup(position) || position + 1 == lookups.len();
            hops.push(Hop {
                at: *at,
                access: if is_end {
                    Access::Read
                } else {
                    Access::ReadThrough
                },
                traffic,
                is_awaited: true,
                is_for_own_data: own_lookup.contains(&position),
            });

            traffic = traffic.misses(component.kind, component.hit);
            if matches!(component.kind, Kind::Service | Kind::Cdn) {
                at_service = traffic;
            } else if is_end {
                traffic = at_service;
            }
        }

        hops.extend(self.route_write(
            side_effect,
            Access::SideEffect,
            at_service.with_other_keys(),
        ));
        hops
    }
}
