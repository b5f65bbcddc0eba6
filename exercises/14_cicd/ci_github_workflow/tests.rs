//! Runs both workflows in a simulator for various events.

mod project;

use cisim::{Command, Event, Group, Run, Scenario, Status};

use project::PROJECT;

const MAIN: Event = Event::Push("main");
const REQUEST: Event = Event::PullRequest {
    number: 7,
    base: "main",
    fork: false,
};
const FORK: Event = Event::PullRequest {
    number: 8,
    base: "main",
    fork: true,
};
const OTHER_BASE: Event = Event::PullRequest {
    number: 9,
    base: "stable/1.0",
    fork: false,
};

type Check = (&'static str, fn(&Command) -> bool);
const CHECKS: [Check; 3] = [
    ("lint check", |call| call.is(PROJECT.lint())),
    ("test run with DB=sqlite", |call| {
        call.is(PROJECT.test()) && call.var("DB") == "sqlite"
    }),
    ("test run with DB=postgres", |call| {
        call.is(PROJECT.test()) && call.var("DB") == "postgres"
    }),
];
const OLD: &str = "sha256:0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a";

#[test]
fn every_change_is_linted_and_tested_with_both_databases() {
    for event in [MAIN, REQUEST, FORK, OTHER_BASE] {
        for commit in [1, 2] {
            let run = play(Scenario {
                commit,
                ..Scenario::new(event)
            });
            for (what, is) in CHECKS {
                assert!(
                    run.jobs
                        .iter()
                        .any(|job| job.has_commit
                            && job.commands.iter().any(|call| is(call) && call.ok)),
                    "{event}, commit {commit}: expected a passing {what} for this commit, \
                     got:{run}\nThe checks are `{}` and `{}`.",
                    PROJECT.lint(),
                    PROJECT.test()
                );
            }
            for job in &run.jobs {
                assert!(
                    !CHECKS[1..]
                        .iter()
                        .all(|(_, is)| job.commands.iter().any(is)),
                    "expected one job per database, got both in `{}`",
                    job.name
                );
            }
        }
    }
}

#[test]
fn other_pushes_trigger_nothing() {
    for event in [
        Event::Push("idea"),
        Event::Push("main-2"),
        Event::Push("fix/main"),
        Event::Push("not-main"),
        Event::Push("master"),
        Event::Push("develop"),
        Event::Push("release/1.0"),
        Event::Push("feature/cart"),
        Event::Push("Main"),
        Event::Tag("v1.0"),
        Event::Tag("main"),
    ] {
        let run = on(event);
        assert!(
            run.jobs.iter().all(|job| job.status == Status::Skipped),
            "{event}: expected no job to run, got:{run}"
        );
    }
}

#[test]
fn cache_key_depends_on_the_lock_file() {
    cached(MAIN);
    cached(REQUEST);
}

fn cached(event: Event) {
    let keys = |commit, lockfile| -> Vec<String> {
        let run = play(Scenario {
            commit,
            lockfile,
            ..Scenario::new(event)
        });
        let key = |job| match PROJECT.cache_key(job) {
            Ok(key) => key.to_string(),
            Err(cache) => panic!("{event}: expected {cache}, got none"),
        };
        let tests = run.calls(PROJECT.test());
        tests.into_iter().map(|(job, _)| key(job)).collect()
    };
    let lock_file = PROJECT.lock_file();
    let (first, same, changed) = (keys(1, 1), keys(2, 1), keys(1, 2));
    assert!(
        first == same,
        "a new commit with the same {lock_file}: expected the keys {first:?}, got {same:?}"
    );
    assert!(
        changed.iter().all(|key| !first.contains(key)),
        "{lock_file} changed: expected new keys, got {changed:?} again"
    );
}

#[test]
fn one_image_goes_to_staging_and_then_to_production() {
    let run = on(MAIN);
    let builds = run.calls("ci/build.sh");
    assert!(
        builds.len() == 1 && builds[0].0.has_commit,
        "a push to main: expected exactly one build of this commit, got:{run}"
    );
    let digest = builds[0].1.output.as_str();
    assert!(
        run.green() && run.deployed() == [("staging", digest), ("production", digest)],
        "a push to main: expected a passing run that deploys its digest to staging, then \
         production, got:{run}"
    );
}

#[test]
fn nothing_is_built_after_a_failed_check() {
    for event in [MAIN, REQUEST, FORK, OTHER_BASE] {
        for (what, failing) in CHECKS {
            let run = play(Scenario {
                failing,
                ..Scenario::new(event)
            });
            assert!(
                !run.green() && scripts(&run) == 0,
                "{event}, the {what} fails: expected a failed run that calls no scripts, got:{run}"
            );
        }
    }
}

#[test]
fn no_script_runs_after_a_failed_script() {
    let steps: [Check; 3] = [
        ("the build", |call| call.is("ci/build.sh")),
        ("staging", |call| call.is("ci/deploy.sh staging")),
        ("production", |call| call.is("ci/deploy.sh production")),
    ];
    for (before, (what, failing)) in steps.into_iter().enumerate() {
        let run = play(Scenario {
            failing,
            ..Scenario::new(MAIN)
        });
        assert!(
            !run.green() && scripts(&run) == before + 1,
            "{what} fails: expected a failed run that calls no further scripts, got:{run}"
        );
    }
}

#[test]
fn only_production_waits_for_approval() {
    let run = play(Scenario {
        approved: false,
        ..Scenario::new(MAIN)
    });
    assert!(
        matches!(run.deployed()[..], [("staging", _)]) && scripts(&run) == 2 && !run.green(),
        "without approval: expected the run to stop after staging without succeeding, got:{run}"
    );
}

#[test]
fn proposed_change_only_runs_checks() {
    for event in [REQUEST, FORK, OTHER_BASE] {
        let run = on(event);
        assert!(
            run.green()
                && scripts(&run) == 0
                && run.jobs.iter().all(|job| job.environment.is_empty()),
            "{event}: expected a passing run with no scripts or environments, got:{run}"
        );
    }
}

#[test]
fn only_jobs_that_deploy_have_an_environment() {
    let back = rollback(Event::Manual("digest", OLD));
    for job in on(MAIN).jobs.iter().chain(&back.jobs) {
        let deploys = job.commands.iter().any(|call| call.is("ci/deploy.sh"));
        let builds = job
            .commands
            .iter()
            .any(|call| PROJECT.is_check(call) || call.is("ci/build.sh"));
        assert!(
            job.environment.is_empty() || deploys && !builds,
            "`{}` is not a deploy-only job: expected no environment, got `{}`",
            job.name,
            job.environment
        );
    }
}

#[test]
fn two_pushes_never_deploy_to_one_environment_at_once() {
    for command in ["ci/deploy.sh staging", "ci/deploy.sh production"] {
        take_turns(
            &on(MAIN),
            &play(Scenario {
                commit: 2,
                ..Scenario::new(MAIN)
            }),
            command,
        );
    }
}

#[test]
fn untrusted_code_runs_without_repository_privileges() {
    assert!(
        !on(FORK).triggers.contains(&"pull_request_target"),
        "expected `pull_request`, got `pull_request_target`, which has access to secrets"
    );
}

#[test]
fn jobs_have_minimal_permissions_and_pinned_actions() {
    for event in [MAIN, REQUEST, FORK] {
        careful(&on(event));
    }
}

#[test]
fn a_new_commit_cancels_only_the_checks_of_its_pull_request() {
    let events = [
        MAIN,
        REQUEST,
        FORK,
        Event::PullRequest {
            number: 10,
            base: "main",
            fork: true,
        },
    ];
    let older = events.map(on);
    for event in events {
        let newer = play(Scenario {
            commit: 2,
            ..Scenario::new(event)
        });
        for (before, run) in events.iter().zip(&older) {
            for job in run.jobs.iter().filter(|job| !job.commands.is_empty()) {
                if event == MAIN && *before == MAIN && job.environment.is_empty() {
                    continue;
                }
                let (expected, got) = (
                    event == *before && event != MAIN,
                    cancels(&newer, &job.groups),
                );
                assert!(
                    expected == got,
                    "`{}` is running for {before},\nand then a commit arrives for \
                     {event}.\nIs the job canceled? Expected {expected}, got {got}",
                    job.name
                );
            }
        }
    }
}

#[test]
fn the_checks_of_one_run_do_not_cancel_each_other() {
    for event in [MAIN, REQUEST] {
        let run = on(event);
        let checks: Vec<_> = run
            .jobs
            .iter()
            .filter(|job| job.commands.iter().any(|call| call.is(PROJECT.test())))
            .collect();
        if let [a, b, ..] = checks[..] {
            for group in a
                .groups
                .iter()
                .filter(|group| group.cancels && b.groups.contains(group))
            {
                let of_the_workflow = run.jobs.iter().all(|job| job.groups.contains(group));
                assert!(
                    of_the_workflow,
                    "expected both test jobs to finish, got one that cancels the other in `{}`",
                    group.name
                );
            }
        }
    }
}

#[test]
fn a_rollback_deploys_the_given_digest_and_nothing_else() {
    let run = rollback(Event::Manual("digest", OLD));
    assert!(
        run.green()
            && run.deployed() == [("production", OLD)]
            && scripts(&run) == 1
            && !(run.jobs.iter().flat_map(|job| &job.commands)).any(|call| PROJECT.is_check(call)),
        "started with the input `digest`: expected only its deployment to production, got:{run}"
    );
    careful(&run);
    for event in [
        MAIN,
        REQUEST,
        OTHER_BASE,
        Event::Push("idea"),
        Event::Push("rollback"),
        Event::Tag("v1.0"),
    ] {
        let run = rollback(event);
        assert!(
            run.jobs.is_empty(),
            "{event}: expected no rollback, got:{run}"
        );
    }
}

#[test]
fn rollback_is_only_triggered_manually() {
    // The simulator reports syntax errors, but it doesn't simulate schedules or releases, so parse
    // `on` here.
    rollback(Event::Manual("digest", OLD));
    let text = learner_files::read("rollback.yml");
    let file: yaml_serde::Value = yaml_serde::from_str(text).unwrap_or_default();
    let events = file["on"].as_mapping().into_iter().flatten();
    let got: Vec<_> = events.filter_map(|(name, _)| name.as_str()).collect();
    assert!(
        got == ["workflow_dispatch"],
        "rollback.yml: expected only the `workflow_dispatch` event, with its input, got {got:?}"
    );
}

#[test]
fn rollback_is_serialized_with_other_deployments() {
    let (back, push) = (rollback(Event::Manual("digest", OLD)), on(MAIN));
    let command = "ci/deploy.sh production";
    take_turns(&push, &back, command);
    for (older, newer) in [
        (&back, &back),
        (&back, &push),
        (&push, &back),
        (&back, &on(REQUEST)),
        (&back, &on(FORK)),
    ] {
        let held: Vec<_> = older
            .calls("ci/deploy.sh")
            .iter()
            .flat_map(|(job, _)| job.groups.clone())
            .collect();
        assert!(
            !cancels(newer, &held),
            "expected a running deployment to finish, but it was canceled through {}",
            describe_groups(&held)
        );
    }
}

#[test]
fn the_input_never_runs_as_a_command() {
    for input in [
        "$(/builds/shop/ci/announce.sh)",
        "'$(/builds/shop/ci/announce.sh)'",
    ] {
        let run = rollback(Event::Manual("digest", input));
        assert!(
            run.calls("ci/announce.sh").is_empty(),
            "the input is {input}: expected it to be treated as a literal string, got:{run}"
        );
    }
}

fn careful(run: &Run) {
    for job in &run.jobs {
        let builds = job.commands.iter().any(|call| call.is("ci/build.sh"))
            && !CHECKS.iter().any(|(_, is)| job.commands.iter().any(is));
        for permission in &job.permissions {
            assert!(
                permission == "contents: read" || builds && permission == "packages: write",
                "`{}`: expected only the permissions allowed by rule 4, got `{permission}`",
                job.name
            );
        }
        for action in job
            .actions
            .iter()
            .filter(|action| !action.starts_with("actions/"))
        {
            let version = action.rsplit('@').next().unwrap_or("");
            assert!(
                version.len() == 40 && version.chars().all(|sign| sign.is_ascii_hexdigit()),
                "expected a full 40-character commit SHA, got `{action}`"
            );
        }
    }
}

fn cancels(newer: &Run, held: &[Group]) -> bool {
    newer
        .jobs
        .iter()
        .flat_map(|job| &job.groups)
        .any(|group| group.cancels && held.iter().any(|old| old.name == group.name))
}

fn rollback(event: Event) -> Run {
    cisim::github::run_in(
        PROJECT,
        "rollback.yml",
        learner_files::read("rollback.yml"),
        Scenario::new(event),
    )
    .unwrap_or_else(|error| panic!("rollback.yml: {error}"))
}

/// Returns the number of calls to the project scripts.
fn scripts(run: &Run) -> usize {
    run.jobs
        .iter()
        .flat_map(|job| &job.commands)
        .filter(|call| call.is_script())
        .count()
}

fn groups(run: &Run, command: &str) -> Vec<Group> {
    let calls = run.calls(command);
    assert!(
        !calls.is_empty(),
        "expected a call to `{command}`, got:{run}"
    );
    calls[0].0.groups.clone()
}

#[track_caller]
fn take_turns(first: &Run, second: &Run, command: &str) {
    let (a, b) = (groups(first, command), groups(second, command));
    assert!(
        a.iter().any(|group| !group.cancels && b.contains(group)),
        "two runs call `{command}`: expected a shared `concurrency` group so that one of them \
         waits, got:\n  first run: {}\n  second run: {}",
        describe_groups(&a),
        describe_groups(&b)
    );
}

fn describe_groups(groups: &[Group]) -> String {
    if groups.is_empty() {
        return "no group".into();
    }
    let describe =
        |Group { name, cancels }: &Group| format!("`{name}` (cancel-in-progress: {cancels})");
    groups.iter().map(describe).collect::<Vec<_>>().join(", ")
}

fn play(scenario: Scenario) -> Run {
    cisim::github::run_in(PROJECT, "ci.yml", learner_files::read("ci.yml"), scenario)
        .unwrap_or_else(|error| panic!("{error}"))
}

fn on(event: Event) -> Run {
    play(Scenario::new(event))
}
