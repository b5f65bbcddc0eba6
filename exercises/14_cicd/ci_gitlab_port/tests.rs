//! Runs `gitlab-ci.yml` in a simulator for various events.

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
                    "{}, commit {commit}: expected a passing {what} for this commit, \
                     got:{run}\nThe checks are `{}` and `{}`.",
                    describe(event),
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
            "{}: expected no job to run, got:{run}",
            describe(event)
        );
    }
}

#[test]
fn cache_key_depends_on_the_lock_file() {
    cached(MAIN);
    cached(REQUEST);
}

#[test]
fn some_job_saves_the_cache() {
    // The simulator lists the caches that are restored. Swapping the policies makes it list the
    // ones that are saved.
    let swapped: Vec<_> = learner_files::read("gitlab-ci.yml")
        .lines()
        .map(|line| match line.split('#').next().unwrap_or(line).trim() {
            "policy: pull" => line.replace("pull", "push"),
            "policy: push" => line.replace("push", "pull"),
            _ => line.to_string(),
        })
        .collect();
    let run = cisim::gitlab::run_in(PROJECT, &swapped.join("\n"), Scenario::new(MAIN))
        .unwrap_or_else(|error| panic!("{error}"));
    assert!(
        run.jobs.iter().any(|job| !job.caches.is_empty()),
        "a push to main: expected a job that saves the cache, got none"
    );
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
            Err(cache) => panic!("{}: expected {cache}, got none", describe(event)),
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
                "{}, the {what} fails: expected a failed run that calls no scripts, got:{run}",
                describe(event)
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
            "{}: expected a passing run with no scripts or environments, got:{run}",
            describe(event)
        );
    }
}

#[test]
fn only_jobs_that_deploy_have_an_environment() {
    for job in on(MAIN).jobs {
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
fn a_merge_request_has_one_pipeline() {
    let got = on(REQUEST).triggers;
    assert!(
        got == ["merge_request_event"],
        "a push to a merge request: expected one pipeline, for merge_request_event, got {got:?}"
    );
}

#[test]
fn a_release_is_announced_once() {
    let run = on(MAIN);
    assert!(
        matches!(run.calls("ci/announce.sh")[..], [(_, call)] if call.ok),
        "a push to main: expected one announcement, got:{run}"
    );
    let run = play(Scenario {
        failing: |call| call.is("ci/announce.sh"),
        ..Scenario::new(MAIN)
    });
    assert!(
        !run.green(),
        "the announcement fails: expected the pipeline to fail, got:{run}"
    );
}

/// Describes an event in GitLab's terms.
fn describe(event: Event) -> String {
    event.to_string().replace("pull request", "merge request")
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
        "two runs call `{command}`: expected the same `resource_group` so that one of them \
         waits, got:\n  first run: {}\n  second run: {}",
        describe_groups(&a),
        describe_groups(&b)
    );
}

fn describe_groups(groups: &[Group]) -> String {
    groups
        .first()
        .map_or("no group".into(), |group| format!("`{}`", group.name))
}

fn play(scenario: Scenario) -> Run {
    cisim::gitlab::run_in(PROJECT, learner_files::read("gitlab-ci.yml"), scenario)
        .unwrap_or_else(|error| panic!("{error}"))
}

fn on(event: Event) -> Run {
    play(Scenario::new(event))
}
