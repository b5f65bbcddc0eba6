//! Finds the line of a path such as `spec.ports[0].name` in a YAML file.
//!
//! The parsed values have no positions, so this follows the indentation. A path into a flow
//! collection or an alias ends at the line where that starts.

use backlings_base::iter::only;
use backlings_base::text::has_word;
use backlings_judge::markers::{self, INVALID_OBJECT, KIND_VERSION, UNKNOWN_KIND};

use super::has_extension;
use super::search::{Line, MAX_TERMS, Text, leading_number, quoted_terms};

const EXTENSIONS: [&str; 2] = [".yaml", ".yml"];

/// The key of a list's items.
const ITEM: &str = "-";

/// Symptoms that name no field, and the key that decides them.
const SYMPTOMS: [(&str, &str); 2] = [
    (markers::WRONG_TARGET_PORT, "targetPort"),
    (markers::PUBLISHED_PORTS, "ports"),
];

/// A key, a list item or a line of a long value.
struct Node<'t> {
    line: Line<'t>,
    /// The column, and whether this is an item, which may be in the same column as its parent.
    level: (usize, bool),
    key: &'t str,
    value: &'t str,
}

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
    let files = Vec::from_iter(files.map(|text| nodes(text)));
    let documents = files
        .iter()
        .flat_map(|nodes| nodes.split(|node| node.key == "---"));
    let documents = Vec::from_iter(documents);

    if let Some((_, key)) = SYMPTOMS
        .iter()
        .find(|(symptom, _)| message.contains(symptom))
    {
        return only(files.iter().flatten().filter(|node| node.key == *key)).map(|node| node.line);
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
    let nodes = nodes(start.file);
    let first = nodes
        .iter()
        .rposition(|it| it.line.number == start.number)?;

    let mut uses = children(&nodes[first..]).filter(|child| child[0].key == key);
    uses.nth(1).map(|child| child[0].line)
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
fn follow<'t>(path: &str, error: &str, message: &str, document: &[Node<'t>]) -> Option<Match<'t>> {
    let mut keys = path.split(['.', '[', ']']).filter(|it| !it.is_empty());
    let mut tree = child(document, keys.next()?)?;
    let mut depth = 0;
    let mut terms = quoted_terms(error);
    for key in keys {
        let Some(inner) = child(&tree[1..], key) else {
            // The error is about a missing field, so the others' values are irrelevant.
            terms.clear();
            break;
        };
        tree = inner;
        depth += 1;
    }
    let culprit = terms.first().and_then(|term| line_with(term, tree));

    let kind = value(document, "kind");
    let name = child(document, "metadata").and_then(|it| value(&it[1..], "name"));
    Some(Match {
        line: culprit.unwrap_or(tree[0].line),
        evidence: (
            kind.is_some_and(|kind| has_word(message, kind)),
            name.is_some_and(|name| message.contains(&format!("{name:?}{INVALID_OBJECT}"))),
            depth,
            culprit.is_some(),
        ),
    })
}

/// Finds a key directly below the root of `tree`, or else any line in it that has `term`.
fn line_with<'t>(term: &str, tree: &[Node<'t>]) -> Option<Line<'t>> {
    let key = children(&tree[1..])
        .map(|it| &it[0])
        .find(|node| node.key == term);
    let node = key.or_else(|| tree.iter().find(|node| node.line.has(term)))?;
    Some(node.line)
}

/// Handles kubectl's error for a wrong `kind` or `apiVersion`.
fn unknown_kind<'t>(message: &str, document: &[Node<'t>]) -> Option<Line<'t>> {
    const COMMON_KINDS: &str = "ConfigMap CronJob Deployment HorizontalPodAutoscaler Ingress Job \
                                NetworkPolicy PodDisruptionBudget Secret Service StatefulSet";

    let kind = value(document, "kind")?;
    let version = value(document, "apiVersion")?;
    if !message.contains(&format!("{UNKNOWN_KIND}{kind:?}{KIND_VERSION}{version:?}")) {
        return None;
    }
    let wrong_key = if has_word(COMMON_KINDS, kind) {
        "apiVersion"
    } else {
        "kind"
    };
    Some(child(document, wrong_key)?[0].line)
}

/// Handles an error in "group NAME, rule NUMBER". One that names no key is about the expression.
fn prometheus_rule<'t>(message: &str, document: &[Node<'t>]) -> Option<Line<'t>> {
    let (_, rest) = message.split_once(markers::RULE_GROUP)?;
    let (name, error) = rest.split_once(markers::RULE_NUMBER)?;

    let mut groups = children(&child(document, "groups")?[1..]);
    let group = groups.find(|group| value(&group[1..], "name") == Some(name))?;
    let mut rules = children(&child(&group[1..], "rules")?[1..]);
    let rule = rules.nth(leading_number(error)?.checked_sub(1)?)?;

    let mut keys = quoted_terms(error)
        .into_iter()
        .filter_map(|it| it.rsplit('.').next())
        .chain(["expr"]);
    let node = keys.find_map(|key| rule.iter().find(|node| node.key == key));
    Some(node.unwrap_or(&rule[0]).line)
}

fn nodes(text: &Text) -> Vec<Node<'_>> {
    let mut nodes = Vec::new();
    for line in text.code() {
        let column = |rest: &str| line.text.len() - rest.len();

        let mut rest = line.text.trim_start();
        while rest == ITEM || rest.starts_with("- ") {
            nodes.push(Node {
                line,
                level: (column(rest), true),
                key: ITEM,
                value: "",
            });
            rest = rest[1..].trim_start();
        }
        if rest.is_empty() {
            continue;
        }

        let code = rest.split(" #").next().unwrap_or(rest);
        let (key, value) = code.split_once(": ").unwrap_or((code, ""));
        let [key, value] = [key, value].map(|it| it.trim_matches([' ', ':', '"', '\'']));
        nodes.push(Node {
            line,
            level: (column(rest), false),
            key,
            value,
        });
    }
    nodes
}

/// Splits nodes into trees, each of which has a node at the first one's level and everything below it.
fn children<'n, 't>(nodes: &'n [Node<'t>]) -> impl Iterator<Item = &'n [Node<'t>]> {
    nodes.chunk_by(|_, next| next.level > nodes[0].level)
}

/// Returns the tree with this key, or the list item with this index.
fn child<'n, 't>(nodes: &'n [Node<'t>], key: &str) -> Option<&'n [Node<'t>]> {
    if nodes.first()?.key == ITEM {
        children(nodes).nth(key.parse().ok()?)
    } else {
        children(nodes).find(|tree| tree[0].key == key)
    }
}

fn value<'t>(nodes: &[Node<'t>], key: &str) -> Option<&'t str> {
    Some(child(nodes, key)?[0].value)
}
