//! Finds and builds the learner's own tests, for a stage whose tests run them.

use std::time::Instant;

use backlings_course::Language;
use backlings_course::project::config::{CONFIG, ProjectConfig};

use super::Service;
use crate::project::build::command::{Command, allow_scripts};
use crate::project::build::{self, Build};
use crate::{Diagnostic, JudgeError, Request, Verdict};

/// Sets the service's test command. If that isn't possible, the verdict says why.
pub(crate) fn prepare(
    request: &Request<'_>,
    service: &mut Service,
    verdict: &mut Verdict,
) -> Result<(), JudgeError> {
    let started = Instant::now();
    match build_tests(request, &service.build)? {
        Ok(command) => service.test = Some(command),
        Err(errors) => verdict.reject(errors),
    }
    verdict.compile += started.elapsed();
    Ok(())
}

/// Builds the learner's own tests, and returns the command that runs them. The inner error
/// describes a mistake in their code or configuration.
fn build_tests(
    request: &Request<'_>,
    build: &Build,
) -> Result<Result<Command, Vec<Diagnostic>>, JudgeError> {
    let mistake = |text| vec![build::error(text, Some(&build.shown_dir))];
    let mut words = build.config.test.clone();

    let configured: Vec<&str> = build.config.test.iter().map(String::as_str).collect();
    match configured[..] {
        [] => return Ok(Err(mistake(missing(request, build.config.language)))),
        // A first build can take minutes, so it must not run under the tests' limits.
        ["cargo", "test", ..] => {
            let mut args = words[1..].to_vec();
            args.insert(1, "--no-run".into());
            let built = build.cargo(&args, request.cancel, &mut |_| {})?;
            // If cargo didn't get to the code, as when there are no tests yet, the run reports that.
            if !built.succeeded && built.executables.is_some() {
                return Ok(Err(built.diagnostics));
            }
        }
        // Go's cache of test results doesn't know that the service differs from run to run.
        ["go", "test", next, ..] if next != "-C" => words.insert(2, "-count=1".into()),
        _ => allow_scripts(&words, &build.files, &build.dir),
    }

    Ok(Command::find("test", &words, &build.dir)?.map_err(mistake))
}

/// Suggests the test command of the starter in the learner's language.
fn missing(request: &Request<'_>, language: Option<Language>) -> String {
    let starter = language.and_then(|it| request.course.starter(request.exercise, it).ok());
    let example = match ProjectConfig::among(&starter.unwrap_or_default()) {
        Ok(config) if !config.test.is_empty() => config.test,
        _ => vec!["PROGRAM".into(), "ARGUMENT".into()],
    };
    format!(
        "{CONFIG} doesn't say how to run your tests. Add a line like this one:\n\n\
         test = {example:?}\n\nThe rest of the setup is in {}.",
        request.exercise.main_path()
    )
}
