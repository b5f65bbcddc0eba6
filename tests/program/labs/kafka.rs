//! Tests how Kafka and its Java are found, with fake installations, and runs the real broker.

use std::fs;
use std::os::unix::fs::symlink;
use std::path::Path;
use std::process::Command;

use serde_json::Value;

use super::fixture::{bin, command, lab, result};
use super::save_answer;
use crate::support::installers::with_servers;
use crate::support::pty::Terminal;
use crate::support::scripts::write_script;
use crate::support::{TestProject, write};

fn project() -> TestProject {
    TestProject::new(&[lab("events", "kafka", "")])
}

/// Creates the files of Apache's archive that backlings looks at.
fn unpack_archive(dir: &Path, version: &str) {
    write_script(&dir.join("bin/kafka-server-start.sh"), "");
    write(&dir.join(format!("libs/kafka_2.13-{version}.jar")), "");
}

fn install_java(home: &Path, version: &str) {
    let script = format!("echo 'openjdk version \"{version}\"' >&2");
    write_script(&home.join("bin/java"), &script);
}

/// Returns a command that can't find the machine's own Java.
fn isolated(project: &TestProject, args: &[&str]) -> Command {
    let mut command = command(project, args);
    command.env("PATH", bin(project)).env_remove("JAVA_HOME");
    command
}

fn list(project: &TestProject) -> Command {
    isolated(project, &["list", "--format=json"])
}

fn is_skipped(list: &mut Command) -> bool {
    let report: Value = serde_json::from_slice(&list.output().unwrap().stdout).unwrap();
    let lab = &report["exercises"][0];
    assert_eq!(lab["server"], "kafka");
    lab["skipped"].as_bool().unwrap()
}

#[track_caller]
fn assert_unavailable(project: &TestProject, problem: &str) {
    assert!(is_skipped(&mut list(project)));

    let (code, run) = result(&isolated(project, &["run", "events"]).output().unwrap());
    assert_eq!(code, 3, "{run}");

    let mut doctor = isolated(project, &["doctor", "--format=json"]);
    let (_, doctor) = result(&doctor.output().unwrap());
    for (text, remedy) in [(run, "backlings doctor"), (doctor, "dist/kafka/")] {
        assert!(text.contains(problem) && text.contains(remedy), "{text}");
    }
}

#[test]
fn a_missing_incomplete_or_old_kafka_is_explained() {
    let project = project();
    assert_unavailable(&project, "Kafka was not found");

    write_script(&bin(&project).join("kafka-server-start.sh"), "");
    assert_unavailable(&project, "Kafka's JAR files");

    unpack_archive(project.path(), "3.9.1");
    assert_unavailable(&project, "3.9.1, but 4.0.0");
}

#[test]
fn a_missing_broken_or_old_java_is_explained() {
    let project = project();
    unpack_archive(project.path(), "4.3.1");
    assert_unavailable(&project, "Kafka needs Java");

    // macOS has such a stub when Java isn't installed.
    write_script(&bin(&project).join("java"), "exit 1");
    assert_unavailable(&project, "java -version` failed");

    install_java(project.path(), "11.0.2");
    assert_unavailable(&project, "11.0.2, but 17.0.0");

    let newer = project.path().join("jdk");
    install_java(&newer, "21");
    assert!(!is_skipped(list(&project).env("JAVA_HOME", newer)));
}

#[test]
fn apaches_archive_is_found_in_the_home_directory() {
    let project = project();
    let home = project.path().join("home [1]");
    unpack_archive(&home.join("kafka_2.13-4.3.1"), "4.3.1");
    install_java(project.path(), "17.0.15");

    let mut list = list(&project);
    list.env("HOME", home);
    assert!(is_skipped(&mut list));
    assert!(!is_skipped(list.env_remove("BACKLINGS_SERVER_PATH")));
}

#[test]
fn homebrews_kafka_gets_homebrews_java() {
    let project = project();
    let keg = project.path().join("Cellar/kafka/4.4.0");
    let wrapper = keg.join("bin/kafka-server-start");
    unpack_archive(&keg.join("libexec"), "4.4.0");
    write_script(&wrapper, "");
    fs::create_dir_all(bin(&project)).unwrap();
    symlink(wrapper, bin(&project).join("kafka-server-start")).unwrap();
    assert!(is_skipped(&mut list(&project)));

    install_java(&project.path().join("opt/openjdk"), "25");
    assert!(!is_skipped(&mut list(&project)));
}

/// Each run needs a group coordinator at once, and creates a topic that must not exist yet.
const UNTIDY_TESTS: &str = r#"
use std::io::{Read, Write};

fn call(api: u8, version: u8, body: &[u8]) -> Vec<u8> {
    let url = std::env::var("BACKLINGS_KAFKA_URL").unwrap();
    let mut stream = std::net::TcpStream::connect(url.strip_prefix("kafka://").unwrap()).unwrap();
    let request = [&[0, api, 0, version, 0, 0, 0, 0, 0, 0], body].concat();
    stream.write_all(&(request.len() as u32).to_be_bytes()).unwrap();
    stream.write_all(&request).unwrap();

    let mut size = [0; 4];
    stream.read_exact(&mut size).unwrap();
    let mut response = vec![0; u32::from_be_bytes(size) as usize];
    stream.read_exact(&mut response).unwrap();
    response.split_off(4)
}

#[test]
fn untidy() {
    const FIND_COORDINATOR: u8 = 10;
    const CREATE_TOPICS: u8 = 19;
    const NO_ERROR: [u8; 2] = [0, 0];
    assert_eq!(call(FIND_COORDINATOR, 0, b"\0\x05group")[..2], NO_ERROR);

    let topics = b"\0\0\0\x01\0\x08leftover".as_slice();
    let partitions = 3_i32.to_be_bytes();
    let replicas = 1_i16.to_be_bytes();
    let empty = [0; 4];
    let timeout_ms = 60_000_i32.to_be_bytes();
    let request = [topics, &partitions, &replicas, &empty, &empty, &timeout_ms, &[0]].concat();
    assert_eq!(call(CREATE_TOPICS, 2, &request)[4 + topics.len()..][..2], NO_ERROR);

    // This asks to reset the settings of broker 1, as a dry run.
    const ALTER_CONFIGS: u8 = 33;
    const CLUSTER_AUTHORIZATION_FAILED: [u8; 2] = [0, 31];
    let request = b"\0\0\0\x01\x04\0\x011\0\0\0\0\x01";
    assert_eq!(call(ALTER_CONFIGS, 0, request)[8..10], CLUSTER_AUTHORIZATION_FAILED);

    assert_eq!(super::answer(), 42);
}
"#;

#[test]
#[ignore = "needs outside tools"]
fn deep_labs_keep_kafka_running_and_delete_its_topics() {
    let project = TestProject::new(&[lab("untidy", "kafka", UNTIDY_TESTS)]);
    save_answer(&project, "untidy", 1);
    let watch = Terminal::run(&project.workspace(), with_servers(&project, &["watch"]));
    let url_after = |failure: &str| {
        let screen = watch.wait_for(failure, |it| {
            it.contains(failure) && it.contains("Server: ")
        });
        let mut words = screen.split_whitespace();
        let url = words.find(|word| word.contains("kafka://"));
        url.unwrap().to_string()
    };

    let first = url_after("left: 1");
    save_answer(&project, "untidy", 2);
    assert_eq!(url_after("left: 2"), first, "Kafka was restarted");
}
