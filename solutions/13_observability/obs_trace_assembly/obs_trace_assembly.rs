use std::collections::BTreeMap;

/// An integer that counts how often it's accessed. Implements `Copy`, `Ord` and `Hash`.
pub type SpanId = counted::Probe<u64>;
pub type Service = &'static str;

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Span {
    pub trace: u64,
    pub id: SpanId,
    pub parent: Option<SpanId>,
    pub service: Service,
    pub host: u32,
    /// In microseconds, according to the host's clock.
    pub start: i64,
    pub end: i64,
    /// False for a follows-from span, which its parent doesn't wait for.
    pub awaited: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Node {
    pub span: Span,
    pub children: Vec<Node>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Trace {
    pub id: u64,
    pub root: Option<Node>,
    pub orphans: Vec<Node>,
}

pub fn assemble(spans: Vec<Span>) -> Vec<Trace> {
    // The maps remove duplicates and sort by ID.
    let mut traces = BTreeMap::<u64, BTreeMap<SpanId, Span>>::new();
    for span in spans {
        traces.entry(span.trace).or_default().insert(span.id, span);
    }
    traces
        .iter()
        .map(|(&id, spans)| build_trace(id, spans))
        .collect()
}

/// Links one trace's spans into trees.
fn build_trace(id: u64, spans: &BTreeMap<SpanId, Span>) -> Trace {
    let mut root = None;
    let mut orphans = Vec::new();

    // Grouping by parent once avoids a search for each span's children, which would be quadratic.
    let mut by_parent = BTreeMap::<SpanId, Vec<Span>>::new();
    for &span in spans.values() {
        match span.parent {
            None => root = Some(span),
            Some(parent) if spans.contains_key(&parent) => {
                by_parent.entry(parent).or_default().push(span)
            }
            // The parent never arrived, but its descendants are still worth showing.
            Some(_) => orphans.push(span),
        }
    }

    Trace {
        id,
        root: root.map(|span| subtree(span, &by_parent)),
        orphans: orphans
            .into_iter()
            .map(|span| subtree(span, &by_parent))
            .collect(),
    }
}

fn subtree(span: Span, by_parent: &BTreeMap<SpanId, Vec<Span>>) -> Node {
    let children = by_parent.get(&span.id).into_iter().flatten();
    Node {
        span,
        children: children.map(|&child| subtree(child, by_parent)).collect(),
    }
}

pub fn adjust_skew(top: &mut Node) {
    shift(top, 0);
}

/// Moves a span by its host's clock offset, and then corrects its descendants.
fn shift(node: &mut Node, offset: i64) {
    node.span.start += offset;
    node.span.end += offset;
    let parent = node.span;

    // Spans from one host share a clock, so they must move together to keep their order. Find the
    // interval that each host's awaited spans cover.
    let mut extents = BTreeMap::new();
    for Node { span, .. } in node.children.iter().filter(|child| child.span.awaited) {
        let (start, end) = extents.entry(span.host).or_insert((span.start, span.end));
        *start = span.start.min(*start);
        *end = span.end.max(*end);
    }

    for child in &mut node.children {
        let child_offset = match extents.get(&child.span.host) {
            // A child on the parent's host has the same clock, and so the same skew.
            _ if child.span.host == parent.host => offset,
            Some((start, end)) => {
                // Move as little as possible. If the spans can't fit, align the starts.
                let min_offset = parent.start - start;
                let max_offset = parent.end - end;
                max_offset.min(0).max(min_offset)
            }
            None => 0,
        };
        shift(child, child_offset);
    }
}

/// Returns the path's segments, each as a span ID and a duration.
pub fn critical_path(top: &Node) -> Vec<(SpanId, i64)> {
    let mut path = Vec::new();
    walk_back(top, &mut path);
    path.retain(|&(_, duration)| duration > 0);
    path.reverse();
    path
}

/// Appends the segments of a span's critical path, latest first.
fn walk_back(node: &Node, path: &mut Vec<(SpanId, i64)>) {
    let mut children: Vec<&Node> = node
        .children
        .iter()
        .filter(|child| child.span.awaited)
        .collect();
    children.sort_by_key(|child| (-child.span.end, child.span.id));

    let mut cursor = node.span.end;
    for child in children {
        // A child that ends after the cursor overlaps one that is already on the path, so the
        // parent wasn't waiting for it alone.
        if child.span.end <= cursor {
            path.push((node.span.id, cursor - child.span.end));
            walk_back(child, path);
            cursor = child.span.start;
        }
    }
    path.push((node.span.id, cursor - node.span.start));
}

/// Returns call counts keyed by (parent service, child service).
pub fn dependencies(traces: &[Trace]) -> BTreeMap<(Service, Service), u64> {
    let mut calls = BTreeMap::new();
    let mut stack: Vec<&Node> = traces
        .iter()
        .flat_map(|trace| trace.root.iter().chain(&trace.orphans))
        .collect();
    while let Some(node) = stack.pop() {
        for child in &node.children {
            if child.span.service != node.span.service {
                *calls
                    .entry((node.span.service, child.span.service))
                    .or_default() += 1;
            }
            stack.push(child);
        }
    }
    calls
}

#[cfg(test)]
mod tests;
