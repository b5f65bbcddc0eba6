//! Runs rustfmt and clippy on an exercise's source files.

use std::path::Path;
use std::process::Command;

use backlings_base::supervise::Cancel;
use backlings_course::{Course, CourseError, Exercise};
use backlings_judge::{Judge, JudgeError, Location, Sources, clippy};

use super::expectations::format_diagnostic;
use crate::check::finding::{Finding, Rule};
use crate::command;

/// Returns the rustfmt and clippy findings for an exercise and its solution.
pub fn exercise(course: &Course, exercise: &Exercise, judge: &Judge) -> Vec<Finding> {
    let mut findings = formatting(course, exercise).unwrap_or_default();
    findings.extend(clippy(course, exercise, judge).unwrap_or_default());
    findings
}

/// Checks formatting. Missing files are skipped because the layout rule reports them.
fn formatting(course: &Course, exercise: &Exercise) -> Result<Vec<Finding>, CourseError> {
    let dir = exercise.dir();
    let Ok(rustfmt) = which::which("rustfmt") else {
        let what = "rustfmt is not installed: run `rustup component add rustfmt`";
        return Ok(vec![Finding::new(Rule::Environment, dir, what)]);
    };

    let course_dir = course.bundle().dir().unwrap_or(Path::new("."));
    let mut findings = Vec::new();
    for (path, source) in rust_sources(course, exercise)? {
        match formatted(&rustfmt, course_dir, &source) {
            Ok(text) => {
                if let Some(line) = first_difference(&source, &text) {
                    let what = "file is not formatted: run `rustfmt --edition 2024`";
                    findings.push(Finding::new(Rule::Layout, format!("{path}:{line}"), what));
                }
            }
            Err(what) => findings.push(Finding::new(Rule::Layout, path, what)),
        }
    }
    Ok(findings)
}

/// Returns the location and the text of each Rust file in an exercise and its solution.
fn rust_sources(
    course: &Course,
    exercise: &Exercise,
) -> Result<Vec<(String, String)>, CourseError> {
    let dir = exercise.dir();
    let file_names = exercise.files.iter().chain(&exercise.given);
    let mut paths: Vec<String> = file_names.map(|name| format!("{dir}/{name}")).collect();
    paths.push(format!("{dir}/tests.rs"));
    let solution_dir = exercise.solution_dir();
    paths.extend(
        exercise
            .files
            .iter()
            .map(|name| format!("{solution_dir}/{name}")),
    );
    paths.retain(|path| path.ends_with(".rs"));

    let mut sources = Vec::new();
    for path in paths {
        if let Ok(text) = course.bundle().text(&path) {
            sources.push((path, text.into_owned()));
        }
    }

    if exercise.edits_project() {
        let reference = course.solution(exercise)?.into_iter();
        for file in reference.filter(|file| file.name.ends_with(".rs")) {
            let path = format!("{} ({})", exercise.solution_dir(), file.name);
            sources.push((path, file.text().into_owned()));
        }
    }
    Ok(sources)
}

/// Formats `source` through stdin, so that rustfmt doesn't follow `mod` declarations.
fn formatted(rustfmt: &Path, course_dir: &Path, source: &str) -> Result<String, String> {
    let mut rustfmt = Command::new(rustfmt);
    rustfmt.args(["--edition", "2024", "--emit", "stdout"]);
    command::filter(rustfmt.current_dir(course_dir), source)
        .map_err(|error| format!("{error:#}").lines().take(1).collect())
}

/// Returns the 1-based number of the first line where two strings differ.
fn first_difference(one: &str, two: &str) -> Option<usize> {
    if one == two {
        return None;
    }
    let alike = one
        .lines()
        .zip(two.lines())
        .take_while(|(one, two)| one == two)
        .count();
    Some(alike + 1)
}

/// Returns a finding for each of Clippy's warnings about the solution.
fn clippy(
    course: &Course,
    exercise: &Exercise,
    judge: &Judge,
) -> Result<Vec<Finding>, CourseError> {
    let solution = Sources::from_files(course.solution(exercise)?);
    let place = exercise.solution_path();
    let cancel = Cancel::new();
    let request = judge.request(course, exercise, &solution, &cancel);
    let messages = match clippy::lints(&request) {
        Ok(messages) => messages,
        Err(JudgeError::Cancelled) => return Ok(Vec::new()),
        Err(JudgeError::Environment(environment)) => {
            let what = environment.to_string().replace('\n', "; ");
            return Ok(vec![Finding::new(Rule::Environment, place, what)]);
        }
    };

    let mut findings = Vec::new();
    for mut message in messages {
        // The finding has the location, so remove it from the message.
        let location = message.location.take();
        let message_place = match location {
            Some(location) => location_in_solution(course, exercise, location).to_string(),
            None => place.clone(),
        };
        let what = format_diagnostic(&message);
        findings.push(Finding::new(Rule::Clippy, message_place, what));
    }
    Ok(findings)
}

/// Maps a location back to the solution, which was compiled at the stub's path.
fn location_in_solution(course: &Course, exercise: &Exercise, mut location: Location) -> Location {
    if let Some(name) = location.path_from(&exercise.dir())
        && exercise.files.iter().any(|file| file == name)
    {
        location.path = format!("{}/{name}", course.solution_dir_of(exercise, name));
    }
    location
}

#[cfg(test)]
mod tests {
    use super::first_difference;

    #[test]
    fn finds_the_first_differing_line() {
        assert_eq!(first_difference("a\nb\n", "a\nb\n"), None);
        assert_eq!(first_difference("a\nb\n", "a\nc\n"), Some(2));
        assert_eq!(first_difference("a\nb", "a\nb\n"), Some(3));
    }
}
