//! Mutation testing: the learner's tests must pass against their service, and fail once it has a bug.

use std::panic::catch_unwind;
use std::sync::{Arc, LazyLock};

use http_tests::Launch;

use crate::{Bug, Injector, Run, run, run_with};

/// The run without a bug, or `None` if the service didn't start or the tests didn't finish.
static BASELINE: LazyLock<Option<Run>> = LazyLock::new(|| catch_unwind(|| run(Launch::new())).ok());

/// A second run without a bug, after the tests have failed with one. If it fails too, the failure may
/// have had nothing to do with the bug.
static CONTROL: LazyLock<Option<Run>> = LazyLock::new(|| catch_unwind(|| run(Launch::new())).ok());

const FLAKY: &str = "your tests are flaky: they passed once, and then failed although the service \
    behaved correctly. Look for tests that depend on each other's data, on their order or on timing.";

/// Checks that the learner's tests send requests to their service, and pass.
#[track_caller]
pub fn expect_baseline_pass() {
    match &*BASELINE {
        Some(baseline) => baseline.expect_pass(),
        None => {
            // Another run reports what went wrong.
            run(Launch::new()).expect_pass();
            panic!("{FLAKY}");
        }
    }
}

/// Checks that the learner's tests fail because of `bug`. If they don't, the message has its `description`.
#[track_caller]
pub fn expect_noticed(bug: Bug, description: &str) {
    assert!(
        BASELINE.as_ref().is_some_and(|run| run.problem().is_none()),
        "this bug wasn't tried, because your tests first have to pass without it"
    );
    let injector = Arc::new(Injector::default());
    let proxy = injector.clone();
    let run = run_with(Launch::new(), move |request| proxy.handle(bug, request));
    let reason = match (run.passed(), injector.was_triggered()) {
        (false, true) => match &*CONTROL {
            Some(control) if control.passed() => return,
            Some(control) => control.fail(FLAKY),
            None => panic!("{FLAKY}"),
        },
        (false, false) => run.fail(FLAKY),
        (true, true) => "They triggered it, but no assertion failed.",
        (true, false) => "None of their requests triggered it.",
    };
    panic!("your tests didn't notice this bug: {description}. {reason}");
}
