//! Validates a whole workflow file, including the jobs and steps that don't run.

use super::actions;
use super::expression::Scope;
use crate::error::{Result, invalid, unsupported};
use crate::{Simulation, schema};
use serde_json::{Value, json};
use simkit::yaml::{Node, entries, text, texts};

const SCHEMA: &str = include_str!("schema.txt");

pub(super) fn check(workflow: &Value, scenario: &Simulation) -> Result<()> {
    let root = Node::root(workflow);
    if workflow["on"].is_null() || entries(&workflow["jobs"]).next().is_none() {
        root.entries()?;
        return invalid("a workflow needs `on` and at least one job under `jobs`");
    }
    schema::check(SCHEMA, "workflow", &root)?;
    if !workflow["on"].is_object() {
        let events = texts(&workflow["on"]).into_iter().map(|name| (name, ()));
        let on = json!({"on": Value::from_iter(events)});
        schema::check(SCHEMA, "events", &Node::root(&on).at("on"))?;
    }
    for key in ["run-name", "concurrency", "env"] {
        expressions(&root.at(key), key, scenario)?;
    }
    for (name, job) in root.at("jobs").entries()? {
        let is_allowed = |sign: char| sign.is_ascii_alphanumeric() || "-_".contains(sign);
        if !name.chars().all(is_allowed) || name.starts_with(|sign: char| sign.is_numeric()) {
            return invalid(format!(
                "the job ID `{name}` must start with a letter or `_`, and contain only letters, \
                 digits, `-` and `_`"
            ));
        }
        if job.get("uses").is_some() {
            schema::check(SCHEMA, "caller", &job)?;
        } else {
            schema::check(SCHEMA, "job", &job)?;
            if job.value["steps"][0].is_null() {
                return Err(job.error("needs `runs-on` and a list of `steps`").into());
            }
        }
        for key in ["include", "exclude"] {
            let changes = job.at("strategy").at("matrix").at(key);
            schema::check(SCHEMA, "[combination]|expr", &changes)?;
        }
        for (key, node) in job.entries()?.iter().filter(|(key, _)| *key != "steps") {
            expressions(node, &format!("job.{key}"), scenario)?;
        }
        for each in job.at("steps").items()? {
            step(&each, scenario)?;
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
            actions::check_name(&text(uses.value))?;
        }
        _ => return Err(step.error("needs either `run` or `uses`").into()),
    }
    for (key, node) in step.entries()? {
        expressions(&node, &format!("step.{key}"), scenario)?;
    }
    Ok(())
}

/// Checks the syntax of a key's expressions, and that their contexts are available in that `place`.
fn expressions(node: &Node, place: &str, scenario: &Simulation) -> Result<()> {
    let more = match place {
        "run-name" | "concurrency" => "",
        "env" => "secrets",
        "job.if" | "job.strategy" => "needs",
        "job.name"
        | "job.runs-on"
        | "job.concurrency"
        | "job.timeout-minutes"
        | "job.continue-on-error"
        | "job.with" => "needs strategy matrix",
        "job.env" | "job.secrets" => "needs strategy matrix secrets",
        "step.if" => "needs strategy matrix env job runner steps",
        _ => "needs strategy matrix env job runner steps secrets",
    };
    let names = format!("github inputs vars {more}");
    let scope = Scope {
        validating: true,
        ..Scope::new(
            scenario,
            names.split_whitespace().map(|name| (name, ())).collect(),
        )
    };
    let result = if place.ends_with(".if") {
        scope.condition(node.value).map(drop)
    } else {
        scope.fill(node.value).map(drop)
    };
    result.map_err(|error| error.within(&node.path))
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
