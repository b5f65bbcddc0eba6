mod examples;
mod mistakes;
mod skipping;

use crate::Status::{Failure, Skipped, Success, Waiting};
use crate::{Error, Event, Run, Scenario, Status, github, gitlab};

const MAIN: Event = Event::Push("main");
const REQUEST: Event = Event::PullRequest {
    number: 7,
    base: "main",
    fork: false,
};

fn hub(on: &str, jobs: &str, event: Event) -> Result<Run, Error> {
    let jobs = jobs
        .replace("OK", "STEPS: [run: echo]")
        .replace("STEPS", "runs-on: ubuntu-latest, steps");
    github::run(
        "a.yml",
        &format!("\u{feff}on: {on}\r\njobs: {{{jobs}}}\r\n"),
        &Scenario::new(event),
    )
}

fn lab(source: &str, event: Event) -> Result<Run, Error> {
    gitlab::run(
        source,
        &Scenario {
            approved: false,
            ..Scenario::new(event)
        },
    )
}

fn statuses(run: Result<Run, Error>) -> Vec<Status> {
    run.unwrap().jobs.iter().map(|job| job.status).collect()
}

#[test]
fn filters_select_events() {
    for (on, event, runs) in [
        ("push", Event::Tag("v1"), 1),
        ("[push]", REQUEST, 0),
        ("{push: {tags: ['*']}}", MAIN, 0),
        ("{push: {branches: ['*']}}", Event::Push("a/b"), 0),
        ("{push: {branches: ['**', '!main']}}", MAIN, 0),
        ("{push: {branches-ignore: [x]}}", MAIN, 1),
        ("{pull_request: {branches: [main]}}", REQUEST, 1),
        ("{push: {tags: ['v[0-9]+.*']}}", Event::Tag("v12.0"), 1),
        ("{push: {tags: ['v[0-9]+.*']}}", Event::Tag("v12-0"), 0),
        ("{push: {paths-ignore: ['**.md']}, issues: }", MAIN, 1),
        ("{push: {paths: ['docs/**']}}", MAIN, 0),
        ("{push: {paths: ['docs/**']}}", Event::Tag("v1"), 1),
    ] {
        assert_eq!(statuses(hub(on, "a: {OK}", event)).len(), runs, "{on}");
    }
}

#[test]
fn expressions_compare_loosely() {
    for (condition, status) in [
        ("github.ref_name == 'MAIN'", Success),
        ("'1' == 1 && null == 0 && 2 >= 1", Success),
        ("'true' == true", Skipped),
        ("true || false && false", Success),
        ("!(1 < 2)", Skipped),
        ("fromJSON('[[1], [2]]')[1][0] == 2", Success),
        (
            "join(github.event.commits.*.author.login) == 'ada'",
            Success,
        ),
        (
            "contains(github.event.pull_request.labels.*.name, 'a')",
            Skipped,
        ),
        ("github['ref_name'] == case(false, 'a', 'main')", Success),
        ("vars.A && fromJSON(vars.A)", Skipped),
        ("${{ false }} && false", Success),
        ("github.event.pull_request.number", Skipped),
        ("${{ format('a{0}', 1) == 'a1' }}", Success),
    ] {
        assert_eq!(
            statuses(hub(
                "push",
                &format!("a: {{if: \"{condition}\", OK}}"),
                MAIN
            )),
            [status],
            "{condition}"
        );
    }
}

#[test]
fn a_failure_propagates_to_all_dependent_jobs() {
    let jobs = "a: {STEPS: [run: exit 1]}, b: {needs: a, OK}, c: {needs: b, if: failure(), OK}, d: {needs: c, OK}";
    assert_eq!(
        statuses(hub("push", jobs, MAIN)),
        [Failure, Skipped, Success, Skipped]
    );
}

#[test]
fn an_artifact_is_only_available_to_dependent_jobs() {
    let get = "STEPS: [{uses: actions/download-artifact@v4, with: {name: artifact}}, run: cat f]";
    let put = "STEPS: [run: echo > out/f, {uses: actions/upload-artifact@v4, with: {path: out}}]";
    assert_eq!(
        statuses(hub(
            "push",
            &format!("a: {{{put}}}, b: {{needs: a, {get}}}, c: {{{get}}}"),
            MAIN
        )),
        [Success, Success, Failure]
    );
}

#[test]
fn unsupported_features_are_not_reported_as_invalid() {
    for jobs in [
        "a: {STEPS: [uses: ./local]}",
        "a: {runs-on: windows-latest, steps: [run: A=b cargo test]}",
        "a: {uses: ./b.yml}",
        "a: {if: github.event.repository.size, OK}",
    ] {
        assert!(
            matches!(hub("push", jobs, MAIN), Err(Error::Unknown(_))),
            "{jobs}"
        );
    }
    assert!(matches!(
        lab("include: b.yml", MAIN),
        Err(Error::Unknown(_))
    ));
}

#[test]
fn broken_files_are_invalid() {
    for jobs in [
        "",
        "[",
        "a: 1",
        "a: {needs: a, OK}",
        "a: {needs: b, OK}",
        "a: {if: secrets.A, OK}",
        "a: {STEPS: [{if: secrets.A, run: ls}]}",
        "a: {STEPS: [uses: actions/download-artifact@v3]}",
        "a: {runs-on: ubunto-latest, steps: [run: ls]}",
        "a: {strategy: {matrix: {include: [a]}}, OK}",
        "a: {runs-on: macos-newest, steps: [run: ls]}",
    ] {
        assert!(
            matches!(hub("push", jobs, MAIN), Err(Error::Invalid(_))),
            "{jobs}"
        );
    }
    for source in [
        "",
        "a: 1",
        "a: {extends: a}",
        "a: {script: ls, stage: x}",
        "a: {script: ls, retry: {max: 3}}",
        "a: {script: ls, artifacts: {when: failure}}",
        "a: {script: ls, rules: [if: $A == b]}",
    ] {
        assert!(
            matches!(lab(source, MAIN), Err(Error::Invalid(_))),
            "{source}"
        );
    }
}

#[test]
fn a_merge_request_can_start_two_pipelines() {
    assert_eq!(lab("a: {script: ls}", REQUEST).unwrap().triggers, ["push"]);
    assert_eq!(
        lab("a: {script: ls, rules: [when: always]}", REQUEST)
            .unwrap()
            .triggers
            .len(),
        2
    );
}

#[test]
fn a_manual_job_blocks_only_when_a_rule_makes_it_manual() {
    for (how, later) in [
        ("when: manual", Success),
        ("rules: [when: manual]", Waiting),
    ] {
        assert_eq!(
            statuses(lab(
                &format!("a: {{script: ls, {how}}}\nb: {{script: ls, stage: deploy}}"),
                MAIN
            )),
            [Waiting, later]
        );
    }
}

#[test]
fn templates_merge_maps_and_replace_lists() {
    let source = ".t: &t {script: [exit 1], variables: {A: a}}\n\
        a: {extends: .t, variables: {B: b}, script: [test $A$B = ab]}\n\
        b: {<<: *t}\n\
        c: {script: [ls, !reference [.t, script]]}";
    assert_eq!(statuses(lab(source, MAIN)), [Success, Failure, Failure]);
}

/// Runs steps after a checkout, and returns why the job failed or an empty string.
fn failure_reason(steps: &str) -> String {
    let jobs = format!("a: {{STEPS: [uses: actions/checkout@v4, {steps}]}}");
    let run = hub("push", &jobs, MAIN).unwrap();
    assert_eq!(run.green(), run.jobs[0].reason.is_empty(), "{steps}");
    run.jobs[0].reason.clone()
}

/// The expected results come from cargo 1.95.
#[test]
fn cargo_rejects_misplaced_arguments() {
    for (args, error) in [
        ("test -rvj2 --features=a -p shop name -- --nocapture", ""),
        ("--locked t --no-fail-fast --bin", ""),
        ("clippy --all-targets --no-deps -- -D warnings", ""),
        ("fmt --all -- --check", ""),
        ("clippy 2> errors.log", ""),
        ("audit --anything", ""),
        ("biuld", "did you mean `build`"),
        ("nextest run", "install `cargo-nextest` first"),
        ("test --ignored", "unexpected argument '--ignored'"),
        ("test a b", "unexpected argument 'b'"),
        ("test -- --locked", "Unrecognized option: 'locked'"),
        ("build --no-fail-fast", "unexpected argument"),
        ("clippy -Dwarnings", "unexpected argument '-D'"),
        ("fmt --locked", "unexpected argument '--locked'"),
    ] {
        let got = failure_reason(&format!("run: cargo {args}"));
        assert!(
            got.contains(error) && got.is_empty() == error.is_empty(),
            "{args}: {got}"
        );
    }
}

#[test]
fn a_toolchain_action_pinned_to_a_commit_needs_its_input() {
    let pinned = format!("uses: dtolnay/rust-toolchain@{}", "a1".repeat(20));
    assert!(failure_reason(&pinned).contains("'toolchain' is a required input"));
    let with_input = format!("{{{pinned}, with: {{toolchain: stable}}}}");
    assert_eq!(failure_reason(&with_input), "");
    assert_eq!(failure_reason("uses: dtolnay/rust-toolchain@stable"), "");
}

#[test]
fn a_minimal_toolchain_has_only_the_requested_components() {
    for (image, script, status) in [
        ("rust:1", "cargo clippy", Failure),
        ("rust", "rustup component add clippy; cargo fmt", Failure),
        ("rust", "rustup component add rustfmt; cargo fmt", Success),
        ("cimg/rust:1.90", "cargo clippy", Success),
    ] {
        let source = format!("a: {{image: '{image}', script: '{script}'}}");
        assert_eq!(statuses(lab(&source, MAIN)), [status], "{source}");
    }
    let nightly = "{uses: dtolnay/rust-toolchain@nightly, with: {components: clippy}}";
    assert_eq!(failure_reason(&format!("{nightly}, run: cargo clippy")), "");
    assert!(failure_reason(&format!("{nightly}, run: cargo fmt")).contains("not installed"));
}

#[test]
fn extra_actions_and_tools_are_skipped() {
    let steps = "uses: a/b@v1, run: docker info, run: git status, run: test -f Cargo.lock";
    assert_eq!(failure_reason(steps), "");
}

#[test]
fn a_windows_runner_runs_portable_commands() {
    let step = "{if: runner.os == 'Windows', run: exit 1}";
    let jobs = format!("a: {{runs-on: windows-2025, steps: [run: rustup show, {step}]}}");
    assert_eq!(statuses(hub("push", &jobs, MAIN)), [Failure]);
}

#[test]
fn a_wrong_value_in_a_workflow_is_reported_even_if_its_job_is_skipped() {
    for (keys, message) in [
        (
            "timeout-minutes: 10m, OK",
            "`jobs.a.timeout-minutes` must be a positive number",
        ),
        ("need: b, OK", "did you mean `needs`"),
        (
            "permissions: {content: read}, OK",
            "did you mean `contents`",
        ),
        (
            "strategy: {matrix: {db: a}}, OK",
            "`jobs.a.strategy.matrix.db` must be a list",
        ),
        (
            "services: {db: {ports: [{1: 1}]}}, OK",
            "`jobs.a.services.db.ports[0]` must be a string",
        ),
        (
            "name: '${{ env.A }}', OK",
            "the `env` context is not available",
        ),
        ("STEPS: [{run: ls, if: a = 1}]", "not a valid expression"),
        ("STEPS: [{run: ls, if: succes()}]", "no function `succes`"),
        ("STEPS: [{run: ls, with: {a: b}}]", "unknown key `with`"),
        ("STEPS: [uses: checkout@v4]", "owner/repository@version"),
    ] {
        let got = hub("push", &format!("a: {{if: false, {keys}}}"), MAIN);
        assert!(
            matches!(&got, Err(Error::Invalid(why)) if why.contains(message)),
            "{keys}: {got:?}"
        );
    }
    for on in [
        "[push, pull-request]",
        "{schedule: [cron: daily]}",
        "{push: {branch: a}}",
    ] {
        assert!(
            matches!(hub(on, "a: {OK}", MAIN), Err(Error::Invalid(_))),
            "{on}"
        );
    }
}

#[test]
fn a_wrong_value_in_a_pipeline_is_reported_even_if_its_job_is_skipped() {
    for (keys, message) in [
        ("timeout: 10", "`a.timeout` must be a duration"),
        (
            "artifacts: {expire_in: 1 weak}",
            "`a.artifacts.expire_in` must be a duration",
        ),
        ("cache: {path: [target]}", "did you mean `paths`"),
        ("interruptible: 'true'", "must be true or false"),
        ("variables: [A=b]", "must be a mapping"),
        ("tags: docker", "must be a list"),
        ("before_script: [echo a: b]", "quote it"),
        ("dependencies: [b]", "no such job"),
        ("when: delayed", "needs `start_in`"),
    ] {
        let got = lab(&format!("a: {{script: ls, only: [tags], {keys}}}"), MAIN);
        assert!(
            matches!(&got, Err(Error::Invalid(why)) if why.contains(message)),
            "{keys}: {got:?}"
        );
    }
}

#[test]
fn a_limitation_says_how_to_rewrite_the_file() {
    let message = hub("push", "a: {uses: ./b.yml}", MAIN)
        .unwrap_err()
        .to_string();
    assert!(message.contains("This is a limitation of the simulator"));
    assert!(message.contains("Copy its jobs into this file"));
}

#[test]
fn only_a_cache_that_is_saved_and_restored_counts() {
    let restore = "{uses: actions/cache/restore@v4, with: {path: target, key: k}}";
    let save = restore.replace("restore", "save");
    let toolchain = "uses: actions-rust-lang/setup-rust-toolchain@v1";
    for (steps, caches) in [
        (format!("{restore}, {save}"), 1),
        (restore.into(), 0),
        (save, 0),
        (toolchain.into(), 1),
        (format!("{{{toolchain}, with: {{cache: false}}}}"), 0),
    ] {
        let run = hub("push", &format!("a: {{STEPS: [{steps}]}}"), MAIN).unwrap();
        assert_eq!(run.jobs[0].caches.len(), caches, "{steps}");
    }
}

#[test]
fn steps_use_their_directory_shell_and_multiline_variables() {
    for steps in [
        "{run: test -f build.sh, working-directory: ci}",
        "{run: false; true, shell: 'bash -l {0}'}",
        r#"run: printf 'A<<E\nx\nE\n' >> $GITHUB_ENV, run: test $A = x"#,
    ] {
        assert_eq!(failure_reason(steps), "", "{steps}");
    }
    assert_ne!(failure_reason("{run: ls, working-directory: api}"), "");
}

#[test]
fn gitlab_keywords_select_and_multiply_jobs() {
    for (keys, expected) in [
        ("rules: [changes: ['**/*.{rs,toml}']]", &[Success][..]),
        ("rules: [changes: {paths: [docs/*]}]", &[]),
        ("rules: [exists: [Cargo.toml]]", &[Success]),
        ("rules: [if: $CI_MERGE_REQUEST_LABELS =~ /a/]", &[]),
        ("only: {refs: [main], variables: [$A == 'b']}", &[]),
        ("except: {refs: [tags], variables: [$A == 'a']}", &[]),
        (
            "parallel: 2, when: delayed, start_in: 5 min",
            &[Success, Success],
        ),
        ("inherit: {variables: false}", &[Failure]),
    ] {
        let source = format!("variables: {{A: a}}\na: {{script: test $A$CI = atrue, {keys}}}");
        assert_eq!(statuses(lab(&source, MAIN)), expected, "{keys}");
    }
    for (code, green) in [(3, true), (4, false)] {
        let source = format!("a: {{script: exit {code}, allow_failure: {{exit_codes: 3}}}}");
        assert_eq!(lab(&source, MAIN).unwrap().green(), green);
    }
}

#[test]
fn a_misspelled_project_script_is_a_failure_and_not_a_limitation() {
    for script in ["./ci/biuld.sh", "./build.sh"] {
        assert!(failure_reason(&format!("run: {script}")).contains("No such file"));
    }
}

#[test]
fn a_run_shows_whole_commands_and_short_digests() {
    let test = "cargo test --workspace --all-features --locked --release";
    let digest = "0a".repeat(32);
    let source =
        format!("a: {{image: rust, script: [{test}, 'ci/deploy.sh staging sha256:{digest}']}}");
    let shown = lab(&source, MAIN).unwrap().to_string();
    assert!(shown.contains(test), "{shown}");
    assert!(shown.contains("staging sha256:0a0a0a0a0a0a…`"), "{shown}");
}
