//! Parses and validates rule files.

use std::collections::BTreeSet;

use sim_common::note;
use sim_common::yaml::{self, Dialect, Node};

use super::{Group, Rule, template_syntax};
use crate::error::{Error, Result, invalid, unsupported};
use crate::query::duration;
use crate::{Labels, NAME, Query};

/// Returns each rule with its group's settings.
pub(super) fn parse(source: &str) -> Result<Vec<(Rule, Group)>> {
    let documents = yaml::documents(source, Dialect::Merging)?;
    if documents.len() > 1 {
        note::ignored("every YAML document after the first, as Prometheus does".into());
    }
    let file = Node::root(documents.first().unwrap_or(&yaml::Value::Null), source);
    file.keys("groups")?;
    let (mut rules, mut names) = (Vec::new(), BTreeSet::new());
    for group in file.at("groups").items()? {
        group.keys("name interval query_offset limit labels rules")?;
        let name = group.required("name")?.text()?;
        if name.is_empty() || !names.insert(name.clone()) {
            return reject(
                &group.at("name"),
                &format!("each group needs a unique name, got {name:?}"),
            );
        }
        let limit = group.get("limit").map_or(Ok(0), |limit| limit.int())?;
        let settings = Group {
            limit: if limit > 0 {
                limit as usize
            } else {
                usize::MAX
            },
            query_offset: length(&group, "query_offset")?,
            writes_alerts: source.contains("ALERTS"),
        };
        for (entry, number) in group.at("rules").items()?.iter().zip(1..) {
            let place = format!("group {name}, rule {number}");
            let rule = rule(&group, entry).map_err(|error| error.within(&place))?;
            rules.push((rule, settings));
        }
    }
    Ok(rules)
}

fn rule(group: &Node, entry: &Node) -> Result<Rule> {
    entry.keys("alert record expr for keep_firing_for labels annotations")?;
    let (alert, record) = (entry.text_or("alert", "")?, entry.text_or("record", "")?);
    if alert.is_empty() == record.is_empty() {
        return reject(entry, "expected either `alert` or `record`, with a name");
    }
    if record.contains(['{', '}']) {
        return reject(
            &entry.at("record"),
            "a recording rule's name can't contain braces; use `labels`",
        );
    }
    let expr = entry.required("expr")?.text()?;
    let blame_expr = |error: &Error| entry.at("expr").blame(error);
    if expr.contains("ALERTS_FOR_STATE") {
        return unsupported("the ALERTS_FOR_STATE series", "Use ALERTS instead.")
            .inspect_err(blame_expr);
    }
    let mut labels = texts(&group.at("labels"))?;
    labels.extend(texts(&entry.at("labels"))?);
    if labels.contains_key(NAME) || labels.contains_key("") {
        return reject(
            &entry.at("labels"),
            &format!("a label's name can't be empty or {NAME}"),
        );
    }
    let rule = Rule {
        records: alert.is_empty(),
        name: alert + &record,
        query: Query::parse(&expr).inspect_err(blame_expr)?,
        hold: length(entry, "for")?,
        keep_firing: length(entry, "keep_firing_for")?,
        interval: length(group, "interval")?,
        labels,
        annotations: texts(&entry.at("annotations"))?,
    };
    if rule.records && (rule.hold > 0 || rule.keep_firing > 0 || !rule.annotations.is_empty()) {
        let mut keys = ["for", "keep_firing_for", "annotations"].into_iter();
        return reject(
            &keys.find_map(|key| entry.get(key)).unwrap_or(entry.clone()),
            "`for`, `keep_firing_for` and `annotations` are only allowed in alerting rules",
        );
    }
    if !rule.records {
        for (kind, texts) in [("label", &rule.labels), ("annotation", &rule.annotations)] {
            for (name, text) in texts {
                let place = format!("the template in the {kind} `{name}`");
                template_syntax::check(text)
                    .map_err(|error| error.within(&place))
                    .inspect_err(|error| entry.at(&format!("{kind}s")).at(name).blame(error))?;
            }
        }
    }
    Ok(rule)
}

fn texts(mapping: &Node) -> Result<Labels> {
    let names = mapping.entries()?.into_iter().map(|(name, _)| name);
    names
        .map(|name| Ok((name.into(), mapping.text_or(name, "")?)))
        .collect()
}

fn length(parent: &Node, key: &str) -> Result<u64> {
    duration::parse(&parent.text_or(key, "0")?)
        .map_err(|error| error.within(&format!("`{key}`")))
        .inspect_err(|error| parent.at(key).blame(error))
}

fn reject<T>(culprit: &Node, why: &str) -> Result<T> {
    culprit.blame(why);
    invalid(why)
}
