//! Runs the capacity check on the learner's sheet, and turns its report into a test's result.

use backlings_capacity::{Category, Finding, Report, Scope, Workload};

const SHEET: &str = "capacity.ini";
const MAX_SHEET_KB: usize = 64;

/// Fails unless every estimate is close enough.
pub fn estimates(workload: &Workload) {
    let report = check(workload, Scope::Estimates);
    for note in &report.notes {
        learner_files::note(note);
    }
    require_pass(&report, "step 1");
}

/// Fails unless the design carries the workload of part 2.
pub fn first_design(workload: &Workload, last: &Workload) {
    let mut report = check(workload, Scope::Architecture);

    // A design that is sized for part 3 looks wasteful here, so that part judges its budget.
    let is_budget = |finding: &Finding| finding.category == Category::Budget;
    let last_report = check(last, Scope::Architecture);
    if last_report.findings.iter().all(is_budget) {
        report.findings.retain(|finding| !is_budget(finding));
    }
    require_pass(&report, "step 2");
}

/// Fails unless the design carries the workload of part 3, and otherwise lists its utilization.
pub fn last_design(workload: &Workload) {
    let report = check(workload, Scope::Architecture);
    require_pass(&report, "step 3");

    // A summary of success would contradict the failure of part 1.
    if !check(workload, Scope::Estimates).findings.is_empty() {
        return;
    }
    for summary in &report.passed {
        learner_files::summary(summary);
    }
    for note in &report.notes {
        learner_files::note(note);
    }
}

fn check(workload: &Workload, scope: Scope) -> Report {
    let sheet = learner_files::read(SHEET);
    assert!(
        sheet.len() <= MAX_SHEET_KB * 1000,
        "{SHEET} is larger than {MAX_SHEET_KB} KB; move your notes elsewhere"
    );
    workload.check(sheet, scope)
}

/// Fails with the first mistake or, if an entry is still blank, as an unfinished step.
fn require_pass(report: &Report, step: &str) {
    let (blanks, mistakes): (Vec<&Finding>, Vec<&Finding>) = report
        .findings
        .iter()
        .partition(|finding| finding.category == Category::Missing);

    // The sizes of half a design aren't worth judging yet.
    if let Some(blank) = blanks.first()
        && mistakes.iter().all(|it| it.category > Category::Path)
    {
        panic!("not yet implemented: {step}: {}", blank.message);
    }

    let Some((first, others)) = mistakes.split_first() else {
        return;
    };

    // Known mistakes are recognized by the message, so whatever varies between sheets is printed.
    if let Some(line) = first.line {
        println!("see {SHEET}:{line}");
    }
    if !others.is_empty() {
        println!("This is the first of {} problems.", mistakes.len());
    }
    panic!("{}: {}", first.category, first.message);
}
