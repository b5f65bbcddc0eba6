//! Warnings about expressions that GitHub accepts, but that rarely mean what they seem to.

use serde_json::Value;
use sim_common::limitation::unmodeled;
use sim_common::note;
use sim_common::yaml::among;

use super::expression::{Scope, descend};
use crate::Event;
use crate::lexer::{between, split};

/// The properties of the `github` context that exist, but aren't simulated.
const OTHER_GITHUB_PROPERTIES: &str = "action action_path action_ref action_repository \
    action_status env event_path graphql_url output path repository_visibility repositoryurl \
    retention_days secret_source state step_summary";

/// Warns about an `if` that has text outside its `${{ }}`, which turns the condition into a string.
pub(super) fn check_condition(source: &str) {
    let is_one_expression = source.strip_prefix("${{").is_some_and(|inside| {
        let expression = split(inside, &["}}"])[0].1;
        expression.len() + "}}".len() >= inside.len()
    });

    if !is_one_expression {
        note::warning(format!(
            "GitHub treats `if: {}` as always true, because the text outside `${{{{ }}}}`, even a \
             line break, makes it a string. Remove the braces.",
            source.trim()
        ));
    }
}

/// Warns about a comparison of `github.ref` with a short name.
pub(super) fn check_comparison(left: &str, operator: &str, right: &str) {
    if left == "github.ref"
        && among(operator, "== !=")
        && let Some(name) = between(right, "'", "'")
        && !name.is_empty()
        && !name.starts_with("refs/")
    {
        note::warning(format!(
            "In a workflow, `github.ref` is never '{name}', because it is a full name such as \
             'refs/heads/{name}'."
        ));
    }
}

/// Warns about a reference to something that doesn't exist, which GitHub turns into an empty string.
///
/// `source` looks up `path` in the context `name`, whose value is `context`.
pub(super) fn check_reference(
    scope: &Scope,
    source: &str,
    name: &str,
    context: &Value,
    path: &[String],
) {
    let find = |length: usize| descend(context, &path[..length]);
    let is_manual = matches!(scope.scenario.event, Event::Manual(..));

    let reason = match (name, path) {
        (_, [key, ..]) if find(1).is_none() => match name {
            "needs" => format!("`{key}` isn't in the job's own `needs`"),
            "steps" => format!("no earlier step has the ID `{key}`"),
            "matrix" => format!("the job has no matrix with the key `{key}`"),
            "inputs" if is_manual => format!("the workflow has no input `{key}`"),
            "github" if !among(&key.to_lowercase(), OTHER_GITHUB_PROPERTIES) => {
                "the `github` context has no such property".into()
            }
            _ => return,
        },
        ("needs" | "steps", [_, key, ..]) if !among(key, "outputs outcome conclusion result *") => {
            format!("it has `{key}` in place of `outputs`")
        }
        ("needs", [job, _, output]) if find(3).is_none() => {
            format!("the job `{job}` doesn't list `{output}` under `outputs`")
        }
        ("steps", [id, key, _]) if key == "outputs" && find(2) == Some(Value::Null) => {
            if scope.decides_tests {
                unmodeled(
                    &format!("the outputs of the skipped action in the step `{id}`"),
                    "Compute the value in a `run` step, or do without it.",
                );
            }
            return;
        }
        ("steps", [id, _, output]) if find(3).is_none() && has_run_script(scope, id) => {
            format!("the step `{id}` didn't append `{output}=...` to `$GITHUB_OUTPUT`")
        }
        _ => return,
    };
    warn_about_empty(scope, source, &reason);
}

fn has_run_script(scope: &Scope, id: &String) -> bool {
    scope.script_ids.contains(id) && scope.contexts["steps"][id]["outcome"] == "success"
}

/// Warns about a call of `hashFiles` that finds no files.
pub(super) fn warn_about_empty_hash(scope: &Scope, patterns: &[String]) {
    let reason = if scope.checked_out {
        "no file in the simulated repository matches"
    } else {
        "the repository isn't checked out yet"
    };
    let source = format!("hashFiles('{}')", patterns.join("', '"));
    warn_about_empty(scope, &source, reason);
}

fn warn_about_empty(scope: &Scope, source: &str, reason: &str) {
    let place = match scope.job.as_str() {
        "" => "At the top level".into(),
        job => format!("In the job `{job}`"),
    };
    note::warning(format!("{place}, `{source}` is empty, because {reason}."));
}
