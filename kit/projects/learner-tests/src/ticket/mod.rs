//! The checks that Conduit's tickets share.

mod compiler_settings;
pub mod load_test;
mod upgrade;

use std::sync::OnceLock;

pub use conduit_api::{SchemaObject, schema};
pub use upgrade::{start_released, upgrade};

/// Shows a performance ticket's figures with the verdict, whether it passes or fails. `rows` is an
/// optional table.
pub fn report(figures: &str, rows: &[Vec<String>]) {
    let mut lines = vec![format!("Measured: {}", figures.replace('\n', " "))];
    lines.extend(learner_files::table(rows));
    test_events::measurement(&lines.join("\n"));
}

/// Fails with only the `symptom` until the reported case `works`, which is checked once. Tests of
/// variants start with this, so that their steps don't give the cause away.
#[track_caller]
pub fn expect_reported_case_fixed(works: fn() -> bool, symptom: &str) {
    static WORKS: OnceLock<bool> = OnceLock::new();
    // The service has stopped by the time of the assertion, so a failure doesn't list its requests.
    assert!(
        *WORKS.get_or_init(works),
        "{symptom}. Finding the steps that reproduce this is part of the ticket."
    );
}

/// Fails unless each function reports that its blocker is fixed, without saying how many there are.
#[track_caller]
pub fn expect_blockers_fixed(blockers: &[fn() -> bool]) {
    let fixed = blockers.iter().filter(|is_fixed| is_fixed()).count();
    assert!(
        fixed == blockers.len(),
        "the pull request still has at least one blocker. You have fixed {fixed} so far."
    );
}
