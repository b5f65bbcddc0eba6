//! Groups the spans in `traces.jsonl` into traces.

use std::cmp::Reverse;
use std::collections::{BTreeMap, HashMap, HashSet};

use serde::{Deserialize, Serialize};

use super::text::Text;

/// One timed operation.
#[derive(Clone, Debug, Deserialize, Serialize)]
pub struct Span {
    trace_id: Text,
    span_id: Text,
    parent_id: Option<Text>,
    pub name: Text,
    /// The start time in RFC 3339 format.
    pub start: Text,
    /// The milliseconds between the beginning of the run and the start of the span.
    pub start_ms: f64,
    /// `None` if the span never ended.
    pub duration_ms: Option<f64>,
    pub error: bool,
    #[serde(default)]
    pub attributes: BTreeMap<Text, serde_json::Value>,
    /// The number of ancestors.
    #[serde(skip_deserializing)]
    pub depth: usize,
}

/// The spans of one request.
#[derive(Clone, Debug)]
pub struct Trace {
    /// The spans in depth-first order, with siblings sorted by start time. It is never empty.
    spans: Vec<Span>,
}

impl Trace {
    /// Arranges spans as a tree. A span whose parent is missing becomes a root, and so does one span
    /// of each cycle.
    fn new(mut spans: Vec<Span>) -> Self {
        spans.sort_by(|a, b| a.start_ms.total_cmp(&b.start_ms));
        let ids: HashSet<&Text> = spans.iter().map(|span| &span.span_id).collect();

        // The roots are the children of `None`.
        let mut children: HashMap<Option<&Text>, Vec<usize>> = HashMap::new();
        for (index, span) in spans.iter().enumerate() {
            let parent = span.parent_id.as_ref().filter(|id| ids.contains(id));
            children.entry(parent).or_default().push(index);
        }

        // The spans that no root leads to are in cycles, so every span gets a turn after the roots.
        let roots = children.remove(&None).unwrap_or_default();
        let starts = roots.into_iter().chain(0..spans.len());
        let mut stack: Vec<(usize, usize)> = starts.rev().map(|index| (index, 0)).collect();

        let mut visited = vec![false; spans.len()];
        let mut ordered = Vec::with_capacity(spans.len());
        while let Some((index, depth)) = stack.pop() {
            if visited[index] {
                continue;
            }
            visited[index] = true;

            let span = &spans[index];
            let child_indexes = children.remove(&Some(&span.span_id)).unwrap_or_default();
            for child in child_indexes.into_iter().rev() {
                stack.push((child, depth + 1));
            }
            ordered.push(Span {
                depth,
                ..span.clone()
            });
        }

        Self { spans: ordered }
    }

    pub fn id(&self) -> &str {
        &self.root().trace_id
    }

    pub fn root(&self) -> &Span {
        &self.spans[0]
    }

    pub fn spans(&self) -> &[Span] {
        &self.spans
    }

    /// Whether any span recorded an error.
    pub fn failed(&self) -> bool {
        self.spans.iter().any(|span| span.error)
    }

    /// Whether any span never ended.
    pub fn is_open(&self) -> bool {
        self.spans.iter().any(|span| span.duration_ms.is_none())
    }

    /// Sorts traces from slowest to fastest. One that never ended counts as lasting until the end
    /// of the run, so that the requests that were in flight at that time don't all come first.
    pub fn slowest_first(traces: &[Self]) -> Vec<&Self> {
        let ends = traces.iter().flat_map(Self::spans);
        let ends = ends.map(|span| span.start_ms + span.duration_ms.unwrap_or(0.0));
        let end = ends.fold(0.0, f64::max);

        let duration = |trace: &Self| {
            let root = trace.root();
            root.duration_ms.unwrap_or(end - root.start_ms)
        };
        let mut sorted: Vec<&Self> = traces.iter().collect();
        sorted.sort_by(|a, b| duration(b).total_cmp(&duration(a)));
        sorted
    }

    /// Returns the successful trace of median duration for each name, with the most common names
    /// first.
    pub fn typical(traces: &[Self]) -> Vec<&Self> {
        let mut by_name: BTreeMap<&Text, Vec<&Self>> = BTreeMap::new();
        for trace in Self::slowest_first(traces) {
            if !trace.failed() && !trace.is_open() {
                by_name.entry(&trace.root().name).or_default().push(trace);
            }
        }
        let mut groups: Vec<Vec<&Self>> = by_name.into_values().collect();
        groups.sort_by_key(|group| Reverse(group.len()));
        groups.iter().map(|group| group[group.len() / 2]).collect()
    }
}

/// Parses one span per line, and returns the traces in the order that they started.
pub(super) fn parse(lines: &[u8]) -> serde_json::Result<Vec<Trace>> {
    let mut by_trace: BTreeMap<Text, Vec<Span>> = BTreeMap::new();
    for span in serde_json::Deserializer::from_slice(lines).into_iter::<Span>() {
        let span = span?;
        let spans = by_trace.entry(span.trace_id.clone()).or_default();
        spans.push(span);
    }
    let mut traces: Vec<Trace> = by_trace.into_values().map(Trace::new).collect();
    traces.sort_by(|a, b| a.root().start_ms.total_cmp(&b.root().start_ms));
    Ok(traces)
}
