//! Tests that a save doesn't compile the tests again if they only read the answer when they run.

use std::fs;

use crate::support::{TestProject, assert_has, write};

const DESIGN: &str = "design_url_shortener";

#[test]
fn a_changed_answer_gets_its_verdict_without_the_compiler() {
    let project = TestProject::official(&["--roadmap=junior", "--language", "python"]);
    let log = project.path().join("log");
    let run = || {
        write(&log, "");
        let mut command = project.command(&["run", DESIGN]);
        let status = command.env("BACKLINGS_LOG", &log).output().unwrap().status;
        (status.code(), fs::read_to_string(&log).unwrap())
    };
    let compilation = format!("--crate-name {DESIGN}");

    let (code, first_log) = run();
    assert_eq!(code, Some(1));
    assert_has(&first_log, &compilation);

    let course = backlings::official::course().unwrap();
    let exercise = course.exercise(DESIGN).unwrap();
    for file in course.solution(exercise).unwrap() {
        let path = project.workspace().join(exercise.dir()).join(&file.name);
        write(&path, &file.text());
    }

    let (code, second_log) = run();
    assert_eq!(code, Some(0));
    assert!(!second_log.contains(&compilation), "{second_log}");
}
