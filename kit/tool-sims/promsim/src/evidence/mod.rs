//! Turns samples into the files that `backlings inspect` draws.

mod graphs;

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::{env, fs};

use serde_json::{Value, json};

pub use graphs::{Graphs, Unit, broken_panel};

use crate::{Labels, NAME, show};

/// Returns the query that the learner passed with `--query`.
pub fn requested_query() -> Option<String> {
    env::var("BACKLINGS_PROMQL").ok()
}

/// Writes files, given their names and contents, to the directory that `inspect` reads.
pub fn write(files: impl IntoIterator<Item = (&'static str, String)>) {
    let dir = env::var_os("BACKLINGS_EVIDENCE_DIR").map(PathBuf::from);
    let dir = dir.expect("run `backlings inspect` to collect the evidence");

    for (name, text) in files {
        let path = dir.join(name);
        if let Err(error) = fs::write(&path, text) {
            panic!("could not write {}: {error}", path.display());
        }
    }
}

/// Makes `inspect` print an error instead of any evidence.
pub fn reject(message: &str) {
    write([("response.json", json!({ "error": message }).to_string())]);
}

/// Lists metrics with their types, label names and numbers of series, given each series and its type.
pub fn catalog<'a>(series: impl IntoIterator<Item = (&'a Labels, &'a str)>) -> Vec<Value> {
    let mut metrics = BTreeMap::<_, Vec<_>>::new();
    for (labels, kind) in series {
        let metric = metrics.entry((&labels[NAME], kind));
        metric.or_default().push(labels);
    }

    let entries = metrics.into_iter().map(|((name, kind), series)| {
        let labels = series.iter().flat_map(|labels| labels.keys());
        let labels = BTreeSet::from_iter(labels.filter(|label| *label != NAME));
        json!({ "name": name, "type": kind, "labels": labels, "series": series.len() })
    });
    entries.collect()
}

/// Formats samples in the Prometheus text format.
pub fn exposition<'a>(samples: impl IntoIterator<Item = (&'a Labels, f64)>) -> String {
    let samples = samples.into_iter();
    let lines = samples.map(|(labels, value)| format!("{} {value}\n", series_name(labels)));
    lines.collect()
}

/// Formats labels as Prometheus does, but never as empty braces.
fn series_name(labels: &Labels) -> String {
    match labels.get(NAME) {
        Some(name) if labels.len() == 1 => name.clone(),
        None if labels.is_empty() => "value".into(),
        _ => show(labels),
    }
}
