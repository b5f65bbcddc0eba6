//! Validates a whole file, including the jobs and rules that aren't part of a pipeline.

use super::config::Spec;
use super::rules;
use crate::error::{Result, invalid, unsupported};
use crate::schema;
use crate::skipped::note_ignored_keys;
use serde_json::Value;
use sim_common::yaml::{Node, entries, list, or, short, text, texts};

const SCHEMA: &str = include_str!("schema.txt");

/// The keys that are validated, but have no effect on the simulation.
const IGNORED_KEYS: &str = "auto_cancel coverage dast_configuration hooks id_tokens identity inputs \
    interruptible pages publish release retry secrets services start_in tags timeout";

pub(super) fn check_global(root: &Node) -> Result<()> {
    schema::check(SCHEMA, "global", root)?;
    let global = root.value;
    if let Some((key, _)) = entries(&global["default"]).find(|(key, _)| !global[key].is_null()) {
        return invalid(format!(
            "`{key}` is defined both at the top level and under `default`"
        ));
    }
    check_caches(&root.at("cache"))?;
    check_caches(&root.at("default").at("cache"))?;

    for level in [global, &global["default"], &global["workflow"]] {
        note_ignored_keys(level, IGNORED_KEYS);
    }
    let rules = root.at("workflow").at("rules");
    rules::check(rules.value).map_err(|error| error.within(&rules))
}

pub(super) fn check_job(node: &Node) -> Result<()> {
    schema::check(SCHEMA, "job", node)?;
    let job = node.value;
    rules::check(&job["rules"]).map_err(|error| error.within(&node.at("rules")))?;
    check_caches(&node.at("cache"))?;
    note_ignored_keys(job, IGNORED_KEYS);
    if job.get("run").is_some() {
        return unsupported("`run` steps", "Use `script` instead.");
    }
    let lacks_delay = |it: &Value| it["when"] == "delayed" && it["start_in"].is_null();
    let problem = if list(&job["script"]).is_empty() && job["trigger"].is_null() {
        "needs a `script`"
    } else if !job["rules"].is_null() && !or(&job["only"], &job["except"]).is_null() {
        "mixes `rules` with `only` or `except`"
    } else if lacks_delay(job) || list(&job["rules"]).into_iter().any(lacks_delay) {
        "needs `start_in` for `when: delayed`"
    } else if job["parallel"]
        .as_u64()
        .is_some_and(|count| !(1..=200).contains(&count))
    {
        "needs a value from 1 to 200 for `parallel`"
    } else if !job["start_in"].is_null() && job["when"] != "delayed" {
        "has `start_in` without `when: delayed`"
    } else {
        return Ok(());
    };
    Err(node.error(problem).into())
}

fn check_caches(node: &Node) -> Result<()> {
    let caches = list(node.value);
    if caches.len() > 4 {
        return Err(node.error("has more than four caches").into());
    }

    for key in caches.iter().map(|cache| &cache["key"]) {
        let problem = if text(short(key, "prefix")).contains('/') {
            "has a key that contains `/`"
        } else if list(&key["files"]).len() > 2 {
            "has a key with more than two files"
        } else {
            continue;
        };
        return Err(node.error(problem).into());
    }
    Ok(())
}

/// Checks the keys that name other jobs, except for `needs`, which depends on the pipeline.
pub(super) fn check_links(jobs: &[Spec]) -> Result<()> {
    let find = |name: &str| jobs.iter().find(|other| other.name == name);
    for Spec {
        name, stage, keys, ..
    } in jobs
    {
        for other in texts(&keys["dependencies"]) {
            if find(&other).is_none_or(|other| other.stage > *stage) {
                return invalid(format!(
                    "`{name}` has `{other}` in `dependencies`, but no such job runs before it"
                ));
            }
            let needs = list(&keys["needs"]);
            if !needs.is_empty() && !needs.iter().any(|need| *short(need, "job") == other) {
                return invalid(format!(
                    "`{name}` has `{other}` in `dependencies`, but not in `needs`"
                ));
            }
        }
        let stop = text(&keys["environment"]["on_stop"]);
        if !stop.is_empty()
            && find(&stop).is_none_or(|it| it.keys["environment"]["action"] != "stop")
        {
            return invalid(format!(
                "`on_stop` in `{name}` must name a job that has `action: stop`"
            ));
        }
    }
    Ok(())
}
