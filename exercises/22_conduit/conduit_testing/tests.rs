mod bugs;

use std::panic::catch_unwind;
use std::sync::{Arc, LazyLock};

use blackbox::Launch;
use bugs::{Bug, Injector};
use learner_tests::{Run, run, run_with};

/// The run without a bug, or `None` if the service didn't start or the tests didn't finish.
static BASELINE: LazyLock<Option<Run>> = LazyLock::new(|| catch_unwind(|| run(Launch::new())).ok());

/// A second run without a bug, after the tests have failed with one. If it fails too, the failure may
/// have had nothing to do with the bug.
static CONTROL: LazyLock<Option<Run>> = LazyLock::new(|| catch_unwind(|| run(Launch::new())).ok());

const FLAKY: &str = "your tests are flaky: they passed once, and then failed although the service \
    behaved correctly. Look for tests that depend on each other's data, on their order or on timing.";

#[track_caller]
fn expect_noticed(bug: Bug, description: &str) {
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

#[test]
fn a_correct_service_passes_your_tests() {
    match &*BASELINE {
        Some(baseline) => baseline.expect_pass(),
        None => {
            // Another run reports what went wrong.
            run(Launch::new()).expect_pass();
            panic!("{FLAKY}");
        }
    }
}

#[test]
fn notices_a_short_password() {
    expect_noticed(
        bugs::short_password,
        "registration accepts a password that is one character too short",
    );
}

#[test]
fn notices_a_login_with_the_wrong_password() {
    expect_noticed(
        bugs::wrong_password,
        "a login with the wrong password succeeds",
    );
}

#[test]
fn notices_an_erased_bio() {
    expect_noticed(
        bugs::erased_bio,
        "an update that leaves out the bio erases it",
    );
}

#[test]
fn notices_a_leaked_email_address() {
    expect_noticed(bugs::leaked_email, "a profile includes the email address");
}

#[test]
fn notices_a_missing_ownership_check() {
    expect_noticed(bugs::no_ownership_check, "any user can edit any article");
}

#[test]
fn notices_an_article_that_is_not_deleted() {
    expect_noticed(
        bugs::ignored_delete,
        "deleting an article gets 204, but doesn't delete it",
    );
}

#[test]
fn notices_a_favorite_that_counts_twice() {
    expect_noticed(bugs::double_favorite, "a repeated favorite counts again");
}

#[test]
fn notices_an_ignored_offset() {
    expect_noticed(bugs::ignored_offset, "lists ignore `offset`");
}

#[test]
fn notices_a_wrong_total() {
    expect_noticed(
        bugs::count_of_page,
        "`articlesCount` only counts the current page",
    );
}

#[test]
fn notices_strangers_in_the_feed() {
    expect_noticed(
        bugs::unfiltered_feed,
        "the feed includes authors that the user doesn't follow",
    );
}
