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
pub fn first_design(workload: &Workload) {
    require_pass(&check(workload, Scope::Architecture), "step 2");
}

/// Fails unless the design carries the workload of part 3, and otherwise lists its utilization.
pub fn last_design(workload: &Workload) {
    let report = check(workload, Scope::Architecture);
    require_pass(&report, "step 3");

    for note in report.passed.iter().chain(&report.notes) {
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
    let mut message = format!("{}: {}", first.category, first.message);
    if let Some(line) = first.line {
        message = format!("{SHEET}:{line}: {message}");
    }
    if !others.is_empty() {
        message += &format!("\nProblems after this one: {}", others.len());
    }
    panic!("{message}");
}
