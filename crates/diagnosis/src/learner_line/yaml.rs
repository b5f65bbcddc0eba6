//! Finds the line of a path such as `spec.ports[0].name` in a YAML file.

use backlings_base::iter::only;
use backlings_base::text::has_word;
use backlings_judge::markers::{self, INVALID_OBJECT, KIND_VERSION, UNKNOWN_KIND};

use super::has_extension;
use super::search::{Line, MAX_TERMS, Text, has_term, leading_number, quoted_terms};
use super::yaml_tree::{Node, documents};

const EXTENSIONS: [&str; 2] = [".yaml", ".yml"];

/// Symptoms that name no field, and the key that decides them.
const SYMPTOMS: [(&str, &str); 2] = [
    (markers::WRONG_TARGET_PORT, "targetPort"),
    (markers::PUBLISHED_PORTS, "ports"),
];

/// The end of a path in one document.
struct Match<'t> {
    line: Line<'t>,
    /// Whether the message names the document's kind and its name, how much of the path exists, and
    /// whether the offending value is there.
    evidence: (bool, bool, usize, bool),
}

pub(super) fn find<'t>(message: &str, texts: &[&'t Text]) -> Option<Line<'t>> {
    let files = texts
        .iter()
        .filter(|it| has_extension(&it.name, &EXTENSIONS));
    let documents = Vec::from_iter(files.flat_map(|text| documents(text)));

    if let Some((_, key)) = SYMPTOMS
        .iter()
        .find(|(symptom, _)| message.contains(symptom))
    {
        let nodes = documents.iter().flat_map(Node::walk);
        return only(nodes.filter(|node| node.key == *key)).map(|node| node.line);
    }

    let special = documents
        .iter()
        .find_map(|it| unknown_kind(message, it).or_else(|| prometheus_rule(message, it)));
    special.or_else(|| {
        paths(message).find_map(|(path, error)| {
            let matches = documents
                .iter()
                .filter_map(|it| follow(path, error, message, it));
            let matches = Vec::from_iter(matches);
            let best = matches.iter().map(|it| it.evidence).max()?;
            only(matches.iter().filter(|it| it.evidence == best)).map(|it| it.line)
        })
    })
}

/// Finds the repetition of a key in the mapping that starts on `start`, which the parser reports.
pub(super) fn duplicate_key<'t>(message: &str, start: Line<'t>) -> Option<Line<'t>> {
    let (_, rest) = message.split_once(markers::DUPLICATE_KEY)?;
    let (key, _) = rest.split_once('`')?;

    let documents = documents(start.file);
    let starts_there = |node: &Node<'_>| node.line.number == start.number;
    documents.iter().flat_map(Node::walk).find_map(|mapping| {
        if !starts_there(mapping) && !starts_there(mapping.children.first()?) {
            return None;
        }
        let mut uses = mapping.children.iter().filter(|child| child.key == key);
        Some(uses.nth(1)?.line)
    })
}

/// Returns the words that could be paths, each with the text that follows it.
fn paths(message: &str) -> impl Iterator<Item = (&str, &str)> {
    let mut rest = message;
    let paths = message
        .split_inclusive(char::is_whitespace)
        .filter_map(move |word| {
            rest = &rest[word.len()..];
            let path = word.trim_end().trim_matches(['`', '"', ':', ',', '.']);
            let is_subject =
                word.starts_with('`') && markers::NODE_ERRORS.iter().any(|it| rest.starts_with(it));
            let is_nested = path.contains(['.', '[']) && !has_extension(path, &EXTENSIONS);
            (is_subject || is_nested).then_some((path, rest))
        });
    paths.take(MAX_TERMS)
}

/// Follows a path as far as it exists, and then looks for the value that `error` quotes.
fn follow<'t>(path: &str, error: &str, message: &str, document: &Node<'t>) -> Option<Match<'t>> {
    let mut keys = path.split(['.', '[', ']']).filter(|it| !it.is_empty());
    let mut tree = document.child(keys.next()?)?;
    let mut depth = 0;
    let mut terms = quoted_terms(error);
    for key in keys {
        let Some(inner) = tree.child(key) else {
            // The error is about a missing field, so the others' values are irrelevant.
            terms.clear();
            break;
        };
        tree = inner;
        depth += 1;
    }
    let culprit = terms.first().and_then(|term| line_with(term, tree));

    let kind = document.value_of("kind");
    let name = document
        .child("metadata")
        .and_then(|it| it.value_of("name"));
    Some(Match {
        line: culprit.unwrap_or(tree.line),
        evidence: (
            kind.is_some_and(|kind| has_word(message, kind)),
            name.is_some_and(|name| message.contains(&format!("{name:?}{INVALID_OBJECT}"))),
            depth,
            culprit.is_some(),
        ),
    })
}

/// Finds a key directly below the root of `tree`, or else any line in it that has `term`.
fn line_with<'t>(term: &str, tree: &Node<'t>) -> Option<Line<'t>> {
    if let Some(child) = tree.child(term) {
        return Some(child.line);
    }

    let node = tree
        .walk()
        .find(|node| node.key == term || has_term(&node.value, term))?;
    // A value can have several lines.
    let mut lines = node
        .line
        .file
        .code()
        .skip_while(|line| line.number < node.line.number);
    lines.find(|line| line.has(term))
}

/// Handles kubectl's error for a wrong `kind` or `apiVersion`.
fn unknown_kind<'t>(message: &str, document: &Node<'t>) -> Option<Line<'t>> {
    const COMMON_KINDS: &str = "ConfigMap CronJob Deployment HorizontalPodAutoscaler Ingress Job \
                                NetworkPolicy PodDisruptionBudget Secret Service StatefulSet";

    let kind = document.value_of("kind")?;
    let version = document.value_of("apiVersion")?;
    if !message.contains(&format!("{UNKNOWN_KIND}{kind:?}{KIND_VERSION}{version:?}")) {
        return None;
    }
    let wrong_key = if has_word(COMMON_KINDS, kind) {
        "apiVersion"
    } else {
        "kind"
    };
    Some(document.child(wrong_key)?.line)
}

/// Handles an error in "group NAME, rule NUMBER". One that names no key is about the expression.
fn prometheus_rule<'t>(message: &str, document: &Node<'t>) -> Option<Line<'t>> {
    let (_, rest) = message.split_once(markers::RULE_GROUP)?;
    let (name, error) = rest.split_once(markers::RULE_NUMBER)?;

    let groups = &document.child("groups")?.children;
    let group = groups.iter().find(|it| it.value_of("name") == Some(name))?;
    let rules = &group.child("rules")?.children;
    let rule = rules.get(leading_number(error)?.checked_sub(1)?)?;

    let mut keys = quoted_terms(error)
        .into_iter()
        .filter_map(|it| it.rsplit('.').next())
        .chain(["expr"]);
    let node = keys.find_map(|key| rule.walk().find(|node| node.key == key));
    Some(node.unwrap_or(rule).line)
}
