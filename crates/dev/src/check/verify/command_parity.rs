//! The counterpart of cargo parity for Python and Go: `python -m unittest` or `go test` in the
//! exercise's directory must give the same result as the judge.

use std::path::Path;

use backlings_base::fs_util;
use backlings_base::supervise::{Cancel, ExitKind, Job, Limits, Termination};
use backlings_course::{Exercise, Runner, go};
use backlings_judge::Python;

use super::cargo_parity::{Case, ParityJob, ParityResult, PlainOutcome, compare};
use crate::check::Checker;

/// Compares each case of one exercise.
pub fn run(checker: &Checker<'_>, job: &ParityJob<'_>) -> Vec<ParityResult> {
    let dir = checker.state.join("plain").join(job.exercise.dir());
    let results = job.cases.iter().map(|case| {
        let outcome = run_tests(checker, &dir, job.exercise, case);
        ParityResult {
            index: job.index,
            kind: case.kind.clone(),
            mismatch: compare(job.exercise, case, outcome),
        }
    });
    results.collect()
}

/// Runs `go test` or `unittest` on a case, in a fresh copy of the exercise in `dir`.
fn run_tests(
    checker: &Checker<'_>,
    dir: &Path,
    exercise: &Exercise,
    case: &Case<'_>,
) -> anyhow::Result<PlainOutcome> {
    backlings_base::supervise::remove_dir(dir);
    let mut original_files = checker.course.original_files(exercise)?;
    let is_go = exercise.runner() == Runner::Go;
    let (program, args, env) = if is_go {
        original_files.extend(go::own_module(checker.course.bundle(), exercise)?);
        let go = checker.judge.go()?;
        (&go.path, vec!["test"], go.env())
    } else {
        let args = [Python::OPTIONS, ["-m", "unittest"]].concat();
        (&checker.judge.python()?.path, args, Python::env())
    };
    for file in original_files.iter().chain(case.files) {
        fs_util::write(&dir.join(&file.name), &file.bytes)?;
    }

    let job = Job {
        program: program.clone(),
        args: args.into_iter().map(Into::into).collect(),
        dir: dir.into(),
        env,
        scratch: None,
        limits: Limits {
            memory: Some(exercise.limits.memory()),
            kept_output: 1 << 20,
            ..Limits::timeout(exercise.limits.wall())
        },
    };
    let outcome = checker
        .judge
        .supervisor()
        .run(&job, &Cancel::new(), &mut |_, _| {})?;

    let report = outcome.stderr.text();
    let has_summary = is_go || report.lines().any(|line| line.starts_with("Ran "));
    let succeeded = outcome.termination == Termination::Exited(ExitKind::Code(0));
    // Only a Go solution is compared, so any failure is an error.
    if is_go && !succeeded {
        anyhow::bail!("{report}{}", outcome.stdout.text());
    }
    Ok(PlainOutcome {
        failed: failed_tests(&report),
        ok: has_summary.then_some(succeeded),
    })
}

/// Finds the headings such as `FAIL: test_a (test_x.Tests)`. A test has one for each failed subtest.
fn failed_tests(report: &str) -> Vec<String> {
    let names = report.lines().filter_map(|line| {
        let (result, rest) = line.split_once(": ")?;
        let (name, _) = rest.split_once(" (")?;
        ["FAIL", "ERROR"]
            .contains(&result)
            .then(|| name.to_string())
    });
    let mut names: Vec<String> = names.collect();
    names.sort();
    names.dedup();
    names
}
