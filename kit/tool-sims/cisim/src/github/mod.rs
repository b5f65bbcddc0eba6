//! GitHub Actions. Time is not simulated, so all jobs in a matrix run to completion, and
//! concurrency groups are reported but not enforced.

mod action_names;
mod actions;
mod artifacts;
mod contexts;
mod expression;
mod inputs;
mod job;
mod mistakes;
mod runs_on;
mod setup;
mod step_effects;
mod syntax;
mod trigger;

use crate::error::{Result, unsupported};
use crate::graph::{self, Graph};
use crate::{Event, Job, Project, Run, Scenario, Simulation, Status};
use expression::Scope;
use serde_json::{Value, json};
use sim_common::note;
use sim_common::yaml::{self, entries, text, texts};

pub(crate) use actions::is_cache_action;

/// Returns an error if GitHub would reject a workflow before it runs any job. [`run`] checks this too.
pub fn validate(source: &str) -> Result<()> {
    let simulation = Simulation {
        project: Project::Rust,
        scenario: Scenario::new(Event::Push("main")),
    };
    syntax::check(
        &yaml::parse(source, yaml::Dialect::Core)?,
        source,
        &simulation,
    )
}

/// Simulates a workflow of the Rust project in a scenario, given its file name and contents.
pub fn run(file: &str, source: &str, scenario: &Scenario) -> Result<Run> {
    run_in(Project::Rust, file, source, *scenario)
}

/// Like [`run`], but for any project.
pub fn run_in(project: Project, file: &str, source: &str, scenario: Scenario) -> Result<Run> {
    let scenario = &Simulation { project, scenario };
    let workflow = yaml::parse(source, yaml::Dialect::Core)?;
    syntax::check(&workflow, source, scenario)?;
    let triggers = trigger::fired(&workflow["on"], scenario)?;
    let mut jobs = Vec::new();
    for trigger in &triggers {
        let contexts = contexts::global(file, &workflow, trigger, scenario);
        jobs.extend(play(&workflow, &Scope::new(scenario, contexts))?);
    }
    Ok(Run { triggers, jobs })
}

fn play(workflow: &Value, top: &Scope) -> Result<Vec<Job>> {
    let graph: Graph = entries(&workflow["jobs"])
        .map(|(name, job)| (name.clone(), texts(&job["needs"])))
        .collect();
    let group = job::group(workflow, top)?;
    let (mut jobs, mut results, mut artifacts) =
        (Vec::<Job>::new(), json!({}), artifacts::Artifacts::new());
    for name in graph::order(&graph)? {
        let spec = &workflow["jobs"][name];
        let before: Vec<Status> = jobs
            .iter()
            .filter(|job| graph::behind(&graph, name, &job.name))
            .map(counted)
            .collect();
        let mut scope = top.clone();
        scope.job = name.clone();
        scope.success = before.iter().all(|status| *status == Status::Success);
        scope.failure = before.contains(&Status::Failure);
        scope.contexts["needs"] = graph[name]
            .iter()
            .map(|need| (need.clone(), results[need].clone()))
            .collect();
        let blank = Job {
            name: name.clone(),
            groups: group.iter().cloned().collect(),
            ..Job::default()
        };
        let declared = Value::from_iter(entries(&spec["outputs"]).map(|(name, _)| (name, "")));
        let mut result = json!({"result": "skipped", "outputs": declared});
        if before.contains(&Status::Waiting) {
            jobs.push(Job {
                status: Status::Waiting,
                ..blank
            });
        } else if scope.condition(&spec["if"])? {
            if let Some(file) = spec["uses"].as_str() {
                return unsupported(
                    format!("the reusable workflow `{file}`"),
                    "Copy its jobs into this file. To share steps between jobs, use a YAML anchor.",
                );
            }
            result["result"] = json!("success");
            let mut visible = artifacts.clone();
            visible.retain(|_, (owner, _)| graph::behind(&graph, name, owner));
            let strategy = scope.fill(&spec["strategy"])?;
            for key in ["fail-fast", "max-parallel"] {
                if strategy.get(key).is_some_and(|value| *value != false) {
                    note::ignored(format!("`{key}` and runs every job in a matrix"));
                }
            }
            let combinations = graph::combinations(&strategy["matrix"])?;
            for (index, matrix) in combinations.iter().enumerate() {
                scope.contexts["matrix"] = with_all_keys(matrix, &combinations);
                scope.contexts["strategy"] = json!({
                    "job-index": index, "job-total": combinations.len(),
                    "fail-fast": strategy["fail-fast"] != false,
                });
                let runner = crate::shell::Runner::new(top.scenario, blank.clone(), jobs.len());
                let (job, outputs) = job::play(workflow, runner, scope.clone(), &mut visible)?;
                if counted(&job) == Status::Failure {
                    result["result"] = json!("failure");
                }
                // An empty output doesn't overwrite the output of another job in the matrix.
                for (key, value) in entries(&outputs).filter(|(_, it)| !text(it).is_empty()) {
                    result["outputs"][key] = text(value).into();
                }
                jobs.push(job);
            }
            artifacts.extend(visible);
        } else {
            jobs.push(blank);
        }
        results[name] = result;
    }
    Ok(jobs)
}

/// Adds the keys that only other combinations have as null, to tell them from misspelled keys.
fn with_all_keys(combination: &Value, all: &[Value]) -> Value {
    let keys = all.iter().flat_map(entries).map(|(key, _)| key);
    keys.map(|key| (key, combination[key].clone())).collect()
}

/// Returns a job's status as seen by the jobs that depend on it.
fn counted(job: &Job) -> Status {
    if job.optional {
        Status::Success
    } else {
        job.status
    }
}
