//! Turns verdicts into findings by checking what is expected of the stub, the solution and each
//! wrong answer.

use std::time::Duration;

use backlings_course::project::ticket::REGRESSION_TEST;
use backlings_course::{
    Exercise, ExerciseKind, File, HouseRule, LabServer, Runner, escape_controls,
};
use backlings_diagnosis::FileNote;
use backlings_judge::markers::TODO_PREFIX;
use backlings_judge::{Diagnostic, Failure, Level, RunNote, Verdict, VerdictKind};
use backlings_ui::verdict::{file_note, run_note};

use crate::check::finding::{Finding, Rule};

/// The maximum CPU time for a solution's tests on the reference machine.
pub(crate) const MAX_CPU_TIME: Duration = Duration::from_secs(2);
/// The same for a stage, where it includes the service but not the earlier stages' tests.
const MAX_STAGE_CPU_TIME: Duration = Duration::from_secs(5);
/// A stage with a high time limit may use this fraction of it instead.
const STAGE_HEADROOM: u32 = 12;
/// A lab that runs real tools may use this fraction of its time limit.
const TOOLS_HEADROOM: u32 = 6;

/// Summarizes a verdict for use in a finding.
pub fn describe(verdict: &Verdict) -> String {
    let in_test = |test: &Option<String>| match test {
        Some(test) => format!(" in test {test}"),
        None => String::new(),
    };
    match &verdict.kind {
        VerdictKind::Passed => "all tests pass".into(),
        VerdictKind::TestsFailed => match verdict.failures.first() {
            Some(first) => format!("test {} fails: {}", first.test, first_line(&first.message)),
            None => "some tests fail".into(),
        },
        VerdictKind::CompileFailed => format!(
            "the code does not compile: {}",
            verdict
                .diagnostics
                .first()
                .map_or_else(String::new, format_diagnostic)
        ),
        VerdictKind::TimedOut { after, test, .. } => {
            format!(
                "the run timed out after {} s{}",
                after.as_secs_f64(),
                in_test(test)
            )
        }
        VerdictKind::Crashed { how, test } => format!("the run crashed{}: {how}", in_test(test)),
        VerdictKind::OutOfMemory { limit, test } => {
            format!(
                "the run used more than {} MiB of memory{}",
                limit >> 20,
                in_test(test)
            )
        }
        VerdictKind::TooMuchOutput { test } => {
            format!("the run printed too much output{}", in_test(test))
        }
        VerdictKind::Tampered { what } | VerdictKind::NoTests { what } => what.clone(),
        VerdictKind::Environment { what, help: remedy } => {
            format!("{}; {remedy}", console::strip_ansi_codes(what))
        }
    }
}

/// Returns the first nonblank line, truncated if it is long.
fn first_line(text: &str) -> String {
    const MAX_CHARS: usize = 160;
    let first = escape_controls(text.trim().lines().next().unwrap_or_default().trim_end());
    match first.char_indices().nth(MAX_CHARS) {
        Some((end, _)) => format!("{}…", &first[..end]),
        None => first.to_string(),
    }
}

/// Formats a compiler diagnostic and its location as one line.
pub(crate) fn format_diagnostic(diagnostic: &Diagnostic) -> String {
    let text = first_line(&console::strip_ansi_codes(&diagnostic.rendered));
    match &diagnostic.location {
        Some(place) => format!("{text} ({place})"),
        None => text,
    }
}

/// Returns a finding if the verdict is an environment error.
pub fn environment(verdict: &Verdict, place: &str) -> Option<Finding> {
    match &verdict.kind {
        VerdictKind::Environment { .. } => {
            Some(Finding::new(Rule::Environment, place, describe(verdict)))
        }
        _ => None,
    }
}

/// Checks that the stub compiles without warnings and that every test fails at a `todo!`. An
/// incident, and the code that a stage starts from, only have to fail one test.
pub fn stub(exercise: &Exercise, verdict: &Verdict) -> Vec<Finding> {
    let place = exercise.main_path();
    if let Some(finding) = environment(verdict, &place) {
        return vec![finding];
    }
    let finding = |what: String| Finding::new(Rule::Stub, &place, what);
    let has_steps = exercise.has_steps();

    if verdict.kind == VerdictKind::CompileFailed {
        let compile_error = finding(describe(verdict));
        if has_steps {
            return vec![compile_error.under(HouseRule::Steps)];
        }
        return vec![compile_error];
    }

    let mut findings = warnings(Rule::Stub, &place, verdict);
    if verdict.kind != VerdictKind::TestsFailed {
        let expectation = stub_expectation(exercise);
        findings.push(finding(format!("{expectation}, but {}", describe(verdict))));
        return findings;
    }

    let is_own_test = |test: &str| !test.contains(REGRESSION_TEST) && !test.contains("::");
    let fails_own_test = verdict
        .failures
        .iter()
        .any(|failure| is_own_test(&failure.test));
    if exercise.ticket().is_some() && !fails_own_test {
        findings.push(finding(
            "none of the ticket's own tests shows the problem in its original code".into(),
        ));
    }

    if exercise.has_failing_steps() {
        let other_failures = verdict
            .failures
            .iter()
            .filter(|failure| !at_a_todo(failure));
        for failure in other_failures {
            let step = a_step(exercise);
            let message = first_line(&failure.message);
            let what = format!("test {} fails, but not at {step}: {message}", failure.test);
            findings.push(finding(what).under(HouseRule::Steps));
        }
    }

    let must_fail_every_test = has_steps && !exercise.is_repair;
    if must_fail_every_test && !verdict.passed.is_empty() {
        findings.push(
            finding(format!(
                "these tests pass before the learner has written anything: {}",
                verdict.passed.join(", ")
            ))
            .under(HouseRule::Steps),
        );
    }
    findings
}

/// Says how this kind of exercise must fail before the learner has changed it.
fn stub_expectation(exercise: &Exercise) -> String {
    match exercise.kind {
        ExerciseKind::Code(_) => format!("the stub must fail the tests at {}", a_step(exercise)),
        ExerciseKind::Files => "the stub must fail the tests".into(),
        ExerciseKind::Incident(_) => {
            "an incident's starting code must fail at least one test".into()
        }
        ExerciseKind::Ticket(_) => "a ticket's original code must fail at least one test".into(),
        ExerciseKind::Stage(_) => {
            "the code that a stage starts from must fail at least one test".into()
        }
    }
}

/// Names the statement that marks a step in a coding problem.
pub(crate) fn a_step(exercise: &Exercise) -> &'static str {
    match exercise.runner() {
        Runner::Rust => "a `todo!`",
        Runner::Python => "a `NotImplementedError`",
        Runner::Go => "a step's `panic`",
    }
}

fn at_a_todo(failure: &Failure) -> bool {
    failure.message.contains(TODO_PREFIX) || failure.output.contains(TODO_PREFIX)
}

/// Checks that the solution passes every run without warnings and within the time limit, and that
/// the judge requires all of its tests. `slowdown` returns this machine's slowdown relative to the
/// reference machine, or `None` to skip the time check.
pub fn solution(
    exercise: &Exercise,
    files: &[File],
    verdicts: &[Verdict],
    file_notes: &[FileNote],
    slowdown: &dyn Fn() -> Option<f64>,
) -> Vec<Finding> {
    let place = exercise.solution_path();
    let finding = |what: String| Finding::new(Rule::Solution, &place, what);

    let failed_runs: Vec<&Verdict> = verdicts
        .iter()
        .filter(|verdict| !verdict.passed())
        .collect();
    if let Some(first) = failed_runs.first() {
        if let Some(error) = environment(first, &place) {
            return vec![error];
        }
        let mut what = describe(first);
        if failed_runs.len() < verdicts.len() {
            what = format!(
                "flaky: failed in {} of {} runs ({what})",
                failed_runs.len(),
                verdicts.len()
            );
        }
        return vec![finding(what)];
    }

    let Some(first) = verdicts.first() else {
        return Vec::new();
    };
    let mut findings = warnings(Rule::Solution, &place, first);
    let is_flaw = |note: &&RunNote| !matches!(note, RunNote::Measurement(_) | RunNote::Summary(_));
    findings.extend(
        first
            .notes
            .iter()
            .filter(is_flaw)
            .map(run_note)
            .map(finding),
    );
    findings.extend(file_notes.iter().map(file_note).map(finding));
    findings.extend(too_slow(exercise, verdicts, slowdown));
    findings.extend(unrequired_tests(exercise, files, first));
    findings
}

/// Returns a finding if the solution's tests would exceed the limit on the reference machine.
fn too_slow(
    exercise: &Exercise,
    verdicts: &[Verdict],
    slowdown: &dyn Fn() -> Option<f64>,
) -> Option<Finding> {
    let limit = if exercise.edits_project() {
        MAX_STAGE_CPU_TIME.max(exercise.limits.cpu() / STAGE_HEADROOM)
    } else if exercise.lab_server().is_some_and(LabServer::has_tools) {
        MAX_CPU_TIME.max(exercise.limits.cpu() / TOOLS_HEADROOM)
    } else {
        MAX_CPU_TIME
    };

    // Use the fastest run, because it had the least interference.
    let fastest = verdicts.iter().map(|verdict| verdict.cpu).min()?;
    // Calibration takes time, so skip it unless the run would be too slow on a machine four times
    // slower than this one.
    if fastest <= limit / 4 {
        return None;
    }
    let time = fastest.div_f64(slowdown()?);
    if time <= limit {
        return None;
    }

    let what = format!(
        "the tests take {:.1} s of CPU time, but the limit is {} s",
        time.as_secs_f64(),
        limit.as_secs()
    );
    Some(Finding::new(Rule::Solution, exercise.solution_path(), what).under(HouseRule::Speed))
}

/// Returns a finding if the solution passed tests that the judge doesn't expect.
fn unrequired_tests(exercise: &Exercise, files: &[File], verdict: &Verdict) -> Option<Finding> {
    let extra_tests: Vec<&str> = verdict
        .passed
        .iter()
        .filter(|test| !verdict.expected.contains(test))
        .map(String::as_str)
        .collect();
    if extra_tests.is_empty() {
        return None;
    }

    let finding = Finding::new(
        Rule::Tests,
        format!("{}/tests.rs", exercise.dir()),
        format!(
            "the judge does not require these tests because their names are defined in \
             another file: {}; pass the names to the macro that generates them",
            extra_tests.join(", ")
        ),
    );

    // Tests that the solution itself defines are only a matter of style.
    let is_in_solution = |test: &str| {
        let function = format!("fn {}()", test.rsplit("::").next().unwrap_or(test));
        files.iter().any(|file| file.text().contains(&function))
    };
    if extra_tests.into_iter().all(is_in_solution) {
        return Some(finding.under(HouseRule::Style));
    }
    Some(finding)
}

/// Checks that the solution passes with prelude names shadowed.
pub fn names(exercise: &Exercise, verdict: &Verdict) -> Option<Finding> {
    let place = format!("{}/tests.rs", exercise.dir());
    // The shadowed names can also break a macro that the solution calls. That is not the fault of
    // `tests.rs`, so ignore errors in other files.
    let has_error_in_tests = verdict
        .diagnostics
        .iter()
        .filter_map(|diagnostic| diagnostic.location.as_ref())
        .any(|location| location.path == place);
    let fails_elsewhere = verdict.kind == VerdictKind::CompileFailed && !has_error_in_tests;
    if verdict.passed() || fails_elsewhere {
        return None;
    }
    if let Some(error) = environment(verdict, &place) {
        return Some(error);
    }

    let what = format!(
        "the tests break if a learner defines their own `Option`, `Vec` or similar: import \
         each item from `super` by name ({})",
        describe(verdict)
    );
    Some(Finding::new(Rule::Tests, place, what))
}

/// Checks that a wrong answer compiles and fails without hitting the time or output limit.
pub fn wrong(place: &str, verdict: &Verdict) -> Option<Finding> {
    let what = match &verdict.kind {
        VerdictKind::Environment { .. } => return environment(verdict, place),
        VerdictKind::TestsFailed
        | VerdictKind::Crashed { .. }
        | VerdictKind::OutOfMemory { .. } => return None,
        VerdictKind::Passed => {
            "this wrong answer passes all tests: add a test that catches it".to_string()
        }
        VerdictKind::CompileFailed => describe(verdict),
        VerdictKind::TimedOut { .. } | VerdictKind::TooMuchOutput { .. } => format!(
            "only the judge's limit stops this wrong answer ({}): add an operation budget or a \
             deadline to the tests, so they fail with an explanation",
            describe(verdict)
        ),
        VerdictKind::Tampered { .. } | VerdictKind::NoTests { .. } => describe(verdict),
    };
    Some(Finding::new(Rule::Wrong, place, what))
}

/// Returns whether these tests would time out on a machine half as fast. This is not a finding,
/// because the measurement is specific to this machine, and a test that runs until its own deadline
/// takes no longer on a slower one.
pub fn near_limit(exercise: &Exercise, verdict: &Verdict) -> bool {
    verdict.cpu > exercise.limits.cpu() / 2
}

pub(crate) fn warnings(rule: Rule, place: &str, verdict: &Verdict) -> Vec<Finding> {
    let mut findings = Vec::new();
    for diagnostic in &verdict.diagnostics {
        if diagnostic.level == Level::Warning {
            let what = format!("compiler warning: {}", format_diagnostic(diagnostic));
            findings.push(Finding::new(rule, place, what).under(HouseRule::Style));
        }
    }
    findings
}

#[cfg(test)]
mod tests {
    use super::*;
    use backlings_course::ContentHash;

    fn verdict(kind: VerdictKind, passed: &[&str]) -> Verdict {
        Verdict {
            kind,
            expected: vec!["a".into()],
            passed: passed.iter().map(|test| (*test).into()).collect(),
            run: Duration::from_millis(5),
            cpu: Duration::from_millis(5),
            ..Verdict::empty("x", ContentHash::default())
        }
    }

    fn exercise() -> Exercise {
        crate::testing::exercise("")
    }

    #[test]
    fn intermittently_failing_solution_is_flaky() {
        let good = verdict(VerdictKind::Passed, &["a"]);
        let bad = verdict(VerdictKind::TestsFailed, &[]);
        let found = |verdicts: &[Verdict]| solution(&exercise(), &[], verdicts, &[], &|| Some(1.0));
        assert!(found(&[good.clone(), good.clone()]).is_empty());
        let flaky = found(&[good.clone(), bad.clone(), good]);
        assert!(flaky[0].what.contains("in 1 of 3 runs"), "{flaky:?}");
        let never = found(&[bad.clone(), bad]);
        assert!(!never[0].what.contains("flaky"), "{never:?}");
    }

    #[test]
    fn solution_is_too_slow_only_if_every_run_is() {
        let run = |millis| Verdict {
            cpu: Duration::from_millis(millis),
            ..verdict(VerdictKind::Passed, &["a"])
        };
        let found = |runs: &[Verdict], slowdown: Option<f64>| {
            solution(&exercise(), &[], runs, &[], &|| slowdown).len()
        };
        assert_eq!(found(&[run(2_500), run(1_900)], Some(1.0)), 0);
        assert_eq!(found(&[run(2_500), run(2_100)], Some(1.0)), 1);
        // Half as fast as the reference machine.
        assert_eq!(found(&[run(2_500), run(2_100)], Some(2.0)), 0);
        assert_eq!(found(&[run(1_900)], Some(0.5)), 1);
        assert_eq!(found(&[run(2_500), run(2_100)], None), 0);
    }

    #[test]
    fn environment_errors_are_not_blamed_on_the_course() {
        let kind = VerdictKind::Environment {
            what: "no compiler".into(),
            help: "get one".into(),
        };
        let broken = verdict(kind, &[]);
        let rules = [
            stub(&exercise(), &broken)[0].rule,
            solution(
                &exercise(),
                &[],
                std::slice::from_ref(&broken),
                &[],
                &|| None,
            )[0]
            .rule,
            wrong("x", &broken).unwrap().rule,
        ];
        assert_eq!(rules, [Rule::Environment; 3]);
    }
}
