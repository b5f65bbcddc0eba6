//! Compares what a handover says is affected with the traces that were harmed.

use std::collections::{BTreeMap, BTreeSet};

use super::prose::{
    has_any, has_phrase, is_additive, is_negative, is_one_of, split_at_any, split_exclusion, words,
};
use super::{FILE, Findings, Recording};

const METHODS: [&str; 6] = ["get", "head", "post", "put", "patch", "delete"];
/// How a clause says that something wasn't harmed.
const UNHARMED: [&str; 7] = [
    "fine",
    "is ok",
    "are ok",
    "is healthy",
    "are healthy",
    "unaffected",
    "not affected",
];
const EVERYTHING: &str = "everything everyone all every both whole";

/// The indices of some traces.
type Traces = BTreeSet<usize>;

/// A replay's traces by what they belong to.
#[derive(Default)]
struct Index {
    service: &'static str,
    harmed: Traces,
    silently_harmed: Traces,
    showing_fault: Traces,
    routes: BTreeMap<String, Traces>,
    /// The pods and the [`Findings::groups`].
    groups: BTreeMap<String, Traces>,
}

/// Returns whether everything that `answer` names was harmed, and whether together it accounts for
/// most of the harm. What it rules out may have a tenth of the harm. It is an error if `answer` names
/// nothing in the replay.
pub(super) fn is_true(
    answer: &str,
    findings: &Findings,
    outage: &Recording,
) -> Result<bool, String> {
    let index = Index::new(findings, outage);
    let (text, excluded) = split_exclusion(answer);
    if is_negative(&text) && (is_negative(answer) || !words(&text).is_empty()) {
        return Ok(index.harmed.is_empty());
    }
    let (clauses, mut spared) = split_unharmed(&text, &index);
    // "Everyone other than X too" says that the harm has spread from X.
    if !(is_additive(answer) && has_any(&text, EVERYTHING) && index.is_widespread()) {
        spared.extend(split_list(&excluded));
    }
    let (text, mut named) = (&clauses.join(" "), index.named_in(&clauses));
    if is_negative(answer) && index.harmed.is_empty() {
        // "Nothing but X" can name the harmless requests that set off an alert.
        return Ok(named.iter().all(|it| !it.is_disjoint(&index.showing_fault)));
    }
    let mut spared = Traces::from_iter(index.named_in(&spared).into_iter().flatten());
    for part in &named {
        // "/books/:id/offer, not /books" only rules out the other routes under /books.
        if part.is_subset(&spared) && *part != spared {
            spared = &spared - part;
        }
    }
    if 10 * spared.intersection(&index.harmed).count() > index.harmed.len() {
        return Ok(false);
    }
    let says_everything =
        has_any(text, EVERYTHING) || named.is_empty() && has_phrase(text, outage.service);
    let is_everything = says_everything && (index.is_widespread() || index.spares_only(&spared));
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

/// Splits text into the clauses that report harm, and those that say that something is fine.
fn split_unharmed(text: &str, index: &Index) -> (Vec<String>, Vec<String>) {
    let (mut harmed, mut unharmed) = (Vec::new(), Vec::new());
    // "X is healthy but fails" is one clause, which reports harm.
    let text = &match text.split_once(" but ") {
        Some((subject, rest))
            if rest.starts_with("fail") || index.named_in(&split_list(rest)).is_empty() =>
        {
            format!("{subject} yet {rest}")
        }
        _ => text.into(),
    };
    let is_unharmed =
        |clause: &str| UNHARMED.iter().any(|it| has_phrase(clause, it)) && !has_any(clause, "yet");
    for sentence in split_at_any(text, &[";", ". ", " but ", " while ", " - ", " – ", " — "]) {
        let mut clauses = split_list(sentence);
        let ends_a_list = |it: &String| {
            is_unharmed(it) && has_any(it, "are were") && !has_any(it, "other others rest")
        };
        if clauses.last().is_some_and(ends_a_list) {
            // In both "A, B and C are fine" and "A; B, C and D are fine", only A is harmed.
            let first = sentence.rsplit_once(',').filter(|_| harmed.is_empty());
            unharmed.extend(clauses.drain(first.map_or(0, |it| split_list(it.0).len())..));
        }
        unharmed.extend(clauses.extract_if(.., |it| is_unharmed(it)));
        harmed.extend(clauses);
    }
    (harmed, unharmed)
}

/// Splits a list into its items. In "partitions 2 and 3", the second becomes "partitions 3".
fn split_list(text: &str) -> Vec<String> {
    let mut clauses = Vec::<String>::new();
    let items = split_at_any(text, &[",", " and ", " or ", " & "]);
    for clause in items.into_iter().flat_map(split_shorthand) {
        let previous = clauses.last().map(|it| words(it)).unwrap_or_default();
        clauses.push(match &previous[..] {
            [.., stem, _] if lacks_stem(clause) => format!("{stem} {clause}"),
            _ => clause.into(),
        });
    }
    clauses
}

/// Splits "partition 2/3" and "replicas a+b", but not a path, a fraction or "disk I/O".
fn split_shorthand(item: &str) -> Vec<&str> {
    let parts = Vec::from_iter(item.split(['/', '+']));
    let has_stem = matches!(
        &words(parts[0])[..],
        [.., stem, last] if stem.starts_with(char::is_alphabetic) && last.len() == 1
    );
    if has_stem && parts[1..].iter().all(|it| lacks_stem(it)) && !has_phrase(item, "I/O") {
        parts
    } else {
        vec![item]
    }
}

/// Returns whether an item is only the number or letter of a name, as in "3" or "b are down".
fn lacks_stem(item: &str) -> bool {
    match &words(item)[..] {
        [] => false,
        [only] => only.len() == 1,
        [first, next, ..] => first.len() == 1 && is_one_of(next, "are were only"),
    }
}

impl Index {
    fn new(findings: &Findings, outage: &Recording) -> Self {
        let mut index = Self {
            service: outage.service,
            ..Self::default()
        };
        for (number, trace) in outage.traces.iter().enumerate() {
            if (findings.is_harmed)(trace) {
                index.harmed.insert(number);
            }
            if findings.silently_harmed.contains(&&*trace.root().name) {
                index.silently_harmed.insert(number);
            }
            if (findings.shows_fault)(trace) {
                index.showing_fault.insert(number);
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

    /// Returns whether these are whole routes or groups, and all the others were harmed.
    fn spares_only(&self, spared: &Traces) -> bool {
        [&self.routes, &self.groups].iter().any(|all| {
            all.values().any(|it| it.is_subset(spared))
                && all
                    .values()
                    .all(|it| it.is_subset(spared) || self.has_harm(it))
        })
    }

    /// Returns the traces of each route, pod and group in the clauses. One that doesn't exist has none.
    fn named_in(&self, clauses: &[String]) -> Vec<Traces> {
        let mut named = Vec::new();
        for clause in clauses {
            let mut own = [self.paths_in(clause), self.groups_in(clause)].concat();
            if let ([], [word]) = (&own[..], &words(clause)[..])
                && clauses.len() > 1
                && ![self.service, "customers"].contains(&&**word)
            {
                own.extend(Some(self.routes_like(None, word)).filter(|it| !it.is_empty()));
            }
            named.extend(own);
        }
        named
    }

    fn groups_in(&self, clause: &str) -> Vec<Traces> {
        let singular = |word: &String| word.trim_end_matches('s').to_string();
        let normal = |text: &str| Vec::from_iter(words(text).iter().map(singular));
        let written = normal(clause);
        let mut named = Vec::new();
        let mut is_like_a_group = false;
        for (name, traces) in &self.groups {
            let own = normal(name);
            if has_phrase(clause, name)
                || own.len() > 1 && written.windows(own.len()).any(|it| it == own)
            {
                named.push(traces.clone());
            } else if let ([.., stem, _], [.., other, last]) = (&own[..], &written[..]) {
                is_like_a_group |= stem == other && last.len() == 1 && !clause.contains('/');
            }
        }
        if named.is_empty() && is_like_a_group {
            named.push(Traces::new());
        }
        named
    }

    /// Returns the traces of each path in `text`, which can follow a method.
    fn paths_in(&self, text: &str) -> Vec<Traces> {
        let terms = text.split(|it: char| it.is_whitespace() || ",;=\"'`[]()|“”‘’".contains(it));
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
