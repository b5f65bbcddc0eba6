//! Checks which skipped things turn a failure into "not supported".

use std::thread;

use sim_common::{limitation, note};

use super::MAIN;
use crate::Project::{self, Go, Python, Rust};
use crate::{Run, Scenario, github, gitlab};

fn run(project: Project, steps: &str) -> Run {
    let steps = format!("[uses: actions/checkout@v7, {steps}]");
    let source = format!("on: push\njobs: {{a: {{runs-on: ubuntu-latest, steps: {steps}}}}}");
    github::run_in(project, "a.yml", &source, Scenario::new(MAIN)).unwrap()
}

/// Runs `body` as if it were a test of its own, and returns what its failure would start with.
fn limitation_after(body: impl FnOnce() + Send) -> Option<String> {
    thread::scope(|scope| {
        let test = scope.spawn(|| {
            body();
            limitation::pending()
        });
        test.join().unwrap()
    })
}

#[test]
fn what_could_decide_a_test_is_a_limitation() {
    let skipped = "{id: s, uses: some/action@v1}";
    for (project, steps, named) in [
        (Rust, "run: make test", "`make test`"),
        (Rust, "run: ./scripts/test.sh", "scripts/test.sh"),
        (Rust, "run: docker run rust cargo test", "docker run"),
        (Rust, "run: cargo xtask ci", "cargo xtask"),
        (Rust, "run: a=$(docker images)", "docker images"),
        (Rust, "run: grep -q shop Cargo.toml", "grep"),
        (Rust, "run: git diff --quiet HEAD~1", "git diff"),
        (Rust, "run: jq . a >> $GITHUB_OUTPUT", "$GITHUB_OUTPUT"),
        (Rust, "run: cargo build; test -f target/shop", "target/shop"),
        (
            Rust,
            "{uses: some/retry@v1, with: {command: cargo test}}",
            "some/retry",
        ),
        (
            Rust,
            &format!("{skipped}, {{if: steps.s.outputs.changed, run: ls}}"),
            "outputs",
        ),
        (Python, "run: pip install tox; python -m tox", "tox"),
        (Python, "run: python -mpytest", "-mpytest"),
        (Python, "run: pip install -e .", "installing `.`"),
        (
            Python,
            "run: cat requirements.txt | xargs pip install",
            "xargs",
        ),
        (Go, "run: go env -w GOMODCACHE=/a", "go env -w"),
        (
            Go,
            "run: go build -o bin/shop; test -x bin/shop",
            "bin/shop",
        ),
        (Rust, "run: cargo build; test -d target", "`target`"),
        (Rust, "run: cargo careful test", "cargo careful"),
        (
            Rust,
            "{uses: actions/download-artifact@v5, with: {name: a, run-id: 1}}",
            "another run",
        ),
        (
            Python,
            "run: pip freeze > a.txt; pip install -r a.txt",
            "`a.txt`",
        ),
        (
            Python,
            "run: pip install uv; uv pip compile a.in -o a.txt; pip install -r a.txt",
            "`a.txt`",
        ),
        (
            Python,
            "run: apt-get install ruff; ruff check",
            "installs ruff",
        ),
    ] {
        let message = limitation_after(|| drop(run(project, steps))).unwrap_or_default();
        assert!(message.contains(named), "{steps}: {message}");
    }
}

#[test]
fn what_cannot_decide_a_test_leaves_failures_alone() {
    let skipped = "{id: s, uses: some/action@v1}";
    for (project, steps) in [
        (Rust, "run: echo cargo test"),
        (Rust, "run: shellcheck ci/deploy.sh"),
        (Rust, "run: docker build ."),
        (Rust, "run: cat Cargo.toml /etc/os-release"),
        (Rust, "run: echo $(cargo --version)"),
        (Rust, "run: git diff --exit-code Cargo.lock"),
        (
            Rust,
            "run: test $(git rev-parse --short=4 $GITHUB_SHA) = 0000",
        ),
        (
            Rust,
            &format!("{skipped}, {{uses: a/b@v1, with: {{c: '${{{{ steps.s.outputs.c }}}}'}}}}"),
        ),
        (Python, "run: pip install radon; radon cc shop"),
        (Python, "run: pip-audit -r requirements.txt"),
        (
            Python,
            "{uses: codecov/codecov-action@v5, with: {files: pytest.xml}}",
        ),
        (
            Python,
            "run: pip --log a.txt install -r requirements.txt; pytest",
        ),
        (Python, "run: cargo install typos-cli"),
        (
            Python,
            "run: echo 3.13 > v, {uses: actions/setup-python@v6, with: {python-version-file: v}}",
        ),
        (Rust, "run: cargo binstall cargo-nextest; cargo nextest run"),
        (Go, "run: go help test; go version -m shop"),
        (Go, "run: go test ./... | grep -v skipped"),
        (Go, "run: go test -coverprofile=c.out ./...; cat c.out"),
        (Go, "run: go tool cover -func=c.out | tail -1"),
        (Go, "run: test -z \"$(gofmt -l .)\""),
    ] {
        let limitation = limitation_after(|| assert!(run(project, steps).green(), "{steps}"));
        assert_eq!(limitation, None, "{steps}");
    }
}

#[test]
fn another_cache_action_is_only_a_limitation_for_the_cache() {
    let steps = "uses: mozilla-actions/sccache-action@v1, run: cargo test";

    let without_cache_check = limitation_after(|| drop(run(Rust, steps)));
    let with_cache_check =
        limitation_after(|| assert!(Rust.cache_key(&run(Rust, steps).jobs[0]).is_err()));

    assert_eq!(without_cache_check, None);
    assert!(with_cache_check.unwrap().contains("sccache-action"));
}

#[test]
fn a_file_that_a_cache_may_hold_is_a_limitation() {
    let source = "a: {cache: {paths: [venv/]}, script: source venv/bin/activate}";

    let limitation = limitation_after(|| drop(gitlab::run(source, &Scenario::new(MAIN))));

    assert!(limitation.unwrap().contains("a cache restores"));
}

#[test]
fn a_name_that_nothing_could_have_created_is_a_mistake() {
    for (project, script, cause) in [
        (Python, "pip install -r requirement.txt", "could not open"),
        (Python, "pip install requirements.txt", "not a package"),
        (Python, "ruff check", "not installed"),
        (Python, "cargo test", "no Cargo.toml"),
        (Rust, "cargo instal a", "did you mean `install`"),
        (Go, "go tset", "unknown command"),
    ] {
        let limitation = limitation_after(|| {
            let run = run(project, &format!("run: {script}"));
            assert!(run.jobs[0].reason.contains(cause), "{run}");
        });
        assert_eq!(limitation, None, "{script}");
    }
}

#[test]
fn a_toolchain_is_only_certainly_missing_from_a_well_known_image() {
    for (image, setup, is_limitation) in [
        ("registry.test/shop/ci:1", "ls", true),
        ("debian:13", "apt-get install -y cargo", true),
        ("debian:13", "apt-get install -y git", false),
        ("python:3.13", "cargo fetch || true", false),
    ] {
        let source = format!("a: {{image: '{image}', script: [{setup}, cargo test]}}");
        let limitation = limitation_after(|| drop(gitlab::run(&source, &Scenario::new(MAIN))));
        assert_eq!(limitation.is_some(), is_limitation, "{source}");
    }
}

#[test]
fn an_ignored_setting_gets_a_note() {
    run(Rust, "{run: cargo test --test api, timeout-minutes: 5}");
    run(Rust, "uses: useblacksmith/cache/save@v5");
    run(Python, "run: python -B -m pip install --pre ruff");
    let source = "a: {script: echo $CI_COMIT_SHA, tags: [docker]}";
    gitlab::run(source, &Scenario::new(MAIN)).unwrap();

    for text in [
        "`--test` and assumes that all the tests run",
        "the key `timeout-minutes`",
        "a fork of `actions/cache/save`",
        "the option `-B` of `python`",
        "the option `--pre` of `pip install`",
        "the key `tags`",
        "the variable `CI_COMIT_SHA`",
    ] {
        assert!(note::was_shown(text), "{text}");
    }
}
