//! Installs the real servers and runs labs against them. This needs micromamba.

use std::fs;
use std::process::Command;

use super::fixture::result;
use super::{lab, save_answer};
use crate::support::decoy::Decoy;
use crate::support::installers::{SERVERS, with_servers};
use crate::support::pty::Terminal;
use crate::support::{TestProject, stderr, stdout};

/// Each run checks that the server is clean, and then leaves paused replay, a schema, a database,
/// a setting and a key behind.
const UNTIDY_TESTS: &str = r#"
fn client(program: &str, password: (&str, &str), args: &[&str]) -> String {
    let mut command = std::process::Command::new(program);
    let output = command.envs([password]).args(args).output().unwrap();
    assert!(output.status.success(), "{output:?}");
    String::from_utf8(output.stdout).unwrap().trim().into()
}

fn password_and_server(url: &str) -> (&str, &str) {
    let (login, server) = url.split_once('@').unwrap();
    (login.rsplit(':').next().unwrap(), server)
}

#[test]
fn untidy() {
    if let Ok(primary) = std::env::var("BACKLINGS_POSTGRES_URL") {
        let replica = std::env::var("BACKLINGS_POSTGRES_REPLICA_URL").unwrap();
        let sql = |url: &str, sql: &str| {
            let (password, server) = password_and_server(url);
            let url = format!("postgres://postgres@{server}");
            client("psql", ("PGPASSWORD", password), &["-XAtc", sql, &url])
        };
        assert_eq!(sql(&replica, "SELECT pg_is_wal_replay_paused()"), "f");
        sql(&primary, "CREATE SCHEMA leftover");
        sql(&primary, "CREATE DATABASE leftover");
        sql(&primary, "ALTER DATABASE postgres SET default_transaction_read_only = on");
        let written = sql(&primary, "SELECT pg_current_wal_lsn()");
        while sql(&replica, &format!("SELECT pg_last_wal_replay_lsn() >= '{written}'")) != "t" {}
        sql(&replica, "SELECT pg_wal_replay_pause()");
    } else {
        let url = std::env::var("BACKLINGS_REDIS_URL").unwrap();
        let (password, server) = password_and_server(&url);
        let args = ["-u", &format!("redis://{server}"), "INCR", "runs"];
        assert_eq!(client("redis-cli", ("REDISCLI_AUTH", password), &args), "1");
    }
    assert_eq!(super::answer(), 42);
}
"#;

#[test]
#[ignore = "needs outside tools"]
fn deep_labs_start_every_run_with_a_clean_server() {
    for server in ["postgres-replica", "redis"] {
        let project = TestProject::new(&[lab("untidy", server, UNTIDY_TESTS)]);
        save_answer(&project, "untidy", 1);
        let watch = Terminal::run(&project.workspace(), with_servers(&project, &["watch"]));
        let url = |screen: String| {
            let mut words = screen.split_whitespace();
            words
                .find(|word| word.contains("127.0.0.1:"))
                .unwrap()
                .to_string()
        };
        let finished = |answer: &str| {
            url(watch.wait_for(answer, |it| it.contains(answer) && it.contains("Server:")))
        };
        let first = finished("left: 1");
        save_answer(&project, "untidy", 2);
        assert_eq!(finished("left: 2"), first, "{server} was restarted");
    }
}

#[test]
#[ignore = "needs outside tools"]
fn deep_labs_pass_with_every_official_solution() {
    let (project, course) = (
        TestProject::course(&[]),
        backlings::official::course().unwrap(),
    );
    assert!(
        project
            .run(&["init", "workspace", "--no-git"])
            .status
            .success()
    );
    let labs = course
        .exercises()
        .iter()
        .filter(|it| it.lab_server().is_some());
    let labs: Vec<_> = labs.collect();
    assert!(!labs.is_empty());
    let decoy = Decoy::new();
    for lab in labs {
        for file in course.solution(lab).unwrap() {
            let path = project.workspace().join(lab.dir()).join(&file.name);
            fs::write(path, &file.bytes).unwrap();
        }
        let mut command = with_servers(&project, &["run", &lab.name]);
        decoy.configure_labs(&mut command, &project.path().join("decoy"));
        let (code, text) = result(&command.output().unwrap());
        assert_eq!(code, 0, "{}: {text}", lab.name);
    }
    decoy.assert_untouched();
}

#[test]
#[ignore = "needs outside tools"]
fn deep_labs_without_rust_pass_and_serve_their_data() {
    let (project, course) = (
        TestProject::course(&[]),
        backlings::official::course().unwrap(),
    );
    let init = ["init", "workspace", "--no-git", "--language", "python"];
    assert!(project.run(&init).status.success());
    let versions = course.exercises().iter().flat_map(|it| it.versions());
    for lab in versions.filter(|it| it.lab_server().is_some() && !it.needs().writes_rust()) {
        for file in course.solution(lab).unwrap() {
            let path = project.workspace().join(lab.dir()).join(&file.name);
            fs::write(path, &file.bytes).unwrap();
        }
        let (code, text) = result(
            &with_servers(&project, &["run", &lab.name])
                .output()
                .unwrap(),
        );
        assert_eq!(code, 0, "{}: {text}", lab.name);
    }

    let serve = with_servers(&project, &["serve", "pg_slow_database"]);
    let serve = Terminal::run(&project.workspace(), serve);
    assert!(!serve.wait_for_text("Start with").contains("cargo"));
    let output = serve.raw();
    let command = output.lines().find(|line| line.contains(" psql "));
    let sql = "SELECT (SELECT calls FROM pg_stat_statements WHERE query LIKE '%JOIN order_items%'),
               (SELECT count(*) FROM pg_stat_activity WHERE wait_event_type = 'Lock')";
    let script = format!(r#"{} -XAtc "$1""#, command.unwrap().trim());
    let mut shell = Command::new("/bin/sh");
    shell.env_clear().env("PATH", &*SERVERS);
    let found = shell.args(["-c", &script, "sh", sql]).output().unwrap();
    assert_eq!(stdout(&found).trim(), "200|2", "{}", stderr(&found));
}
