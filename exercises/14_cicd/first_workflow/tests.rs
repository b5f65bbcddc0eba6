//! Runs `check.yml` in a simulator for various events.

mod project;

use cisim::{Event, Run, Scenario, Status};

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

#[test]
fn a_push_to_main_is_tested() {
    tested(MAIN);
}

#[test]
fn each_pull_request_is_tested() {
    for event in [REQUEST, FORK, OTHER_BASE] {
        tested(event);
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
fn failing_test_fails_the_run() {
    for event in [MAIN, REQUEST, FORK, OTHER_BASE] {
        let run = play(Scenario {
            failing: |call| call.is(PROJECT.test()),
            ..Scenario::new(event)
        });
        assert!(
            !run.green(),
            "{event} with a failing test: expected a failed run, got:{run}"
        );
    }
}

#[test]
fn the_token_can_only_read_the_contents() {
    for event in [MAIN, REQUEST, FORK] {
        for job in on(event).jobs {
            assert!(
                job.status == Status::Skipped || job.permissions == ["contents: read"],
                "the permissions of `{}`: expected only `contents: read`, got {:?}",
                job.name,
                job.permissions
            );
        }
    }
}

fn tested(event: Event) {
    for commit in [1, 2] {
        let run = play(Scenario {
            commit,
            ..Scenario::new(event)
        });
        assert!(
            !run.triggers.contains(&"pull_request_target"),
            "expected `pull_request`, got `pull_request_target`, which must not run untrusted code"
        );
        assert!(
            run.green()
                && run
                    .calls(PROJECT.test())
                    .iter()
                    .any(|(job, call)| job.has_commit && call.ok),
            "{event}, commit {commit}: expected a passing `{}` for this commit, got:{run}",
            PROJECT.test()
        );
    }
}

fn play(scenario: Scenario) -> Run {
    cisim::github::run_in(
        PROJECT,
        "check.yml",
        learner_files::read("check.yml"),
        scenario,
    )
    .unwrap_or_else(|error| panic!("{error}"))
}

fn on(event: Event) -> Run {
    play(Scenario::new(event))
}
