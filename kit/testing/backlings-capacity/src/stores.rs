//! Finds the components that store a flow's data.

use std::collections::BTreeSet;

use crate::component::Kind;
use crate::sheet::Sheet;
use crate::workload::{Data, Flow, Workload};

impl Sheet {
    /// Returns the components that must hold all of a write flow's data. They are the stores on its
    /// path that it is read from or, if it is never read, the largest one, which may be an archive.
    pub(crate) fn stores(&self, workload: &Workload, write: &Flow) -> BTreeSet<usize> {
        let candidates = self.possible_stores(write);
        let flows = workload.flows.iter();
        let reads = flows.filter(|flow| flow.reads.as_ref() == Some(&write.name));
        let ends = reads.filter_map(|read| {
            let path = self.paths.get(&read.name)?;
            Some(path[self.store_of_read(workload, read, path)?])
        });
        let mut stores: BTreeSet<usize> = ends.collect();
        if stores.is_empty() {
            let size = |at: &usize| self.components[*at].gb();
            let path = self.paths.get(&write.name).into_iter().flatten().copied();
            let archives = path.filter(|at| self.components[*at].kind == Kind::Blob);
            let candidates = candidates.into_iter().chain(archives);
            stores.extend(candidates.max_by(|one, two| size(one).total_cmp(&size(two))));
        }
        stores
    }

    /// Returns the position on a read's path at which it finds its data.
    pub(crate) fn store_of_read(
        &self,
        workload: &Workload,
        read: &Flow,
        path: &[usize],
    ) -> Option<usize> {
        let stores = self.possible_stores(workload.flow(read.reads.as_ref()?)?);
        let lookups = &path[..self.first_queue(path)];
        lookups.iter().rposition(|at| stores.contains(at))
    }

    /// Returns the components on a write flow's path that may store its data.
    pub(crate) fn possible_stores(&self, write: &Flow) -> Vec<usize> {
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
}
