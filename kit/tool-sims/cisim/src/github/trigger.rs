//! Decides whether an event triggers a workflow.

use crate::error::{Result, invalid};
use crate::{Event, Simulation};
use serde_json::Value;
use sim_common::yaml::{entries, texts};

/// Returns the triggers in `on` that match the event.
pub(super) fn fired(on: &Value, scenario: &Simulation) -> Result<Vec<&'static str>> {
    let listed = if on.is_object() {
        entries(on).map(|(name, _)| name.clone()).collect()
    } else {
        texts(on)
    };
    let names: &[&str] = match scenario.event {
        Event::Push(_) => &["push"],
        Event::Tag(_) => &["push", "create"],
        Event::PullRequest { .. } => &["pull_request", "pull_request_target"],
        Event::Manual(..) => &["workflow_dispatch"],
    };
    let mut fired = Vec::new();
    for name in names
        .iter()
        .filter(|name| listed.iter().any(|each| each == *name))
    {
        let filters = &on[name];
        let has_paths = filters
            .get("paths")
            .or(filters.get("paths-ignore"))
            .is_some();
        if has_paths
            && !matches!(scenario.event, Event::Tag(_))
            && filter(filters, "paths", scenario.project.changed_file())? == Some(false)
        {
            continue;
        }
        let branch = |name| filter(filters, "branches", name);
        let tag = |name| filter(filters, "tags", name);
        let wanted = match scenario.event {
            Event::Push(name) => branch(name)?.unwrap_or(tag(name)?.is_none()),
            Event::Tag(name) => tag(name)?.unwrap_or(branch(name)?.is_none()),
            Event::PullRequest { base, .. } => {
                branch(base)?.unwrap_or(true)
                    && filter(filters, "types", activity(scenario))?.unwrap_or(true)
            }
            Event::Manual(input, _) => filters["inputs"].get(input).is_some(),
        };
        if wanted {
            fired.push(*name);
        }
    }
    Ok(fired)
}

pub(super) fn activity(scenario: &Simulation) -> &'static str {
    if scenario.commit == 1 {
        "opened"
    } else {
        "synchronize"
    }
}

/// Applies a filter, or returns `None` if there is no filter of this kind.
fn filter(filters: &Value, kind: &str, name: &str) -> Result<Option<bool>> {
    let (patterns, wanted) = match (filters.get(kind), filters.get(format!("{kind}-ignore"))) {
        (Some(_), Some(_)) => {
            return invalid(format!(
                "`{kind}` and `{kind}-ignore` cannot be used together"
            ));
        }
        (Some(only), None) => (texts(only), true),
        (None, Some(except)) => (texts(except), false),
        (None, None) => return Ok(None),
    };
    // The last matching pattern wins, and a leading `!` negates it.
    let mut selected = false;
    for pattern in &patterns {
        if matches(pattern.trim_start_matches('!'), name)? {
            selected = !pattern.starts_with('!');
        }
    }
    Ok(Some(selected == wanted))
}

/// Matches a filter pattern, in which `?`, `+` and `[…]` work as in a regular expression.
fn matches(pattern: &str, name: &str) -> Result<bool> {
    let (mut regex, mut rest) = (String::new(), pattern);
    while let Some(sign) = rest.chars().next() {
        let wildcards = [("**/", "(.*/)?"), ("**", ".*"), ("*", "[^/]*")];
        let wildcard = wildcards.iter().find(|(it, _)| rest.starts_with(it));
        match wildcard {
            Some((_, replacement)) => regex += replacement,
            None if "?+[]-\\".contains(sign) => regex.push(sign),
            None => regex += &regex::escape(&sign.to_string()),
        }
        rest = &rest[wildcard.map_or(sign.len_utf8(), |(it, _)| it.len())..];
    }
    match regex::Regex::new(&format!("^(?:{regex})$")) {
        Ok(regex) => Ok(regex.is_match(name)),
        Err(_) => invalid(format!("`{pattern}` is not a valid filter pattern")),
    }
}
