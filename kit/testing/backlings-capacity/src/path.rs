//! Decides whether a request can travel along a path, and where a write's data ends up.

use std::collections::{BTreeSet, HashSet};

use crate::component::Kind;
use crate::sheet::Sheet;
use crate::workload::{Data, Flow, Workload};

impl Sheet {
    /// Explains why a path can't serve one of the workload's flows.
    pub(crate) fn path_error(
        &self,
        workload: &Workload,
        flow: &Flow,
        path: &[usize],
    ) -> Option<String> {
        let kinds = self.kinds(path);
        let origin = if flow.internal {
            self.internal_error(workload, flow, path)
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
    }

    /// Removes the service that sends an internal read. It is already handling a request of another
    /// flow, so naming it costs no time and no capacity.
    pub(crate) fn without_caller<'p>(&self, flow: &Flow, path: &'p [usize]) -> &'p [usize] {
        match self.kinds(path).as_slice() {
            [Kind::Service, _, ..] if flow.internal && !flow.is_write() => &path[1..],
            _ => path,
        }
    }

    /// Explains why a flow that the learner added is impossible, whatever its purpose.
    pub(crate) fn extra_path_error(&self, path: &[usize]) -> Option<String> {
        cdn_error(&self.kinds(path))
            .or_else(|| self.balancer_error(path))
            .or_else(|| self.repeat_error(path, false))
    }

    /// Returns the components that must hold all of a write flow's data. They are the stores on its
    /// path that it is read from or, if it is never read, the largest one, which may be an archive.
    pub(crate) fn stores(&self, workload: &Workload, write: &Flow) -> BTreeSet<usize> {
        let candidates = self.possible_stores(write);
        let flows = workload.flows.iter();
        let reads = flows.filter(|flow| flow.reads.as_ref() == Some(&write.name));
        let ends = reads.filter_map(|read| self.paths.get(&read.name)?.last().copied());
        let mut stores: BTreeSet<usize> = ends.filter(|at| candidates.contains(at)).collect();
        if stores.is_empty() {
            let size = |at: &usize| self.components[*at].gb();
            let path = self.paths.get(&write.name).into_iter().flatten().copied();
            let archives = path.filter(|at| self.components[*at].kind == Kind::Blob);
            let candidates = candidates.into_iter().chain(archives);
            stores.extend(candidates.max_by(|one, two| size(one).total_cmp(&size(two))));
        }
        stores
    }

    /// Returns the components on a write flow's path that may store its data.
    fn possible_stores(&self, write: &Flow) -> Vec<usize> {
        let path = self.paths.get(&write.name).into_iter().flatten().copied();
        let mut stores: Vec<usize> = path
            .filter(|at| match self.components[*at].kind {
                Kind::Database => true,
                Kind::Blob => write.data != Data::Records,
                Kind::Cache => write.volatile,
                _ => false,
            })
            .collect();
        // A cache with a hit ratio has only a part of the data that is stored behind it.
        let is_complete = |at: &usize| self.components[*at].hit == 0.0;
        if stores.iter().any(is_complete) {
            stores.retain(is_complete);
        }
        stores
    }

    pub(crate) fn kinds(&self, path: &[usize]) -> Vec<Kind> {
        path.iter().map(|at| self.components[*at].kind).collect()
    }

    fn internal_error(&self, workload: &Workload, flow: &Flow, path: &[usize]) -> Option<String> {
        match self.kinds(path).as_slice() {
            kinds if kinds.contains(&Kind::Cdn) => Some(MISPLACED_CDN.into()),
            [
                Kind::Database | Kind::Cache,
                ..,
                Kind::Service | Kind::Balancer,
            ] if flow.reads.is_none() && !self.kinds(path).contains(&Kind::Queue) => {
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
            return self.possible_stores(flow).is_empty().then(|| error.into());
        };
        if self.kinds(path).contains(&Kind::Queue) {
            return Some("waits for its data, so it can't pass through a queue".into());
        }
        let write = workload.flow(source)?;
        let stores = self.possible_stores(write);
        let name = &self.components[*stores.first()?].name;
        (!stores.contains(path.last()?))
            .then(|| format!("must end at `{name}`, where `{source}` stores its data"))
    }
}

const MISPLACED_CDN: &str = "can't use a cdn there, because a cdn only faces clients";

fn behind_edge(kinds: &[Kind]) -> &[Kind] {
    &kinds[kinds.iter().take_while(|kind| **kind == Kind::Cdn).count()..]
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
