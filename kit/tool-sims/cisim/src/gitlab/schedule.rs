//! Decides which jobs in a pipeline run, based on stages, `needs` and `when`.

use super::config::Spec;
use super::job::{self, Artifacts};
use super::variables;
use crate::error::{Result, invalid, unsupported};
use crate::graph::{self, Graph};
use crate::shell::Runner;
use crate::{Job, Simulation, Status, Texts};
use serde_json::{Value, json};
use sim_common::yaml::{list, short, text, texts};

pub(super) fn play(specs: &[Spec], scenario: &Simulation) -> Result<Vec<Job>> {
    let graph = specs
        .iter()
        .map(|spec| Ok((spec.name.clone(), waits_for(spec, specs)?)))
        .collect::<Result<Graph>>()?;
    let mut done: Vec<(Job, Artifacts)> = Vec::new();
    for spec in graph::order(&graph)?
        .into_iter()
        .filter_map(|name| specs.iter().find(|spec| spec.name == *name))
    {
        let keys = &spec.keys;
        let before: Vec<_> = done
            .iter()
            .filter(|(job, _)| graph[&spec.name].contains(&job.name))
            .collect();
        let blank = Job {
            name: spec.name.clone(),
            optional: keys["allow_failure"] == true,
            ..Job::default()
        };
        if let Some(status) = held(keys, &before, scenario) {
            done.push((Job { status, ..blank }, Artifacts::default()));
            continue;
        }
        if !keys["trigger"].is_null() {
            return unsupported(
                format!("the downstream pipeline that `{}` triggers", spec.name),
                "Move its jobs into this file.",
            );
        }
        let (mut variables, mut files) = (spec.variables.clone(), Texts::new());
        variables.insert(
            "CI_JOB_STAGE".into(),
            keys["stage"].as_str().unwrap_or("test").into(),
        );
        for (_, artifacts) in before.iter().filter(|(job, _)| downloads(keys, &job.name)) {
            variables.extend(artifacts.dotenv.clone());
            files.extend(artifacts.files.clone());
        }
        for combination in combinations(&keys["parallel"])? {
            let mut own = variables.clone();
            variables::add(&mut own, &combination);
            let mut runner = Runner::new(scenario, blank.clone(), done.len());
            runner.files = files.clone();
            done.push(job::play(keys, runner, own)?);
        }
    }
    Ok(done.into_iter().map(|(job, _)| job).collect())
}

fn waits_for(spec: &Spec, all: &[Spec]) -> Result<Vec<String>> {
    if spec.keys["needs"].is_null() {
        return Ok(all
            .iter()
            .filter(|other| other.stage < spec.stage)
            .map(|other| other.name.clone())
            .collect());
    }
    let mut names = Vec::new();
    for need in list(&spec.keys["needs"]) {
        if need.get("project").or(need.get("pipeline")).is_some() {
            return unsupported("`needs` across pipelines", "Only list jobs from this file.");
        }
        let name = text(short(need, "job"));
        if name.contains(": [") || need.get("parallel").is_some() {
            return unsupported(
                "`needs` for part of a matrix",
                "List the job by its name, which waits for the whole matrix.",
            );
        }
        match all.iter().find(|other| other.name == name) {
            Some(other) if other.stage > spec.stage => {
                return invalid(format!(
                    "`{}` needs `{name}`, which is in a later stage",
                    spec.name
                ));
            }
            None if need["optional"] == true => {}
            _ => names.push(name),
        }
    }
    Ok(names)
}

/// Returns the job's status if it does not run, or `None` if it does.
fn held(keys: &Value, before: &[&(Job, Artifacts)], scenario: &Simulation) -> Option<Status> {
    let any = |status| {
        before
            .iter()
            .any(|(job, _)| job.status == status && !job.optional)
    };
    if any(Status::Waiting) {
        return Some(Status::Waiting);
    }
    let missing = !keys["needs"].is_null()
        && before
            .iter()
            .any(|(job, _)| matches!(job.status, Status::Skipped | Status::Waiting));
    let runs = match keys["when"].as_str().unwrap_or("on_success") {
        "on_failure" => any(Status::Failure) && !missing,
        "always" => true,
        _ => !any(Status::Failure) && !missing,
    };
    if !runs {
        return Some(Status::Skipped);
    }
    (keys["when"] == "manual" && !scenario.approved).then_some(Status::Waiting)
}

fn downloads(keys: &Value, from: &String) -> bool {
    keys.get("dependencies")
        .is_none_or(|names| texts(names).contains(from))
        && !list(&keys["needs"])
            .iter()
            .any(|need| need["job"] == *from && need["artifacts"] == false)
}

fn combinations(parallel: &Value) -> Result<Vec<Value>> {
    if parallel.is_null() {
        return Ok(vec![Value::Null]);
    }
    if let Some(total) = parallel.as_u64() {
        let node = |index| json!({"CI_NODE_INDEX": index, "CI_NODE_TOTAL": total});
        return Ok((1..=total).map(node).collect());
    }
    let each: Result<Vec<_>> = list(&parallel["matrix"])
        .into_iter()
        .map(graph::combinations)
        .collect();
    Ok(each?.concat())
}
