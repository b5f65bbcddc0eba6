//! GitLab CI. A push to a branch with an open merge request can trigger two pipelines.

mod config;
mod dotenv;
mod job;
mod rules;
mod schedule;
mod syntax;
mod variables;

use crate::error::Result;
use crate::{Event, Project, Run, Scenario, Simulation, Texts};
use config::Spec;
use serde_json::Value;

/// Simulates the Rust project's `.gitlab-ci.yml` file in a scenario.
pub fn run(source: &str, scenario: &Scenario) -> Result<Run> {
    run_in(Project::Rust, source, *scenario)
}

/// Like [`run`], but for any project.
pub fn run_in(project: Project, source: &str, scenario: Scenario) -> Result<Run> {
    let scenario = &Simulation { project, scenario };
    let document = config::resolve(&config::load(source)?)?;
    let specs = config::jobs(&document, source)?;
    let triggers: &[&str] = match scenario.event {
        Event::PullRequest { fork: false, .. } => &["push", "merge_request_event"],
        Event::PullRequest { .. } => &["merge_request_event"],
        Event::Manual(..) => &["web"],
        _ => &["push"],
    };
    let mut run = Run::default();
    for trigger in triggers {
        let mut variables = variables::predefined(trigger, scenario);
        let predefined = variables.clone();
        variables::add(&mut variables, &document["variables"]);
        let workflow = document["workflow"].get("rules").filter(|it| !it.is_null());
        if let Some(rules) = workflow {
            let Some(rule) = rules::choose(rules, &variables, project)? else {
                continue;
            };
            variables::add(&mut variables, &rule["variables"]);
        }
        let mut chosen = Vec::new();
        for spec in &specs {
            let inherited = variables::inherited(&spec.keys, &variables, &predefined);
            chosen.extend(admit(spec.clone(), inherited, workflow.is_some(), project)?);
        }
        if !chosen.is_empty() {
            run.triggers.push(trigger);
            run.jobs.extend(schedule::play(&chosen, scenario)?);
        }
    }
    Ok(run)
}

/// Applies a job's rules. Returns `None` if the job is not part of this pipeline.
fn admit(
    mut spec: Spec,
    mut variables: Texts,
    workflow_rules: bool,
    project: Project,
) -> Result<Option<Spec>> {
    let job = &mut spec.keys;
    variables::add(&mut variables, &job["variables"]);
    spec.variables = variables.clone();
    // `when: manual` makes a job optional, unless it is set inside a rule.
    if job["allow_failure"].is_null() {
        job["allow_failure"] = Value::Bool(job["when"] == "manual");
    }
    let rules = job["rules"].take();
    if rules.is_null() {
        let wanted = match job.get("only") {
            Some(only) if !only.is_null() => {
                !rules::conditions(only, &variables, project)?.contains(&false)
            }
            _ => workflow_rules || !variables.contains_key("CI_MERGE_REQUEST_IID"),
        };
        let excluded = rules::conditions(&job["except"], &variables, project)?.contains(&true);
        return Ok((wanted && !excluded).then_some(spec));
    }
    let Some(rule) = rules::choose(&rules, &variables, project)? else {
        return Ok(None);
    };
    for key in ["when", "allow_failure", "needs"] {
        if let Some(value) = rule.get(key) {
            job[key] = value.clone();
        }
    }
    variables::add(&mut spec.variables, &rule["variables"]);
    Ok(Some(spec))
}
