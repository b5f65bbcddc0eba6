//! Validates a whole workflow file, including the jobs and steps that don't run.

use super::expression::{STATUS_FUNCTIONS, Scope};
use super::{action_names, inputs};
use crate::error::{Result, invalid, unsupported};
use crate::{Simulation, schema};
use std::collections::BTreeSet;

use serde_json::{Value, json};
use sim_common::note;
use sim_common::yaml::{Node, among, entries, list, text, texts};

const SCHEMA: &str = include_str!("schema.txt");

pub(super) fn check(workflow: &Value, source: &str, scenario: &Simulation) -> Result<()> {
    let root = Node::root(workflow, source);
    if workflow["on"].is_null() || entries(&workflow["jobs"]).next().is_none() {
        root.entries()?;
        return invalid("a workflow needs `on` and at least one job under `jobs`");
    }
    schema::check(SCHEMA, "workflow", &root)?;
    if !workflow["on"].is_object() {
        let events = texts(&workflow["on"]).into_iter().map(|name| (name, ()));
        let on = json!({"on": Value::from_iter(events)});
        schema::check(SCHEMA, "events", &Node::root(&on, source).at("on"))?;
    }
    events(&root.at("on"))?;
    reject_empty_mappings(&root)?;
    for key in ["run-name", "concurrency", "env"] {
        expressions(&root.at(key), key, scenario)?;
    }

    let jobs = root.at("jobs").entries()?;
    check_ids("job", jobs.iter().map(|(id, _)| id.to_string()))?;
    jobs.iter().try_for_each(|(_, each)| job(each, scenario))
}

fn events(on: &Node) -> Result<()> {
    for event in ["pull_request", "pull_request_target"] {
        for key in ["tags", "tags-ignore"] {
            if on.at(event).get(key).is_some() {
                note::ignored(format!(
                    "`{key}` under `{event}`, because only `push` has that filter"
                ));
            }
        }
    }

    for (_, input) in on.at("workflow_dispatch").at("inputs").entries()? {
        if input.value["type"] == "choice" {
            input.required("options")?;
        }
    }
    Ok(())
}

fn job(job: &Node, scenario: &Simulation) -> Result<()> {
    if job.get("uses").is_some() {
        schema::check(SCHEMA, "caller", job)?;
    } else {
        schema::check(SCHEMA, "job", job)?;
        if job.value["steps"][0].is_null() {
            return Err(job.error("needs `runs-on` and a list of `steps`").into());
        }
    }
    reject_empty_mappings(job)?;
    matrix(&job.at("strategy").at("matrix"))?;

    for (key, node) in job.entries()? {
        match key {
            "steps" => {}
            "container" | "environment" => nested_expressions(&node, key, scenario)?,
            "services" if node.value.is_object() => {
                for (_, service) in node.entries()? {
                    nested_expressions(&service, "container", scenario)?;
                }
            }
            _ => expressions(&node, &format!("job.{key}"), scenario)?,
        }
    }

    let steps = job.at("steps").items()?;
    steps.iter().try_for_each(|each| step(each, scenario))?;
    let ids = steps.iter().filter_map(|each| each.get("id"));
    check_ids("step", ids.map(|id| text(id.value))).map_err(|error| error.within(job))
}

fn matrix(matrix: &Node) -> Result<()> {
    for key in ["include", "exclude"] {
        schema::check(SCHEMA, "[combination]|expr", &matrix.at(key))?;
    }

    let exclude = matrix.at("exclude");
    let mut keys = list(exclude.value).into_iter().flat_map(entries);
    match keys.find(|(key, _)| matrix.get(key).is_none()) {
        Some((key, _)) => {
            let problem = format!("has the key `{key}`, which isn't in the matrix");
            Err(exclude.error(&problem).into())
        }
        None => Ok(()),
    }
}

/// Checks the IDs of a workflow's jobs or a job's steps, which GitHub compares without regard to case.
fn check_ids(kind: &str, ids: impl Iterator<Item = String>) -> Result<()> {
    let is_allowed = |sign: char| sign.is_ascii_alphanumeric() || "-_".contains(sign);
    let mut seen = BTreeSet::new();

    for id in ids {
        if !id.chars().all(is_allowed) || id.starts_with(|sign: char| sign.is_numeric()) {
            return invalid(format!(
                "the {kind} ID `{id}` must start with a letter or `_`, and contain only letters, \
                 digits, `-` and `_`"
            ));
        }
        if !seen.insert(id.to_lowercase()) {
            return invalid(format!("two {kind}s have the ID `{id}`"));
        }
    }
    Ok(())
}

/// Rejects an `env` or a `with` that has nothing under it, which usually means wrong indentation.
fn reject_empty_mappings(level: &Node) -> Result<()> {
    for key in ["env", "with"] {
        if level.value.get(key).is_some_and(Value::is_null) {
            return Err(level.at(key).must_be("a mapping").into());
        }
    }
    Ok(())
}

fn step(step: &Node, scenario: &Simulation) -> Result<()> {
    for key in ["background", "wait", "wait-all", "cancel", "parallel"] {
        if step.value.get(key).is_some() {
            return unsupported(
                format!("`{key}` in a step"),
                "Run the steps one after another, or in separate jobs.",
            );
        }
    }
    match (step.get("run"), step.get("uses")) {
        (Some(_), None) => schema::check(SCHEMA, "script", step)?,
        (None, Some(uses)) => {
            schema::check(SCHEMA, "action", step)?;
            action_names::check(&text(uses.value))?;
            inputs::check_versions(&step.value["with"])?;
        }
        _ => return Err(step.error("needs either `run` or `uses`").into()),
    }
    reject_empty_mappings(step)?;
    for (key, node) in step.entries()? {
        expressions(&node, &format!("step.{key}"), scenario)?;
    }
    Ok(())
}

/// Checks the expressions of a container or an environment, whose keys differ in their contexts.
fn nested_expressions(node: &Node, kind: &str, scenario: &Simulation) -> Result<()> {
    if !node.value.is_object() {
        return expressions(node, kind, scenario);
    }
    for (key, node) in node.entries()? {
        expressions(&node, &format!("{kind}.{key}"), scenario)?;
    }
    Ok(())
}

/// Checks the syntax of a key's expressions, and that their contexts and functions are available in
/// that `place`.
fn expressions(node: &Node, place: &str, scenario: &Simulation) -> Result<()> {
    let is_step = place.starts_with("step.");
    let more = match place {
        "run-name" | "concurrency" => "",
        "env" => "secrets",
        "job.if" | "job.strategy" => "needs",
        "job.env" | "job.secrets" => "needs strategy matrix secrets",
        "job.defaults" => "needs strategy matrix env",
        "container.credentials" => "needs strategy matrix env secrets",
        "container.env" => "needs strategy matrix env job runner secrets",
        "step.if" | "environment.url" => "needs strategy matrix env job runner steps",
        _ if is_step || place == "job.outputs" => {
            "needs strategy matrix env job runner steps secrets"
        }
        _ => "needs strategy matrix",
    };
    let is_condition = among(place, "job.if step.if");
    let status_functions = if is_condition { STATUS_FUNCTIONS } else { "" };
    let file_functions = if is_step { "hashfiles" } else { "" };

    let names = format!("github inputs vars {more}");
    let scope = Scope {
        validating: true,
        special_functions: format!("{status_functions} {file_functions}"),
        ..Scope::new(
            scenario,
            names.split_whitespace().map(|name| (name, ())).collect(),
        )
    };
    let result = if is_condition {
        scope.condition(node.value).map(drop)
    } else {
        scope.fill(node.value).map(drop)
    };
    result.map_err(|error| error.within(node))
}

/// Returns the token's permissions. The simulated repository grants all permissions by default.
pub(super) fn permissions(given: &Value) -> Vec<String> {
    if given.is_null() || given == "write-all" {
        return vec!["all: write".into()];
    }
    if given == "read-all" {
        return vec!["all: read".into()];
    }
    let granted = entries(given).filter(|(_, level)| *level != "none");
    let granted = granted.map(|(scope, level)| format!("{scope}: {}", text(level)));
    granted.collect()
}
