use crate::Project::{self, Go, Python, Rust};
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
        (Go, "go run gotest.tools/gotestsum@latest -f dots", true),
        (Go, "go tool gotestsum -- -race ./...", true),
        (Go, "go tool gotestsum -- -race", false),
        (Go, "gotestsum", false),
        (Rust, "cargo install cargo-nextest; cargo nextest run", true),
        (Rust, "rustup run stable cargo test", true),
        (Rust, "cargo test --doc", false),
    ] {
        let run = hub(project, "run: echo", script);
        let has_tests = !run.calls(project.test()).is_empty();
        assert_eq!(run.green() && has_tests, is_tested, "{script}: {run}");
    }
}

#[test]
fn pytest_runs_through_launchers_with_any_options() {
    for command in [
        "python -X dev -Werror -m pytest",
        "coverage run --source=shop --rcfile a -m pytest -x",
        "python -m coverage run -m pytest",
        "pip install uv; uv run --no-sync -p 3.13 pytest",
    ] {
        let script = format!("pip install -r requirements.txt; {command}");
        let run = hub(Python, "run: echo", &script);
        assert_eq!(run.calls("pytest").len(), 1, "{command}: {run}");
    }
}

#[test]
fn packages_are_only_found_in_the_active_environment() {
    let install = "python -m venv v; . v/bin/activate; pip install -r requirements.txt";
    let uv = "pip install uv; uv";
    for (first_step, second_step, cause) in [
        (install, "pytest", "`v`, which is not active"),
        (
            install,
            ". v/bin/activate; deactivate; pytest",
            "not active",
        ),
        (install, "v/bin/pytest", ""),
        (install, "v/bin/python pytest", "python -m pytest"),
        (install, "PATH=$PWD/v/bin:$PATH pytest", ""),
        (install, "w/bin/pytest", "does not exist"),
        (
            &format!("{install}; echo $PWD/v/bin >> $GITHUB_PATH"),
            "pytest",
            "",
        ),
        (
            &format!("{install}; echo PATH=$PATH >> $GITHUB_ENV"),
            "pytest",
            "",
        ),
        ("pip install virtualenv; virtualenv v", "v/bin/pip list", ""),
        ("echo", "uv run pytest", "uv: command not found"),
        (&format!("{uv} sync --locked"), "uv run pytest", ""),
        (
            &format!("{uv} sync"),
            "pytest",
            "`.venv`, which is not active",
        ),
        (
            &format!("{uv} venv; uv pip sync requirements.txt"),
            "uv run pytest",
            "",
        ),
        (
            &format!("{uv} pip install -r requirements.txt"),
            "pytest",
            "`--system`",
        ),
        (uv, "uvx pytest", "ModuleNotFoundError"),
        (uv, "uvx --with-requirements requirements.txt pytest", ""),
    ] {
        let run = hub(Python, &format!("run: '{first_step}'"), second_step);

        let reason = &run.jobs[0].reason;
        assert!(reason.contains(cause), "{first_step}, {second_step}: {run}");
        assert_eq!(run.green(), cause.is_empty(), "{second_step}: {run}");
    }
}

#[test]
fn an_artifact_passes_a_virtual_environment_on() {
    let install = "python -m venv v; v/bin/pip install -r requirements.txt";
    let source = format!(
        "image: python\n\
         a: {{stage: build, script: {install}, artifacts: {{paths: [v]}}}}\n\
         b: {{script: [source v/bin/activate, pytest]}}"
    );

    let run = gitlab::run_in(Python, &source, Scenario::new(Event::Push("main"))).unwrap();

    assert!(run.green(), "{run}");
}

#[test]
fn a_setup_action_caches_for_its_own_tool() {
    let with_uv = "pip install uv; uv pip install --system -r requirements.txt";
    let pip_cache = "uses: actions/setup-python@v6, with: {cache: pip}";
    let setup_uv = "uses: astral-sh/setup-uv@v7";
    for (project, setup, script, is_cached) in [
        (Python, setup_uv, with_uv, true),
        (Python, setup_uv, PYTEST, false),
        (
            Python,
            &format!("{setup_uv}, with: {{enable-cache: false}}"),
            with_uv,
            false,
        ),
        (Python, pip_cache, with_uv, false),
        (Go, "uses: actions/setup-go@v6", Go.test(), true),
        (
            Go,
            "uses: actions/setup-go@v6, with: {cache-dependency-path: go.sum}",
            Go.test(),
            true,
        ),
        (Go, "uses: actions/setup-go@v3", Go.test(), false),
    ] {
        let run = hub(project, setup, script);
        let key = project.cache_key(&run.jobs[0]);
        assert_eq!(key.is_ok(), is_cached, "{setup}: {run}");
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
