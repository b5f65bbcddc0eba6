//! Finds out whether a script failed because of this machine's programs, by testing the course's
//! solution with them. Programs such as awk and grep have several implementations.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;
use std::{env, fs};

use backlings_base::fs_util;
use backlings_course::ContentHash;

use crate::runner::plan::COMPLETE;
use crate::{EnvironmentError, Failure, JudgeError, Request, Sources, Verdict, standalone};

/// A failure is eventually checked again, because its cause may be temporary or outside the `PATH`.
const FAILURE_LIFETIME: Duration = Duration::from_mins(10);

/// The tests that the solution fails, each with a description of the failure.
type Failures = BTreeMap<String, String>;

/// Returns an environment error if the solution fails the test that the learner has to fix next.
pub(crate) fn check(request: &Request<'_>, verdict: &Verdict) -> Result<(), JudgeError> {
    let is_learners = request.judge.stage_starts.is_some();
    let runs_programs = !request.exercise.needs().programs.is_empty();
    if is_learners
        && runs_programs
        && let Some(failure) = verdict.first_failure().filter(|it| !it.is_todo())
        // A course for students may come without its solutions.
        && let Ok(files) = request.course.solution(request.exercise)
        && let Some(what) = failures(request, &Sources::from_files(files))?.remove(&failure.test)
    {
        let help = "Put the standard versions of these programs first on your PATH, such as GNU's \
                    instead of BusyBox's, and start backlings again.";
        return Err(EnvironmentError::new(what, help).into());
    }
    Ok(())
}

/// Tests the solution, unless its result with the installed programs is already known.
fn failures(request: &Request<'_>, solution: &Sources) -> Result<Failures, JudgeError> {
    let name = format!("{}-{}.json", solution.hash, installed_programs());
    let path = request.judge.cache_dir("programs")?.join(name);
    let cached = || {
        let failures: Failures = serde_json::from_slice(&fs::read(&path).ok()?).ok()?;
        let age = path.metadata().ok()?.modified().ok()?.elapsed();
        (failures.is_empty() || age.ok()? < FAILURE_LIFETIME).then_some(failures)
    };
    if let Some(failures) = cached() {
        return Ok(failures);
    }
    let judge = request.judge.with_plan(COMPLETE.clone());
    let request = judge.request(request.course, request.exercise, solution, request.cancel);
    let verdicts = standalone::attempt(&request, 1, &mut request.new_verdict())?;
    let failures = verdicts.iter().flatten().flat_map(|it| &it.failures);
    let failures =
        Failures::from_iter(failures.map(|it| (it.test.clone(), describe(it, solution))));
    fs_util::write(&path, serde_json::json!(failures).to_string().as_bytes())?;
    Ok(failures)
}

/// Installing, upgrading or removing a program changes the modification time of its directory.
fn installed_programs() -> ContentHash {
    let path = env::var_os("PATH").unwrap_or_default();
    let times = env::split_paths(&path).map(|dir| dir.metadata().ok()?.modified().ok());
    let times = format!("{:?}", Vec::from_iter(times));
    ContentHash::of([(times.as_str(), path.as_encoded_bytes())])
}

/// Names the programs in the script that failed, and its first error.
fn describe(failure: &Failure, solution: &Sources) -> String {
    const WHAT: &str = "the course's own solution also fails on this machine";
    let mut files = solution.files.iter();
    let Some(script) = files.find(|it| failure.message.contains(&it.name)) else {
        return format!("{WHAT}: {}", failure.message);
    };
    let text = script.text();
    let code = text.lines().filter(|it| !it.trim_start().starts_with('#'));
    let words = BTreeSet::from_iter(code.flat_map(|it| it.split([' ', '('])).chain(["bash"]));
    let programs = Vec::from_iter(words.into_iter().filter_map(|word| {
        let path = which::which(word).ok()?.canonicalize().ok()?;
        Some(format!("{word} ({})", path.display()))
    }));
    let (name, programs) = (&script.name, programs.join(", "));
    let error = failure.output.trim().lines().next().unwrap_or_default();
    format!("{WHAT}. Its {name} uses {programs}. {error}")
}
