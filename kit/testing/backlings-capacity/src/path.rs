//! Decides whether a request can travel along a path.

use std::collections::HashSet;

use crate::component::{Kind, MAX_HIT};
use crate::route::Hop;
use crate::sheet::Sheet;
use crate::units::{at_most, percent};
use crate::workload::{Data, Flow, Workload};

impl Sheet {
    /// Explains why a path can't serve one of the workload's flows.
    pub(crate) fn path_error(
        &self,
        workload: &Workload,
        flow: &Flow,
        path: &[usize],
        hops: &[Hop],
    ) -> Option<String> {
        let mut kinds = self.kinds(path);
        let origin = if flow.internal {
            if flow.is_write() {
                remove_prefill(&mut kinds);
            }
            self.internal_error(workload, flow, path, &kinds)
        } else {
            let write = flow.reads.as_ref().and_then(|name| workload.flow(name));
            client_error(&kinds, write.unwrap_or(flow).data)
                .map(String::from)
                .or_else(|| self.balancer_error(path))
        };
        cdn_error(&kinds)
            .or(origin)
            .or_else(|| self.privacy_error(flow, path))
            .or_else(|| self.repeat_error(path, flow.reads.is_some()))
            .or_else(|| self.storage_error(workload, flow, path))
            .or_else(|| self.acknowledgment_error(flow, path))
            .or_else(|| self.strict_error(workload, path, hops))
    }

    /// Explains why a flow that the learner added is impossible, whatever its purpose.
    pub(crate) fn extra_path_error(
        &self,
        workload: &Workload,
        path: &[usize],
        hops: &[Hop],
    ) -> Option<String> {
        let mut kinds = self.kinds(path);
        remove_prefill(&mut kinds);
        cdn_error(&kinds)
            .or_else(|| self.balancer_error(path))
            .or_else(|| self.repeat_error(path, false))
            .or_else(|| self.strict_error(workload, path, hops))
    }

    pub(crate) fn kinds(&self, path: &[usize]) -> Vec<Kind> {
        path.iter().map(|at| self.components[*at].kind).collect()
    }

    /// Returns the position of the first queue on a path or, if there is none, the path's length.
    pub(crate) fn first_queue(&self, path: &[usize]) -> usize {
        let queue = self.kinds(path).iter().position(|it| *it == Kind::Queue);
        queue.unwrap_or(path.len())
    }

    fn strict_error(&self, workload: &Workload, path: &[usize], hops: &[Hop]) -> Option<String> {
        if !workload.strict {
            return None;
        }
        self.consumer_error(path).or_else(|| self.hit_error(hops))
    }

    fn consumer_error(&self, path: &[usize]) -> Option<String> {
        path.windows(2).find_map(|pair| {
            let from = &self.components[pair[0]];
            let to = &self.components[pair[1]];
            (from.kind == Kind::Queue && to.kind != Kind::Service).then(|| {
                format!(
                    "goes from `{}` to `{}`, but only a service takes work from a queue. Add a consumer between them",
                    from.name, to.name
                )
            })
        })
    }

    /// A second cache sees only the keys that are too rare for the first one.
    fn hit_error(&self, hops: &[Hop]) -> Option<String> {
        let mut hit_ratios = hops.iter().map(|hop| (hop, 1.0 - hop.traffic.cache_misses));
        let (hop, hit) = hit_ratios.find(|(_, hit)| !at_most(*hit, MAX_HIT))?;
        Some(format!(
            "has caches that serve {} of its reads before `{}`, but together they can serve at most {}. \
             Lower a `hit`, or remove a cache",
            percent(hit),
            self.components[hop.at].name,
            percent(MAX_HIT)
        ))
    }

    fn internal_error(
        &self,
        workload: &Workload,
        flow: &Flow,
        path: &[usize],
        kinds: &[Kind],
    ) -> Option<String> {
        match kinds {
            kinds if kinds.contains(&Kind::Cdn) => Some(MISPLACED_CDN.into()),
            [
                Kind::Database | Kind::Cache,
                ..,
                Kind::Service | Kind::Balancer,
            ] if flow.reads.is_none() && !kinds.contains(&Kind::Queue) => {
                let store = &self.components[path[0]].name;
                Some(format!(
                    "runs backward, because `{store}` can't call a service"
                ))
            }
            kinds if flow.needs_service && !kinds.contains(&Kind::Service) => {
                Some("is work that a service has to do, so it must pass through one".into())
            }
            _ => self.push_error(workload, flow, path),
        }
    }

    /// Posts are pushed in the background, so a queue has to hand them over.
    fn push_error(&self, workload: &Workload, flow: &Flow, path: &[usize]) -> Option<String> {
        let source = workload.source_of_push(flow)?;
        let has_queue = |path: &[usize]| self.kinds(path).contains(&Kind::Queue);
        if flow.peak() == 0.0 || has_queue(path) || has_queue(self.paths.get(source)?) {
            return None;
        }
        Some(format!(
            "runs in the background, so it needs a queue, at its own start or on the path of `{source}`"
        ))
    }

    fn acknowledgment_error(&self, flow: &Flow, path: &[usize]) -> Option<String> {
        if !flow.synchronous {
            return None;
        }

        let stores = self.possible_stores(flow);
        let before_store = path.iter().take_while(|at| !stores.contains(at));
        let mut components = before_store.map(|at| &self.components[*at]);
        let queue = components.find(|it| it.kind == Kind::Queue)?;
        Some(format!(
            "must be stored before it is acknowledged, but the queue `{}` acknowledges it first",
            queue.name
        ))
    }

    /// A CDN without a hit ratio only forwards requests, which is fine for private data too.
    fn privacy_error(&self, flow: &Flow, path: &[usize]) -> Option<String> {
        if !flow.private {
            return None;
        }

        let mut components = path.iter().map(|at| &self.components[*at]);
        let cdn = components.find(|it| it.kind == Kind::Cdn && it.hit > 0.0)?;
        Some(format!(
            "needs a response from your own service, so `{}` can't serve it from a shared cache. \
             Bypass the cdn, or remove its `hit` so that it only forwards requests",
            cdn.name
        ))
    }

    fn balancer_error(&self, path: &[usize]) -> Option<String> {
        for pair in path.windows(2) {
            let from = &self.components[pair[0]];
            let to = &self.components[pair[1]];
            if from.kind == Kind::Balancer && !matches!(to.kind, Kind::Service | Kind::Balancer) {
                return Some(format!(
                    "goes from `{}` to `{}`, but a balancer forwards requests to a service",
                    from.name, to.name
                ));
            }
        }
        None
    }

    /// A read has no reason to return to a store, but a service may write to one again.
    fn repeat_error(&self, path: &[usize], is_read: bool) -> Option<String> {
        let mut seen = HashSet::new();
        for at in path {
            let component = &self.components[*at];
            if component.kind != Kind::Service {
                let may_repeat = is_read && component.kind == Kind::Balancer;
                if !seen.insert(at) && !may_repeat {
                    return Some(format!("passes through `{}` twice", component.name));
                }
            } else if !is_read {
                seen.clear();
            }
        }
        None
    }

    fn storage_error(&self, workload: &Workload, flow: &Flow, path: &[usize]) -> Option<String> {
        let Some(source) = &flow.reads else {
            let has_blob = self.kinds(path).contains(&Kind::Blob);
            let error = match (flow.data, flow.volatile) {
                (Data::Records, _) if has_blob => {
                    "has small records that are looked up or updated, which a blob store can only archive"
                }
                (Data::Records, true) => "must be stored in a cache or a database",
                (Data::Records, false) => "must be durable, but it never reaches a database",
                (_, true) => "must be stored in a cache, a database or a blob store",
                (_, false) => "must be durable, but it never reaches a database or a blob store",
            };
            let Some(store) = self.possible_stores(flow).pop() else {
                return Some(error.into());
            };

            let store = &self.components[store];
            return (workload.strict && !store.is_store()).then(|| {
                format!(
                    "is only stored in `{}`, but a cache with `hit` keeps just a part of the data. \
                     Remove `hit`, or put a store after it",
                    store.name
                )
            });
        };
        let stores = self.possible_stores(workload.flow(source)?);
        let name = &self.components[*stores.first()?].name;
        let lookups = &path[..self.first_queue(path)];

        let Some(store) = self.store_of_read(workload, flow, path) else {
            return Some(if lookups.len() < path.len() {
                format!("waits for its data, so it must reach `{name}` before any queue")
            } else {
                format!("must reach `{name}`, where `{source}` stores its data")
            });
        };

        let last = &self.components[*lookups[store + 1..].last()?];
        (last.hit > 0.0).then(|| {
            format!(
                "has no store after `{}` for its misses. A cache with `hit` comes before its store",
                last.name
            )
        })
    }
}

const MISPLACED_CDN: &str = "can't use a cdn there, because a cdn only faces clients";

fn behind_edge(kinds: &[Kind]) -> &[Kind] {
    &kinds[kinds.iter().take_while(|kind| **kind == Kind::Cdn).count()..]
}

/// Removes the CDNs at the end of a write, to which a blob store may push its files ahead of time.
fn remove_prefill(kinds: &mut Vec<Kind>) {
    if let Some(last) = kinds.iter().rposition(|kind| *kind != Kind::Cdn)
        && kinds[last] == Kind::Blob
    {
        kinds.truncate(last + 1);
    }
}

fn cdn_error(kinds: &[Kind]) -> Option<String> {
    let misplaced = behind_edge(kinds).contains(&Kind::Cdn);
    misplaced.then(|| MISPLACED_CDN.into())
}

fn client_error(kinds: &[Kind], data: Data) -> Option<&'static str> {
    match behind_edge(kinds) {
        [Kind::Blob, ..] if data != Data::Files => {
            Some("doesn't transfer files, so clients can't use a blob store for it")
        }
        rest if rest.iter().all(|kind| *kind == Kind::Blob) => None,
        // Object storage can announce an upload on a queue.
        [Kind::Blob, Kind::Queue, ..] => None,
        [Kind::Balancer, rest @ ..] if rest.contains(&Kind::Service) => None,
        [Kind::Balancer, ..] => Some("comes from clients, so it must pass through a service"),
        _ => Some("comes from clients, so it must start at a balancer"),
    }
}
