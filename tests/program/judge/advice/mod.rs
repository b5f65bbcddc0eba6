//! Runs the example of every rule in `course/advice`, and checks that it gets that rule's remedy.

use std::collections::BTreeMap;
use std::fs;

use backlings_course::Course;
use backlings_course::advice::RuleSet;
use serde::Deserialize;

use crate::support::installers::with_servers;
use crate::support::{TestProject, one_line, stdout, write};

const PLACEHOLDER: &str = "EXAMPLE";

/// The examples in one workspace share its builds.
#[derive(Clone, Copy, PartialEq, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Workspace {
    Python,
    FastApi,
    Go,
    Rust,
    Axum,
}

#[derive(Deserialize)]
struct Template {
    workspace: Workspace,
    run: String,
    file: String,
    code: String,
}

impl Template {
    /// Saves the example as the learner's code, and returns what `backlings run` prints.
    fn run(&self, project: &TestProject, example: &str) -> String {
        let (before, after) = self.code.split_once(PLACEHOLDER).unwrap();
        let indentation = before.rsplit('\n').next().unwrap();
        let example = example.replace('\n', &format!("\n{indentation}"));
        write(
            &project.workspace().join(&self.file),
            &format!("{before}{example}{after}"),
        );

        // Another example's failure would otherwise be shown first.
        let caches = project.workspace().join(".backlings/cache/projects");
        for cache in fs::read_dir(caches).into_iter().flatten() {
            let _ = fs::remove_file(cache.unwrap().path().join("last-failures.json"));
        }

        let mut args = vec!["run"];
        args.extend(self.run.split(' '));
        let mut command = if self.workspace == Workspace::FastApi {
            with_servers(project, &args)
        } else {
            project.command(&args)
        };
        stdout(&command.output().unwrap())
    }
}

fn check_examples(project: &TestProject, workspace: Workspace) {
    let templates: BTreeMap<String, Template> =
        toml::from_str(include_str!("templates.toml")).unwrap();
    let course = Course::in_repository();
    let rules = RuleSet::ALL.map(|set| course.read_advice(set).unwrap());

    let mut misses = String::new();
    for rule in rules.iter().flatten() {
        for (name, example) in &rule.example {
            let template = &templates[name];
            if template.workspace != workspace {
                continue;
            }

            let output = template.run(project, example);
            if !one_line(&output).contains(&rule.remedy) {
                misses += &format!("{example}\nshould get: {}\n{output}\n", rule.remedy);
            }
        }
    }
    assert!(misses.is_empty(), "{misses}");
}

fn learner(language: &str) -> TestProject {
    TestProject::official(&["--roadmap=junior", "--minimal", "--language", language])
}

#[test]
fn advice_examples_in_rust_get_their_remedies() {
    check_examples(&learner("rust"), Workspace::Rust);
}

#[test]
#[ignore = "needs outside tools"]
fn deep_advice_examples_in_python_sql_and_jq_get_their_remedies() {
    check_examples(&learner("python"), Workspace::Python);
}

#[test]
#[ignore = "needs outside tools"]
fn deep_advice_examples_in_go_get_their_remedies() {
    check_examples(&learner("go"), Workspace::Go);
}

#[test]
#[ignore = "needs outside tools"]
fn deep_advice_examples_with_axum_get_their_remedies() {
    let project = learner("rust");
    let manifest = project.workspace().join("projects/conduit/Cargo.toml");
    let with_sqlite = fs::read_to_string(&manifest)
        .unwrap()
        .replace(", optional = true", "");
    write(&manifest, &with_sqlite);

    check_examples(&project, Workspace::Axum);
}

#[test]
#[ignore = "needs outside tools"]
fn deep_advice_examples_with_fastapi_get_their_remedies() {
    const REQUIREMENTS: &str = "\
alembic==1.20.1
fastapi==0.168.5
psycopg[binary]==3.3.11
pydantic-settings==2.16.4
pyjwt==2.15.1
sqlalchemy==2.1.10
uvicorn==0.58.0
";
    const CONFIG: &str = "\
language = 'python'
build = ['python3', 'build.py']
start = ['.venv/bin/python', 'main.py']
";
    const MAIN: &str = "\
import os, uvicorn, example
uvicorn.run('service:app', port=int(os.environ['PORT']))
";

    let project = learner("python");
    let dir = project.workspace().join("projects/conduit");
    write(&dir.join("requirements.txt"), REQUIREMENTS);
    write(&dir.join("requirements-dev.txt"), "");
    write(&dir.join("backlings.toml"), CONFIG);
    write(&dir.join("main.py"), MAIN);
    write(&dir.join("service.py"), include_str!("fastapi_service.py"));

    check_examples(&project, Workspace::FastApi);
}
