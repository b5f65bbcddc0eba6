//! Runs the project's workflow in the simulator.
//!
//! The simulator models a Rust repository without Docker. To support any language, this module
//! first rewrites the workflow so that every command, action and service container is recorded as a
//! command. An action's inputs become its `INPUT_` variables, and a service's settings become
//! its `SERVICE_` variables.

use std::{fs, io};

use cisim::{Error, Run, Scenario};
use serde_json::{Value, json};

use crate::script::{RECORD, among, record_commands};
use crate::tools::is_relevant;

const PATH: &str = ".github/workflows/ci.yml";

/// What `job.services.NAME.ports[PORT]` adds to `PORT`, to stand in for a random host port.
pub const RANDOM_PORT_OFFSET: u32 = 40_000;

/// The actions that the simulator has a model of, in addition to the recorded command.
const SIMULATED_ACTIONS: &str =
    "actions/checkout dtolnay/rust-toolchain actions-rust-lang/setup-rust-toolchain";

/// The owners of actions whose outputs can stay empty, as after a cache miss, without failing a test.
const OWNERS_WITH_HARMLESS_OUTPUTS: &str =
    "actions actions-rust-lang astral-sh docker dtolnay swatinem";

/// Parts of the names of files that list dependencies.
const DEPENDENCY_FILES: &str =
    "lock Cargo.toml go.sum go.mod requirements pyproject Pipfile package";

pub fn simulate(scenario: &Scenario) -> Run {
    let to_yaml = |workflow: &Value| yaml_serde::to_string(workflow).expect("JSON is valid YAML");
    let workflow = read();

    let run = cisim::github::validate(&to_yaml(&workflow))
        .and_then(|()| cisim::github::run("ci.yml", &to_yaml(&rewrite(workflow)), scenario));
    run.unwrap_or_else(|error| match error {
        Error::Invalid(why) => panic!("{PATH} is not valid: {why}"),
        Error::Unknown(message) => panic!("{}", message.replace(RECORD, "")),
    })
}

/// Returns whether `text` appears anywhere in the workflow.
pub fn mentions(text: &str) -> bool {
    read().to_string().contains(text)
}

fn read() -> Value {
    let text = match fs::read_to_string(http_tests::project_dir().join(PATH)) {
        Ok(text) => text,
        Err(error) if error.kind() == io::ErrorKind::NotFound => {
            panic!("expected the file {PATH} in the project's directory")
        }
        Err(error) if error.kind() == io::ErrorKind::InvalidData => {
            panic!("{PATH} has another encoding; save it as UTF-8")
        }
        Err(error) => panic!("could not read {PATH}: {error}"),
    };
    let text = text
        .trim_start_matches('\u{feff}')
        .replace("github.event.repository.name", "github.repository_owner")
        .replace("github.triggering_actor", "github.actor");
    // Unlike JSON's, this type rejects duplicate keys.
    let yaml: yaml_serde::Value = yaml_serde::from_str(&text)
        .unwrap_or_else(|error| panic!("{PATH} is not valid YAML: {error}"));
    serde_json::to_value(yaml).unwrap_or_else(|error| panic!("{PATH} is not valid: {error}"))
}

fn rewrite(mut workflow: Value) -> Value {
    remove(workflow.pointer_mut("/defaults/run"), "working-directory");
    for filters in members(workflow.get_mut("on")) {
        remove(Some(filters), "paths");
        remove(Some(filters), "paths-ignore");
    }
    for job in members(workflow.get_mut("jobs")) {
        remove(job.pointer_mut("/defaults/run"), "working-directory");
        let Some(own_steps) = job["steps"].as_array() else {
            continue;
        };
        let source = job.to_string();

        // The simulator fails commands until the repository is checked out and they are installed.
        let plugins = json!({"tool": "cargo-llvm-cov,cargo-nextest,cargo-tarpaulin"});
        let mut steps = vec![
            json!({"uses": "actions/checkout@v7"}),
            json!({"uses": "taiki-e/install-action@v2", "with": plugins}),
        ];
        for (name, service) in job["services"].as_object().into_iter().flatten() {
            steps.push(service_step(name, service, !job["container"].is_null()));
        }
        for step in own_steps {
            steps.extend(rewrite_step(step.clone(), &source));
        }
        job["steps"] = steps.into();
        remove(Some(job), "services");
        remove(Some(job), "timeout-minutes");
    }
    workflow
}

fn service_step(name: &str, service: &Value, job_has_container: bool) -> Value {
    let ports = service["ports"].as_array().into_iter().flatten();
    let mut env = json!({
        "SERVICE_IMAGE": service.get("image").unwrap_or(service),
        "SERVICE_PORTS": ports.map(text).collect::<Vec<_>>().join(" "),
        "SERVICE_OPTIONS": service["options"],
        "SERVICE_HOST": if job_has_container { name } else { "" },
    });
    for (name, value) in service["env"].as_object().into_iter().flatten() {
        env[format!("SERVICE_{name}")] = value.clone();
    }
    json!({"run": format!("{RECORD}service {name}"), "env": env})
}

fn rewrite_step(mut step: Value, job_source: &str) -> Vec<Value> {
    remove(Some(&mut step), "working-directory");
    rewrite_expressions(&mut step);
    let source = step.to_string();
    match (step["run"].as_str(), step["uses"].as_str()) {
        (Some(script), None) if is_relevant(&source) => {
            step["run"] = record_commands(script).into();
        }
        (Some(script), None) => {
            let summary = script.trim().replace('\n', "; ").replace(['\'', '$'], "");
            step["run"] = format!("{RECORD}unknown '{summary}'").into();
            step["shell"] = "bash".into();
        }
        (None, Some(uses)) if uses.contains('@') && !uses.starts_with("docker:") => {
            let action = uses.split('@').next().unwrap_or_default().to_lowercase();
            let outputs = used_outputs(&step, job_source);
            let recorded = action_step(&action, &step, &outputs);
            if !among(&action, SIMULATED_ACTIONS) {
                return vec![recorded];
            }
            remove(Some(&mut step), "id");
            return vec![step, recorded];
        }
        _ => {}
    }
    vec![step]
}

/// Returns the names of the step's outputs that its job refers to.
fn used_outputs<'a>(step: &Value, job_source: &'a str) -> Vec<&'a str> {
    let prefix = format!("steps.{}.outputs.", text(&step["id"]));
    let ends_name = |c: char| !c.is_ascii_alphanumeric() && !"-_".contains(c);

    let references = job_source.split(&prefix).skip(1);
    references
        .filter_map(|rest| rest.split(ends_name).next())
        .collect()
}

fn action_step(action: &str, step: &Value, outputs: &[&str]) -> Value {
    let owner = action.split('/').next().unwrap_or_default();
    if !outputs.is_empty() && !among(owner, OWNERS_WITH_HARMLESS_OUTPUTS) {
        cisim::unmodeled(
            &format!("the outputs of `{action}`"),
            "Compute the value in a `run` step, or do without it.",
        );
    }

    let mut script = format!("{RECORD}uses {action}");
    for name in outputs {
        script += &format!("\necho {name}= >> \"$GITHUB_OUTPUT\"");
    }
    if action == "docker/metadata-action" {
        let tags = text(&step["with"]["tags"]);
        let has_sha = tags.contains("type=sha") || tags.contains("github.sha");
        let tag = if has_sha { "$GITHUB_SHA" } else { "latest" };
        script += "\nimages=$(echo \"$INPUT_IMAGES\" | tr -d '\\n, ')";
        script += &format!("\necho \"tags=$images:{tag}\" >> \"$GITHUB_OUTPUT\"");
    }
    let mut env = step["env"].as_object().cloned().unwrap_or_default();
    for (name, value) in step["with"].as_object().into_iter().flatten() {
        env.insert(format!("INPUT_{}", name.to_uppercase()), value.clone());
    }
    json!({
        "run": script, "shell": "bash", "env": env,
        "id": step["id"], "if": step["if"], "continue-on-error": step["continue-on-error"],
    })
}

/// Replaces the parts of expressions that the simulator can't evaluate for this project.
fn rewrite_expressions(value: &mut Value) {
    if let Value::String(source) = value {
        // `Cargo.lock` stands in for every language's dependency file.
        *source = replace_after(source, "hashFiles(", ')', |patterns| {
            let matches = DEPENDENCY_FILES.split(' ').any(|it| patterns.contains(it));
            let more = if matches { ", 'Cargo.lock'" } else { "" };
            format!("hashFiles({patterns}{more}")
        });
        *source = replace_after(source, "job.services.", '}', |path| {
            let port = path.split_once(".ports").map_or("", |(_, port)| port);
            let port = port.trim_matches(|c: char| !c.is_ascii_digit());
            (RANDOM_PORT_OFFSET + u32::from(port.parse::<u16>().unwrap_or(0))).to_string()
        });
    }
    members(Some(value)).for_each(rewrite_expressions);
}

/// Replaces each `start` and the text between it and the next `end`, which `with` receives.
fn replace_after(source: &str, start: &str, end: char, with: impl Fn(&str) -> String) -> String {
    let mut parts = source.split(start);
    let mut output = parts.next().unwrap_or_default().to_string();
    for part in parts {
        let (inside, after) = part.split_at(part.find(end).unwrap_or(part.len()));
        output += &(with(inside) + after);
    }
    output
}

fn members(object: Option<&mut Value>) -> impl Iterator<Item = &mut Value> {
    let object = object.and_then(Value::as_object_mut);
    object.into_iter().flat_map(|object| object.values_mut())
}

fn remove(object: Option<&mut Value>, key: &str) {
    if let Some(Value::Object(object)) = object {
        object.remove(key);
    }
}

fn text(value: &Value) -> String {
    value.as_str().map_or(value.to_string(), String::from)
}
