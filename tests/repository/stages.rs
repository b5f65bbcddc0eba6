//! Runs the project's stages on correct answers.
//!
//! `.ci/run` and the release checks test a reference in any language with `deep_references_pass`.
//! The variants make the opposite choice to the reference wherever a statement leaves one, so they
//! find tests that are stricter than their rules.

use std::collections::BTreeSet;
use std::{env, fs};

use backlings_base::supervise::{Cancel, Supervisor};
use backlings_course::project::patch;
use backlings_course::{Course, Exercise, File, Language};
use backlings_judge::{Judge, Sources, TestFilter, TestPlan, unavailable};

use super::skip::skip;
use super::{files, root};

/// The environment variable that lists the references to test, as in
/// `respd_strings:go,chat_echo:rust`.
const REFERENCES: &str = "BACKLINGS_REFERENCES";
const DEFAULT_REFERENCES: &str = "chat_echo:python,chat_echo:rust";

/// Calls the judge directly in order to share the builds of `dev check`.
pub(super) fn assert_passes(
    course: &Course,
    stage: &Exercise,
    answer: Vec<File>,
    filter: Option<TestFilter>,
) {
    if let Some(reason) = unavailable(stage) {
        return skip(&stage.name, reason);
    }
    let plan = TestPlan {
        interactive: false,
        ..TestPlan::interactive(filter, false)
    };
    let supervisor = Supervisor::new(env!("CARGO_BIN_EXE_backlings"));
    let judge = Judge::new(supervisor, root(), &root().join("target/backlings"));
    let sources = Sources::from_files(answer);
    let verdict = judge
        .with_plan(plan)
        .judge(course, stage, &sources, &Cancel::new(), &mut |_| {})
        .unwrap();
    assert!(
        verdict.passed() && !verdict.passed.is_empty(),
        "{verdict:#?}"
    );
}

/// Runs a stage's own tests on its solution, which is much cheaper than `dev check`.
fn assert_solution_passes(name: &str) {
    let course = Course::from_dir(root()).unwrap();
    let stage = course.exercise(name).unwrap();
    // A filter leaves out the earlier stages' tests.
    let filter = Some(TestFilter::Contains(String::new()));
    assert_passes(&course, stage, course.solution(stage).unwrap(), filter);
}

/// Runs a stage's tests and its regression tests on its variant.
fn assert_variant_passes(name: &str) {
    let course = Course::from_dir(root()).unwrap();
    let stage = course.exercise(name).unwrap();
    let solution = course.solution(stage).unwrap();
    assert_passes(&course, stage, variant(stage, solution), None);
}

/// Applies the diffs in `variants/STAGE` to one of the stage's references, in the order of their names.
fn variant(stage: &Exercise, mut answer: Vec<File>) -> Vec<File> {
    let mut paths = BTreeSet::new();
    let dir = format!("tests/repository/variants/{}", stage.name);
    files(&dir, &mut paths);
    for path in paths {
        let text = fs::read_to_string(root().join(&path)).unwrap();
        // Each file starts with a description of its choices.
        let diff = &text[text.find("--- ").unwrap()..];
        if let Err(error) = patch::apply(diff, &mut answer) {
            panic!("update {path} to match the reference: {error:?}");
        }
    }
    answer
}

#[test]
fn the_variants_apply_to_the_reference() {
    let course = Course::from_dir(root()).unwrap();
    for name in ["conduit_limits", "conduit_game_day", "httpd_bodies"] {
        let stage = course.exercise(name).unwrap();
        let solution = course.solution(stage).unwrap();
        let changed = variant(stage, solution.clone()) != solution;
        assert!(changed, "the variant of {name} changes nothing");
    }
}

#[test]
fn the_variant_of_raftkv_applies_to_the_go_reference() {
    let course = Course::from_dir(root()).unwrap();
    let stage = course.exercise("raftkv_snapshots").unwrap();
    let reference = course.reference_after(stage, Language::Go).unwrap();
    let changed = variant(stage, reference.clone()) != reference;
    assert!(changed, "the variant changes nothing");
}

/// Runs a stage's tests and its regression tests on the reference in any language, whereas
/// `dev check` only tests a project's default reference.
#[test]
#[ignore = "needs outside tools"]
fn deep_references_pass() {
    let course = Course::from_dir(root()).unwrap();
    let references = env::var(REFERENCES).unwrap_or_else(|_| DEFAULT_REFERENCES.into());

    for reference in references.split(',') {
        let Some((stage, language)) = parse_reference(&course, reference) else {
            panic!("{REFERENCES} contains {reference:?}, which isn't a STAGE:LANGUAGE pair");
        };

        println!("Testing {reference}");
        let answer = course.reference_after(stage, language).unwrap();
        assert_passes(&course, stage, answer, None);
    }
}

fn parse_reference<'a>(course: &'a Course, text: &str) -> Option<(&'a Exercise, Language)> {
    let (stage, language) = text.split_once(':')?;
    let stage = course.exercise(stage)?;
    let language = Language::KNOWN
        .into_iter()
        .find(|it| it.name() == language)?;
    Some((stage, language))
}

#[test]
#[ignore = "needs outside tools"]
fn deep_first_conduit_stage_of_junior_passes() {
    assert_solution_passes("conduit_health");
}

#[test]
#[ignore = "needs outside tools"]
fn deep_first_conduit_stage_of_mid_passes() {
    assert_solution_passes("conduit_postgres");
}

#[test]
#[ignore = "needs outside tools"]
fn deep_first_conduit_stage_of_senior_passes() {
    assert_solution_passes("conduit_payments");
}

/// The short form of `deep_server_stages`: the first stage on PostgreSQL, the first on Redis, and a
/// late one, which runs the code of the stages in between.
#[test]
#[ignore = "needs outside tools"]
fn deep_flask_sample_passes_on_real_servers() {
    let course = Course::from_dir(root()).unwrap();
    for name in ["conduit_postgres", "conduit_cache", "conduit_tracing"] {
        let stage = course.exercise(name).unwrap();
        let reference = course.reference_after(stage, Language::Python).unwrap();
        let own_tests = Some(TestFilter::Contains(String::new()));
        assert_passes(&course, stage, reference, own_tests);
    }
}

#[test]
#[ignore = "needs outside tools"]
fn deep_variant_of_httpd_passes() {
    assert_variant_passes("httpd_bodies");
}

/// The last stage's regression tests are those of the other five.
#[test]
#[ignore = "needs outside tools"]
fn deep_variant_of_raftkv_passes() {
    let course = Course::from_dir(root()).unwrap();
    let stage = course.exercise("raftkv_snapshots").unwrap();
    let reference = course.reference_after(stage, Language::Go).unwrap();
    assert_passes(&course, stage, variant(stage, reference), None);
}

#[test]
#[ignore = "needs outside tools"]
fn deep_variant_of_conduit_limits_passes() {
    assert_variant_passes("conduit_limits");
}

#[test]
#[ignore = "needs outside tools"]
fn deep_variant_of_conduit_game_day_passes() {
    assert_variant_passes("conduit_game_day");
}
