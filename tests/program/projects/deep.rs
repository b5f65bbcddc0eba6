//! Takes the official project through its stages in the languages other than Rust, which shows that
//! the tests are neutral. `dev check` covers the Rust reference where its servers are installed, and the
//! last tests here install them. This needs Python and micromamba.

use std::fs;

use backlings_course::{Course, Language};

use super::fixture::learner::Learner;
use crate::support::installers::{SERVERS, go_env};
use crate::support::{TestProject, assert_has, stderr, stdout};

/// Returns the stages of the first part, which need no server.
fn stages(course: &Course) -> Vec<&str> {
    let all = course.exercises().iter();
    let stages = all.filter(|it| it.project() == Some("conduit") && it.needs().servers.is_empty());
    stages.map(|stage| stage.name.as_str()).collect()
}

#[test]
#[ignore = "needs outside tools"]
fn deep_projects_pass_in_python_and_explain_a_broken_service() {
    let learner = Learner::new("python", Vec::new());
    learner.pass(&stages(&backlings::official::course().unwrap()));

    // gunicorn runs this file before it does anything else.
    let workspace = learner.project.workspace();
    let main = workspace.join("projects/conduit/gunicorn.conf.py");
    let listen = "import os, socket, time\nlistener = socket.create_server((\"127.0.0.1\", PORT))\n\
        time.sleep(600)\n";
    for (code, message) in [
        ("def broken(:\n".into(), "SyntaxError"),
        (
            "raise KeyError('no such setting')\n".into(),
            "no such setting",
        ),
        (
            listen.replace("PORT", "int(os.environ['PORT'])"),
            "timed out after",
        ),
        (
            listen.replace("PORT", "0"),
            "but it has to listen on the port",
        ),
    ] {
        fs::write(&main, code).unwrap();
        assert_has(&learner.run(1, &["run", "conduit_health"]), message);
    }
}

#[test]
#[ignore = "needs outside tools"]
fn deep_projects_pass_in_go() {
    let course = backlings::official::course().unwrap();
    let stages = stages(&course);
    let learner = Learner::new("go", go_env());
    learner.pass(&stages);

    // The builds have changed neither go.mod nor go.sum.
    let last = course.exercise(stages.last().unwrap()).unwrap();
    let dir = learner.project.workspace().join("projects/conduit");
    for file in course.reference_after(last, Language::Go).unwrap() {
        if file.name.starts_with("go.") {
            assert_eq!(
                fs::read_to_string(dir.join(&file.name)).unwrap(),
                file.text()
            );
        }
    }
}

/// Passes every stage of the second and third parts with its reference in `language`.
fn assert_server_stages_pass(language: Language, mut env: Vec<(String, String)>) {
    let course = backlings::official::course().unwrap();
    let mut stages = course.all_stages("conduit");
    stages.retain(|it| !it.needs().servers.is_empty());
    for stage in &stages {
        // `solution` would fall back to the Rust reference.
        assert!(course.has_reference(stage, language), "{}", stage.name);
    }
    env.push((
        "BACKLINGS_SERVER_PATH".into(),
        SERVERS.display().to_string(),
    ));
    let names = Vec::from_iter(stages.iter().map(|it| it.name.as_str()));
    Learner::new(language.name(), env).pass_references(&names);
}

#[test]
#[ignore = "needs outside tools"]
fn deep_server_stages_pass_in_python() {
    assert_server_stages_pass(Language::Python, Vec::new());
}

#[test]
#[ignore = "needs outside tools"]
fn deep_server_stages_pass_in_go() {
    assert_server_stages_pass(Language::Go, go_env());
}

#[test]
#[ignore = "needs outside tools"]
fn deep_production_stages_pass_on_real_servers() {
    let course = backlings::official::course().unwrap();
    let last = course.stages("conduit").pop().unwrap();
    assert!(!last.needs().servers.is_empty(), "{}", last.name);
    let project = TestProject::course(&[]);
    project.succeed(&["init", "workspace", "--no-git", "--roadmap=mid"]);
    project.succeed(&["solution", &last.name, "--spoil", "--take"]);
    let mut run = crate::support::installers::with_servers(&project, &["run", &last.name]);
    let output = run.output().unwrap();
    assert!(
        output.status.success(),
        "{}{}",
        stdout(&output),
        stderr(&output)
    );
}
