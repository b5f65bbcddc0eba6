//! Gives the files that the simulators pass to the real tools, which must accept them too.
//!
//! Those files are the solutions, and the other right answers in `answers/EXERCISE/NAME`. An answer
//! has only the files that differ from the solution. One for the Python or Go version of an exercise
//! is named `NAME.python` or `NAME.go`.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use backlings_course::{Course, Exercise, Language};
use serde_json::{Value, json};

use super::deep::{RUST_EXERCISES, TOOLS, check_near, solve_version, workspace_in};
use crate::support::decoy::Decoy;
use crate::support::installers::keep_dependencies;
use crate::support::{TestProject, for_each_file, stderr, write};

/// A right answer other than the solution.
struct Answer {
    dir: PathBuf,
    language: Language,
    exercise: Exercise,
}

fn subdirectories(dir: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(dir).unwrap();
    let mut dirs = Vec::from_iter(entries.map(|entry| entry.unwrap().path()));
    dirs.retain(|path| path.is_dir());
    dirs.sort();
    dirs
}

/// Returns the version of an exercise that a learner who writes `language` gets.
fn version_for(exercise: &Exercise, language: Language) -> Option<Exercise> {
    exercise.in_language(exercise.pick_version(&[language])?)
}

fn answers(course: &Course) -> Vec<Answer> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/program/real_tools/answers");

    let mut answers = Vec::new();
    for exercise_dir in subdirectories(&root) {
        let name = exercise_dir.file_name().unwrap().to_str().unwrap();
        let exercise = course.exercise(name).unwrap();
        assert!(!exercise.edits_project(), "{name} is a project's stage");

        for dir in subdirectories(&exercise_dir) {
            let suffix = dir.extension().and_then(|suffix| suffix.to_str());
            let language = suffix.map_or(Language::Rust, Language::from_name);
            let Some(exercise) = version_for(exercise, language) else {
                panic!("{}: {name} has no such version", dir.display());
            };
            answers.push(Answer {
                dir,
                language,
                exercise,
            });
        }
    }
    answers
}

/// Returns the report of the judge, and of the real tool if the exercise has one.
fn submit(project: &TestProject, course: &Course, answer: &Answer) -> Value {
    let exercise = &answer.exercise;
    solve_version(project, course, exercise);

    let destination = project.workspace().join(exercise.dir());
    let mut added = Vec::new();
    for_each_file(&answer.dir, &mut |file| {
        let copy = destination.join(file.strip_prefix(&answer.dir).unwrap());
        if !copy.exists() {
            added.push(copy.clone());
        }
        write(&copy, &fs::read_to_string(file).unwrap());
    });

    let mut command = project.command(&["run", &exercise.name, "--format=json"]);
    command.args(exercise.real.is_some().then_some("--real"));
    command.env(
        "PATH",
        format!("{}:{}", *TOOLS, std::env::var("PATH").unwrap()),
    );
    let output = command.output().unwrap();

    for file in added {
        fs::remove_file(file).unwrap();
    }
    serde_json::from_slice(&output.stdout).unwrap_or_else(|_| panic!("{}", stderr(&output)))
}

#[test]
#[ignore = "needs outside tools"]
fn deep_real_tools_accept_every_solution() {
    let (course, decoy) = (backlings::official::course().unwrap(), Decoy::new());

    let mut checked = BTreeSet::new();
    for language in Language::KNOWN {
        let project = workspace_in(language);
        let exercises = course.exercises().iter();
        for version in exercises.filter_map(|it| version_for(it, language)) {
            let name = version.name.as_str();
            let is_simulated = version.real.is_some()
                && !version.edits_project()
                && !RUST_EXERCISES.contains(&name);
            if !is_simulated || !checked.insert(version.version_key()) {
                continue;
            }

            solve_version(&project, &course, &version);
            let report = check_near(&decoy, &project, name);
            assert_eq!(
                report["verdict"], "passed",
                "{name} in {language:?}: {report:#}"
            );
            assert_eq!(report["messages"], json!([]), "{name} in {language:?}");
        }
    }
    assert!(checked.len() >= 24, "{checked:?}");
}

#[test]
#[ignore = "needs outside tools"]
fn deep_real_tools_and_the_judge_accept_every_right_answer() {
    let course = backlings::official::course().unwrap();
    let answers = answers(&course);
    assert!(!answers.is_empty());

    let mut rejections = Vec::new();
    for language in Language::KNOWN {
        let project = workspace_in(language);
        keep_dependencies(&project.workspace(), "right-answers");
        for answer in answers.iter().filter(|it| it.language == language) {
            let report = submit(&project, &course, answer);
            let tool_agrees =
                answer.exercise.real.is_none() || report["real"]["verdict"] == "passed";
            if report["verdict"] != "passed" || !tool_agrees {
                rejections.push(format!("{}: {report:#}", answer.dir.display()));
            }
        }
    }
    assert!(rejections.is_empty(), "{}", rejections.join("\n"));
}
