//! Runs the right answers that the repository's deep tests also give to the real validators.

use std::fs;
use std::path::{Path, PathBuf};

use sim_common::limitation;

use super::MAIN;
use crate::{Event, Project, Run, Scenario, github, gitlab};

/// Returns the directory and the project of each answer to an exercise.
fn answers(exercise: &str) -> Vec<(PathBuf, Project)> {
    let examples =
        Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../tests/program/real_tools/answers");

    let mut answers = Vec::new();
    for entry in fs::read_dir(examples.join(exercise)).unwrap() {
        let dir = entry.unwrap().path();
        let project = match dir.extension().and_then(|it| it.to_str()) {
            Some("python") => Project::Python,
            Some("go") => Project::Go,
            _ => Project::Rust,
        };
        answers.push((dir, project));
    }
    answers
}

fn run(dir: &Path, file: &str, project: Project, event: Event) -> Run {
    let source = fs::read_to_string(dir.join(file)).unwrap();
    let scenario = Scenario::new(event);
    let result = match file {
        "gitlab-ci.yml" => gitlab::run_in(project, &source, scenario),
        _ => github::run_in(project, file, &source, scenario),
    };

    let run = result.unwrap_or_else(|error| panic!("{}: {error}", dir.display()));
    assert!(run.green(), "{}: {run}", dir.display());
    assert_eq!(limitation::pending(), None, "{}", dir.display());
    run
}

#[test]
fn each_first_workflow_runs_the_tests() {
    for (dir, project) in answers("first_workflow") {
        let run = run(&dir, "check.yml", project, MAIN);
        assert!(!run.calls(project.test()).is_empty(), "{}", dir.display());
    }
}

#[test]
fn each_pipeline_checks_caches_and_deploys() {
    for (exercise, file) in [
        ("ci_github_workflow", "ci.yml"),
        ("ci_gitlab_port", "gitlab-ci.yml"),
    ] {
        for (dir, project) in answers(exercise) {
            let run = run(&dir, file, project, MAIN);
            let tests = run.calls(project.test());
            let cached = tests
                .iter()
                .filter(|(job, _)| project.cache_key(job).is_ok());

            assert_eq!(run.calls(project.lint()).len(), 1, "{}", dir.display());
            assert_eq!(cached.count(), 2, "{}", dir.display());
            assert_eq!(run.deployed().len(), 2, "{}", dir.display());
        }
    }
}

#[test]
fn each_rollback_deploys_its_input() {
    for (dir, project) in answers("ci_github_workflow") {
        let event = Event::Manual("digest", "sha256:0a");
        let run = run(&dir, "rollback.yml", project, event);
        assert_eq!(run.deployed(), [("production", "sha256:0a")]);
    }
}
