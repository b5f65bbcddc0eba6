//! Tests that a save doesn't compile the tests again if they only read the answer when they run.

use std::fs;

use backlings_course::{Course, Exercise, Language};

use crate::support::{TestProject, stderr, write};

const DESIGN: &str = "design_url_shortener";
const INCIDENT: &str = "incident_api_errors";

struct Run {
    has_passed: bool,
    has_compiled: bool,
}

#[test]
fn a_changed_answer_gets_its_verdict_without_the_compiler() {
    let project = TestProject::official(&["--roadmap=junior", "--language", "python"]);
    let first = run(&project, DESIGN);
    assert!(!first.has_passed && first.has_compiled);

    let course = backlings::official::course().unwrap();
    write_solution(&project, &course, course.exercise(DESIGN).unwrap());
    let second = run(&project, DESIGN);
    assert!(second.has_passed && !second.has_compiled);
}

#[test]
#[ignore = "needs outside tools"]
fn deep_incidents_compile_a_handover_again_for_a_new_seed_but_not_for_an_edit() {
    let project = TestProject::official(&["--roadmap=junior", "--language", "python"]);
    project.succeed(&["show", INCIDENT]);
    let course = backlings::official::course().unwrap();
    let incident = course.exercise(INCIDENT).unwrap();
    let handover = incident.in_language(Language::Any).unwrap();
    let dir = project.workspace().join(handover.dir());

    write_solution(&project, &course, &handover);
    write(&dir.join("seed.txt"), "0");
    assert!(run(&project, INCIDENT).has_passed);

    write(&dir.join("seed.txt"), "1");
    let with_another_cause = run(&project, INCIDENT);
    assert!(!with_another_cause.has_passed && with_another_cause.has_compiled);

    write(&dir.join("handover.txt"), "# An edit.\n");
    assert!(!run(&project, INCIDENT).has_compiled);
}

fn run(project: &TestProject, name: &str) -> Run {
    let log = project.path().join("log");
    write(&log, "");

    let mut command = project.command(&["run", name]);
    let output = command.env("BACKLINGS_LOG", &log).output().unwrap();
    let code = output.status.code();
    assert!(matches!(code, Some(0 | 1)), "{}", stderr(&output));

    let log = fs::read_to_string(&log).unwrap();
    Run {
        has_passed: code == Some(0),
        has_compiled: log.contains(&format!("--crate-name {name}")),
    }
}

fn write_solution(project: &TestProject, course: &Course, exercise: &Exercise) {
    for file in course.solution(exercise).unwrap() {
        let path = project.workspace().join(exercise.dir()).join(&file.name);
        write(&path, &file.text());
    }
}
