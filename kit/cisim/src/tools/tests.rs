use crate::Project::{self, Go, Python};
use crate::{Event, Run, Scenario, github, gitlab};

const PYTEST: &str = "pip install -r requirements.txt && pytest";

fn hub(project: Project, setup: &str, script: &str) -> Run {
    let steps = format!("[uses: actions/checkout@v7, {{{setup}}}, run: '{script}']");
    let source = format!("on: push\njobs: {{a: {{runs-on: ubuntu-latest, steps: {steps}}}}}");
    let scenario = Scenario::new(Event::Push("main"));
    github::run_in(project, "a.yml", &source, scenario).unwrap()
}

#[test]
fn the_tests_are_recognized_however_they_are_started() {
    for (project, script, is_tested) in [
        (
            Python,
            "python3 -m pip install -qr requirements.txt; python -m pytest -v",
            true,
        ),
        (
            Python,
            "python -m venv v; v/bin/pip install -r requirements.txt; v/bin/pytest",
            true,
        ),
        (Python, "pip install pytest; pytest", false),
        (Python, &format!("{PYTEST} --collect-only"), false),
        (Go, "go mod download; go test -race -count=1 ./...", true),
        (Go, "go test $(go list ./... | grep -v /vendor/)", true),
        (Go, "go test .", false),
    ] {
        let run = hub(project, "run: echo", script);
        let has_tests = !run.calls(project.test()).is_empty();
        assert_eq!(run.green() && has_tests, is_tested, "{script}: {run}");
    }
}

#[test]
fn a_cache_must_hold_the_downloads() {
    let in_venv = format!("python -m venv .venv; source .venv/bin/activate; {PYTEST}");
    for (project, path, script, is_cached) in [
        (Python, "~/.cache/pip", PYTEST, true),
        (Python, ".venv", &in_venv, true),
        (Python, ".venv", PYTEST, false),
        (Go, "~/go/pkg/mod", Go.test(), true),
        (Go, "~/.cache/go-build", Go.test(), false),
    ] {
        let setup = format!("uses: actions/cache@v5, with: {{key: k, path: {path}}}");
        let run = hub(project, &setup, script);
        assert_eq!(
            project.cache_key(&run.jobs[0]).is_ok(),
            is_cached,
            "{path}: {run}"
        );
    }
}

#[test]
fn gitlab_only_caches_the_project_directory() {
    for (gopath, path, is_cached) in [
        ("/go", "/go/pkg/mod", false),
        ("$CI_PROJECT_DIR/.go", ".go/pkg/mod/", true),
    ] {
        let job = format!("variables: {{GOPATH: {gopath}}}, cache: {{paths: [{path}]}}");
        let source = format!("a: {{image: golang, script: go test, {job}}}");
        let run = gitlab::run_in(Go, &source, Scenario::new(Event::Push("main"))).unwrap();
        assert_eq!(Go.cache_key(&run.jobs[0]).is_ok(), is_cached, "{path}");
    }
}
