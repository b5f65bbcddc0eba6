//! Compares what a handover says is affected with the traces that were harmed.

use std::collections::{BTreeMap, BTreeSet};

use super::{FILE, Findings, Recording, has_phrase, is_negative, words};

const METHODS: [&str; 4] = ["get", "post", "put", "delete"];
const EVERYTHING: [&str; 6] = ["everything", "everyone", "all", "every", "both", "whole"];

/// The indices of some traces.
type Traces = BTreeSet<usize>;

/// A replay's traces by what they belong to.
#[derive(Default)]
struct Index {
    harmed: Traces,
    silently_harmed: Traces,
    routes: BTreeMap<String, Traces>,
    /// The pods and the [`Findings::groups`].
    groups: BTreeMap<String, Traces>,
}

/// Returns whether everything that `text` names was harmed, and whether together it accounts for
/// most of the harm. It is an error if `text` names nothing in the replay.
pub(super) fn is_true(text: &str, findings: &Findings, outage: &Recording) -> Result<bool, String> {
    let index = Index::new(findings, outage);
    if is_negative(text) {
        return Ok(index.harmed.is_empty());
    }
    let text = text.split(" not ").next().unwrap_or_default();
    let mut named = index.paths_in(text);
    let groups = index
        .groups
        .iter()
        .filter(|(name, _)| has_phrase(text, name));
    named.extend(groups.map(|(_, traces)| traces.clone()));
    let says_everything = EVERYTHING.iter().any(|it| has_phrase(text, it))
        || named.is_empty() && has_phrase(text, outage.service);
    let is_everything = says_everything && index.is_widespread();
    if named.is_empty() {
        // "Logins" or "the offers" name a route by one of its segments.
        named.extend(words(text).iter().map(|it| index.routes_like(None, it)));
        named.retain(|it| !it.is_empty());
    }
    if named.is_empty() && !says_everything {
        return Err(format!(
            "{FILE}: `affected` must name routes, a pod, a replica or a partition as the metrics \
             do, or be `everything` or `nothing`"
        ));
    }
    let is_named = |trace: &&usize| named.iter().any(|it| it.contains(trace));
    let covered = index.harmed.iter().filter(is_named).count();
    let is_complete = is_everything || 2 * covered > index.harmed.len();
    Ok(is_complete && named.iter().all(|it| index.has_harm(it)))
}

impl Index {
    fn new(findings: &Findings, outage: &Recording) -> Self {
        let mut index = Self::default();
        for (number, trace) in outage.traces.iter().enumerate() {
            if (findings.is_harmed)(trace) {
                index.harmed.insert(number);
            }
            if findings.silently_harmed.contains(&&*trace.root().name) {
                index.silently_harmed.insert(number);
            }
            let mut groups = (findings.groups)(trace);
            if trace.status().is_some() {
                let route = trace.root().name.to_lowercase();
                index.routes.entry(route).or_default().insert(number);
                groups.extend(trace.root().attribute("pod"));
            }
            for group in groups {
                index.groups.entry(group).or_default().insert(number);
            }
        }
        index
    }

    fn has_harm(&self, traces: &Traces) -> bool {
        !traces.is_disjoint(&self.harmed) || !traces.is_disjoint(&self.silently_harmed)
    }

    /// Returns whether every route was harmed, and not only in one pod or group among healthy ones.
    fn is_widespread(&self) -> bool {
        let is_confined = self.groups.values().any(|it| it.is_superset(&self.harmed))
            && !self.groups.values().all(|it| self.has_harm(it));
        !is_confined && self.routes.values().all(|it| self.has_harm(it))
    }

    /// Returns the traces of each path in `text`, which can follow a method.
    fn paths_in(&self, text: &str) -> Vec<Traces> {
        let terms = text.split(|it: char| it.is_whitespace() || ",;\"'`[]".contains(it));
        let (mut named, mut method) = (Vec::new(), None);
        for term in terms.filter(|it| !it.is_empty()) {
            if term.starts_with('/') && term.len() > 1 {
                let path = term.split('?').next().unwrap_or_default();
                named.push(self.routes_like(method, path.trim_end_matches(['.', ':'])));
            }
            method = METHODS.into_iter().find(|it| it.eq_ignore_ascii_case(term));
        }
        named
    }

    /// Returns the traces of the routes that have this path or, failing that, that contain it.
    fn routes_like(&self, method: Option<&str>, path: &str) -> Traces {
        let wanted = Vec::from_iter(path.split('/').filter(|it| !it.is_empty()));
        let is_path = path.starts_with('/');
        let same = |(written, actual): (&&str, &&str)| {
            written.to_lowercase().trim_end_matches('s') == actual.trim_end_matches('s')
                || is_path && *written != wanted[0] && is_placeholder(written, actual)
        };
        let (mut exact, mut partial) = (Traces::new(), Traces::new());
        for (route, traces) in &self.routes {
            let segments = Vec::from_iter(route.split('/').skip(1));
            let mut parts = segments.windows(wanted.len().max(1));
            if method.is_none_or(|it| route.starts_with(it))
                && parts.any(|part| wanted.iter().zip(part).all(same))
            {
                partial.extend(traces);
                if is_path && !path.ends_with('*') && segments.len() == wanted.len() {
                    exact.extend(traces);
                }
            }
        }
        if exact.is_empty() { partial } else { exact }
    }
}

/// Returns whether a segment such as `{id}`, `GENRE`, `*` or `42` can stand for the route's segment.
fn is_placeholder(written: &str, actual: &str) -> bool {
    written.starts_with([':', '{', '<', '*'])
        || written.chars().all(char::is_uppercase)
        || actual == ":id"
}
