//! Checks that a program which the machine kills or can't run is never the learner's failure.

use std::fs;

use super::fixture::{bin, command, install_fake_redis, lab, result, run};
use super::save_answer;
use crate::support::installers::{SERVERS, with_servers};
use crate::support::kit::REPORT_EVENT;
use crate::support::scripts::write_script;
use crate::support::{Exercise, TestProject, assert_has};

fn project_with(tests: &str) -> TestProject {
    let project = TestProject::new(&[lab("cache", "redis", tests)]);
    install_fake_redis(&project);
    save_answer(&project, "cache", 42);
    project
}

#[track_caller]
fn assert_environment_error(project: &TestProject, (code, text): &(i32, String), cause: &str) {
    assert_eq!(*code, 3, "{text}");
    assert_has(text, cause);

    let history = fs::read_to_string(project.workspace().join(".backlings/history.jsonl"));
    assert!(!history.unwrap_or_default().contains("tests_failed"));
}

const REPORTS_A_CRASH: &str = r#"
#[test]
fn crashes() {
    let log = r"panic: no query log\ngoroutine 1 [running]:\nmain.main()\n";
    report(&format!("{{'event':'program_failed','problem':'Prometheus stopped','log':'{log}'}}"));
    panic!("connection reset");
}
"#;

#[test]
fn a_crash_that_the_tests_report_is_shown_with_its_cause() {
    let project = project_with(&[REPORTS_A_CRASH, REPORT_EVENT].concat());
    let result = run(&project, &["run", "cache"]);
    assert_environment_error(&project, &result, "panic: no query log");
    assert!(!result.1.contains("main.main"), "{}", result.1);
}

#[test]
fn only_a_lab_can_report_a_crash() {
    let mut exercise = Exercise::answer("plain");
    exercise.files[1].1 = [REPORTS_A_CRASH, REPORT_EVENT].concat();
    let project = TestProject::new(&[exercise]);
    assert_eq!(run(&project, &["run", "plain"]).0, 1);
}

/// The server's data takes longer to delete than the test takes to fail.
const KILLS_THE_SERVER: &str = r#"
#[test]
fn loses_the_server() {
    let starts = std::fs::read_to_string(std::env::var("STARTS").unwrap()).unwrap();
    let (pid, dir) = starts.trim().split_once(' ').unwrap();
    for file in 0..3000 {
        std::fs::write(format!("{dir}/{file}"), "").unwrap();
    }
    std::process::Command::new("sh").args(["-c", &format!("kill -9 {pid}")]).status().unwrap();

    let url = std::env::var("BACKLINGS_REDIS_URL").unwrap();
    loop {
        std::net::TcpStream::connect(url.rsplit('@').next().unwrap()).unwrap();
    }
}
"#;

#[test]
fn a_server_that_is_killed_just_before_the_tests_end_is_noticed() {
    let project = project_with(KILLS_THE_SERVER).unconfined();
    let mut command = command(&project, &["run", "cache"]);
    command.env("STARTS", bin(&project).join("starts"));
    let result = result(&command.output().unwrap());
    assert_environment_error(&project, &result, "redis-server was killed");
}

/// A workspace may be in a shared folder, which has neither sockets nor mapped files.
#[test]
fn a_labs_temporary_files_are_outside_the_workspace() {
    let project = project_with(
        r#"#[test]
        fn is_outside() {
            assert!(!std::env::temp_dir().iter().any(|name| name == ".backlings"));
        }"#,
    );
    let (code, text) = run(&project, &["run", "cache"]);
    assert_eq!(code, 0, "{text}");
}

#[test]
#[ignore = "needs outside tools"]
fn deep_prometheus_that_is_killed_or_crashes_is_an_environment_error() {
    const LAB: &str = "prom_scrape_and_page";
    let project = TestProject::course(&[]);
    project.succeed(&["init", "workspace", "--no-git"]);

    let course = backlings::official::course().unwrap();
    let lab = course.exercise(LAB).unwrap();
    for file in course.solution(lab).unwrap() {
        let path = project.workspace().join(lab.dir()).join(&file.name);
        fs::write(path, &file.bytes).unwrap();
    }

    // A file is where Prometheus wants its data directory.
    for (fault, cause) in [("kill -9 $$", "was killed"), (": >data", "not a directory")] {
        let real = SERVERS.join("prometheus");
        let script = format!("[ $1 = --version ] || {fault}\nexec {real:?} \"$@\"");
        write_script(&bin(&project).join("prometheus"), &script);

        let dirs = format!("{}:{}", bin(&project).display(), SERVERS.display());
        let mut command = with_servers(&project, &["run", LAB]);
        command.env("BACKLINGS_SERVER_PATH", dirs);
        assert_environment_error(&project, &result(&command.output().unwrap()), cause);
    }
}
