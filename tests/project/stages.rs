//! One stage from each part of the project, which `.ci/run` tests after a change to shared code.

use backlings::course::Course;
use backlings_base::supervise::{Cancel, Supervisor};
use backlings_judge::{Judge, Sources, TestFilter, TestPlan, unavailable};

use super::root;
use super::skip::skip;

/// Runs a stage's own tests on its solution, which is much cheaper than `dev check`. It calls
/// the judge directly in order to share that command's builds.
fn assert_solution_passes(name: &str) {
    let course = Course::from_dir(root()).unwrap();
    let stage = course.exercise(name).unwrap();
    if let Some(reason) = unavailable(stage) {
        return skip(name, reason);
    }
    // A filter leaves out the earlier stages' tests.
    let plan = TestPlan {
        interactive: false,
        ..TestPlan::interactive(Some(TestFilter::Contains(String::new())), false)
    };
    let supervisor = Supervisor::new(env!("CARGO_BIN_EXE_backlings"));
    let judge = Judge::new(supervisor, root(), &root().join("target/backlings"));
    let sources = Sources::from_files(course.solution(stage).unwrap());
    let verdict = judge
        .with_plan(plan)
        .judge(&course, stage, &sources, &Cancel::new(), &mut |_| {})
        .unwrap();
    assert!(
        verdict.passed() && !verdict.passed.is_empty(),
        "{verdict:#?}"
    );
}

#[test]
#[ignore = "deep tier"]
fn deep_stage_of_part_1_passes() {
    assert_solution_passes("conduit_health");
}

#[test]
#[ignore = "deep tier"]
fn deep_stage_of_part_2_passes() {
    assert_solution_passes("conduit_postgres");
}

#[test]
#[ignore = "deep tier"]
fn deep_stage_of_part_3_passes() {
    assert_solution_passes("conduit_payments");
}
