//! Tests that Conduit's hints and statements suit the learner's language and framework.

use std::fs;

use backlings_course::project::Stack;
use backlings_course::{Course, File};

use crate::support::pty::Terminal;
use crate::support::{TestProject, assert_has, write};

fn python_learner() -> TestProject {
    TestProject::official(&["--roadmap=junior", "--minimal", "--language=python"])
}

#[test]
fn a_project_that_switches_to_fastapi_gets_its_hints() {
    let project = python_learner();
    for _ in 0..4 {
        project.succeed(&["hint", "conduit_logs"]);
    }
    let seen_hints = || project.unwrapped(&["hint", "conduit_logs", "--again"]);
    assert_has(&seen_hints(), "@app.after_request");

    let main = project.workspace().join("projects/conduit/main.py");
    write(&main, "from fastapi import FastAPI\n");

    let hints = seen_hints();
    assert_has(&hints, "@app.middleware");
    assert!(!hints.contains("Flask"), "{hints}");
}

#[test]
fn watch_mode_notices_a_switch_to_fastapi() {
    let project = TestProject::course(&[]);
    project.write_project_course();
    let path = project
        .course_dir()
        .join("exercises/01_basics/one/exercise.toml");
    let settings = fs::read_to_string(&path).unwrap();
    let hints = "hints = [{ text = 'Add a route.', fastapi = 'Start Uvicorn.' }, ";
    write(&path, &settings.replace("hints = [", hints));
    assert!(project.init(&[]).status.success());
    project.succeed(&["reset", "one", "--language", "sh"]);
    project.reuse_counter_tests();

    let terminal = Terminal::run(&project.workspace(), project.command(&["watch", "one"]));
    terminal.wait_for_text("Not started");
    let config = "language = 'python'\nstart = ['sh', 'main.sh']\n";
    write(&project.own("backlings.toml"), config);
    write(&project.own("requirements.txt"), "fastapi\n");

    terminal.send("h");
    terminal.wait_for_text("Start Uvicorn.");
}

#[test]
fn fastapi_is_detected_from_an_import_or_a_dependency() {
    for (name, text, expected) in [
        ("app/main.py", "import fastapi", Stack::FastApi),
        ("requirements.txt", "FastAPI==1.0", Stack::FastApi),
        ("pyproject.toml", "  \"fastapi>=1\",", Stack::FastApi),
        ("app/main.py", "# import fastapi", Stack::Unknown),
        ("notes.md", "fastapi next time", Stack::Unknown),
    ] {
        let stack = Stack::of_project(&[File::new(name, text)]);
        assert_eq!(stack, expected, "{name}: {text}");
    }
}

#[test]
fn no_hint_for_fastapi_is_about_flask_or_its_libraries() {
    const FLASK_TERMS: &str = "flask gunicorn marshmallow blueprint create_app errorhandler \
        before_request after_request request.args request.get_ url_rule fields.string partial=true";

    let course = Course::in_repository();
    for stage in course.all_stages("conduit") {
        for hint in &stage.hints {
            let text = hint.text_for(Stack::FastApi).to_lowercase();
            for term in FLASK_TERMS.split(' ') {
                assert!(!text.contains(term), "{}: {text}", stage.name);
            }
        }
    }
}

#[test]
fn the_database_setup_is_in_the_projects_language() {
    let project = python_learner();
    let first_part = || project.unwrapped(&["show", "conduit_database"]);

    let text = first_part();
    assert_has(&text, "standard library");
    assert!(!text.contains("rusqlite"), "{text}");

    project.succeed(&["reset", "conduit_health", "--language=rust"]);
    assert_has(&first_part(), "cargo add rusqlite");
}
