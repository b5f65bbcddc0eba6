//! The job dependency graph and matrix expansion.

use crate::error::{Result, invalid};
use serde_json::{Value, json};
use sim_common::yaml::{entries, list};
use std::collections::BTreeMap;

/// Maps each job to the jobs it depends on.
pub(crate) type Graph = BTreeMap<String, Vec<String>>;

/// Returns the jobs in topological order.
pub(crate) fn order(graph: &Graph) -> Result<Vec<&String>> {
    for (job, needs) in graph {
        if let Some(missing) = needs.iter().find(|need| !graph.contains_key(*need)) {
            return invalid(format!(
                "`{job}` needs `{missing}`, which is not a job in this run"
            ));
        }
    }
    let mut done = Vec::new();
    while done.len() < graph.len() {
        match graph.iter().find(|(job, needs)| {
            !done.contains(job) && needs.iter().all(|need| done.contains(&need))
        }) {
            Some((job, _)) => done.push(job),
            None => return invalid("the job dependencies form a cycle"),
        }
    }
    Ok(done)
}

/// Returns whether `job` depends on `other`, directly or transitively. The graph must be acyclic.
pub(crate) fn behind(graph: &Graph, job: &str, other: &str) -> bool {
    graph[job]
        .iter()
        .any(|need| need == other || behind(graph, need, other))
}

/// Expands a matrix into its combinations. A job without a matrix has one empty combination.
pub(crate) fn combinations(matrix: &Value) -> Result<Vec<Value>> {
    let mut all = vec![json!({})];
    if matrix.is_null() {
        return Ok(all);
    }
    for (axis, values) in entries(matrix).filter(|(key, _)| *key != "include" && *key != "exclude")
    {
        for before in std::mem::take(&mut all) {
            let values = values
                .as_array()
                .map_or(std::slice::from_ref(values), Vec::as_slice);
            for value in values {
                let mut next = before.clone();
                next[axis] = value.clone();
                all.push(next);
            }
        }
        if all.len() > 256 {
            return invalid("a matrix has too many jobs");
        }
    }
    all.retain(|each| *each != json!({}));
    for unwanted in list(&matrix["exclude"]) {
        all.retain(|each| entries(unwanted).any(|(key, value)| each[key] != *value));
    }
    let original = all.clone();
    for extra in list(&matrix["include"]) {
        let mut used = false;
        for (each, axes) in all.iter_mut().zip(&original) {
            if entries(extra).all(|(key, value)| axes.get(key).is_none_or(|own| own == value)) {
                entries(extra).for_each(|(key, value)| each[key] = value.clone());
                used = true;
            }
        }
        if !used {
            all.push(extra.clone());
        }
    }
    if all.is_empty() {
        return invalid("a matrix has no combinations");
    }
    Ok(all)
}
