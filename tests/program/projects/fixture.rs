//! A course with one ordinary exercise and a project of three stages that needs no crates.
//!
//! The project is an HTTP service in Rust, or a shell script. Stage N's test asks it for the name of
//! the number N.

use std::fs;
use std::path::PathBuf;

use crate::support::{Exercise, TestProject, stderr, write};

pub const STAGES: [&str; 3] = ["one", "two", "three"];

/// Starts the service, and reads its response to a request or, from a script, its output.
const TESTS: &str = r#"use std::io::{BufRead, BufReader, Read, Write};
use std::process::{Command, Stdio};

#[test]
fn names_the_number() {
    let start = std::env::var("BACKLINGS_PROJECT_START").unwrap();
    let mut words = start.lines();
    let mut service = Command::new(words.next().unwrap())
        .args(words)
        .current_dir(std::env::var("BACKLINGS_PROJECT_DIR").unwrap())
        .env("PORT", "0")
        .stdout(Stdio::piped())
        .spawn()
        .unwrap();
    let mut reply = String::new();
    let mut output = BufReader::new(service.stdout.take().unwrap());
    output.read_line(&mut reply).unwrap();
    if let Some(address) = reply.trim().strip_prefix("listening on ") {
        let mut stream = std::net::TcpStream::connect(address).unwrap();
        stream.write_all(b"GET / HTTP/1.0\r\n\r\n").unwrap();
        reply.clear();
        stream.read_to_string(&mut reply).unwrap();
    }
    service.kill().unwrap();
    service.wait().unwrap();
    let stage = std::env::var("BACKLINGS_STAGE").unwrap();
    println!("Log: thread 'main' panicked at src/main.rs:1:1:\n     the service's own panic");
    (1..=25).for_each(|line| println!("detail {line} of {stage}"));
    assert!(reply.contains("hello"), "the greeting is missing");
    assert!(reply.contains("NAME"), "NAME is missing");
}
"#;

/// Returns a Rust service that responds with the greeting from its environment and `names`.
pub fn rust(names: &str) -> String {
    format!(
        r#"use std::io::{{BufRead, BufReader, Write}};

fn main() -> std::io::Result<()> {{
    let variable = |name| std::env::var(name).unwrap_or_default();
    let listener = std::net::TcpListener::bind(format!("127.0.0.1:{{}}", variable("PORT")))?;
    println!("listening on {{}}", listener.local_addr()?);
    for stream in listener.incoming() {{
        let mut stream = stream?;
        let lines = BufReader::new(&stream).lines().map_while(Result::ok);
        lines.take_while(|line| !line.is_empty()).for_each(drop);
        let (greeting, names) = (variable("GREETING"), "{names}");
        let _ = write!(stream, "HTTP/1.0 200 OK\r\n\r\n{{greeting}} {{names}}");
    }}
    Ok(())
}}
"#
    )
}

/// Returns a script that prints the greeting from its environment and `names`.
pub fn script(names: &str) -> String {
    format!("#!/bin/sh\necho \"$GREETING {names}\"\n")
}

const RUST_CONFIG: &str =
    "language = \"rust\"\nbuild = [\"cargo\", \"build\"]\nstart = [\"target/debug/counter\"]\n";
pub const MANIFEST: &str = "[workspace]\n\n[package]\nname = \"counter\"\nedition = \"2024\"\n\n\
    [profile.dev]\ndebug = false\n";
pub const SH_CONFIG: &str =
    "language = \"sh\"\nbuild = [\"sh\", \"-n\", \"main.sh\"]\nstart = [\"./main.sh\"]\n";

/// Returns the diff between two versions of a file. An empty `old` creates the file.
pub fn diff(name: &str, old: &str, new: &str) -> String {
    let from = if old.is_empty() {
        "/dev/null".into()
    } else {
        format!("a/{name}")
    };
    let patch = diffy::create_patch(old, new).to_string();
    let hunks = &patch[patch.find("@@").unwrap()..];
    format!("--- {from}\n+++ b/{name}\n{hunks}")
}

fn stage(index: usize) -> Exercise {
    stage_of("counter", &STAGES, index)
}

/// Returns one of the `stages` of a project like the one in this course.
pub fn stage_of(project: &str, stages: &[&'static str], index: usize) -> Exercise {
    let name = stages[index];
    let (before, after) = (stages[..index].join(" "), stages[..=index].join(" "));
    let keys = format!("kind = \"stage\"\nproject = \"{project}\"\n");
    let mut stage = Exercise::answer(name).with_toml(&keys);
    stage.files = vec![
        ("README.md".into(), format!("# Count\n\nMention {name}.\n")),
        ("tests.rs".into(), TESTS.replace("NAME", name)),
    ];
    let rust_changes = diff("src/main.rs", &rust(&before), &rust(&after));
    stage.solution[0] = ("rust.diff".into(), rust_changes);
    // The script's reference ends one stage early.
    if index < 2 {
        let changes = diff("main.sh", &script(&before), &script(&after));
        stage.solution.push(("sh.diff".into(), changes));
    }
    if index == 0 {
        let rust = diff(".gitignore", "", "/target\n")
            + &diff("Cargo.toml", "", MANIFEST)
            + &diff("backlings.toml", "", RUST_CONFIG)
            + &diff("src/main.rs", "", &rust(""));
        let sh = diff("backlings.toml", "", SH_CONFIG) + &diff("main.sh", "", &script(""));
        stage.files.push(("starter/rust.diff".into(), rust));
        stage.files.push(("starter/sh.diff".into(), sh));
    }
    stage
}

impl TestProject {
    /// Writes the course, whose exercises are `one`, `two`, `plain` and `three`.
    pub fn write_project_course(&self) {
        self.write_project_course_with(Vec::new());
    }

    /// Writes the course with `extra` exercises after `one`.
    pub fn write_project_course_with(&self, extra: Vec<Exercise>) {
        let mut exercises = vec![stage(0)];
        exercises.extend(extra);
        exercises.extend([stage(1), Exercise::answer("plain"), stage(2)]);
        self.write_course(&exercises);
        let path = self.course_dir().join("info.toml");
        let info = fs::read_to_string(&path).unwrap();
        let project = "[[project]]\nname = \"counter\"\nlanguages = [\"rust\", \"sh\"]\n\
            env = { GREETING = \"hello\" }\nvariables = [\"PORT\", \"STORE_*\"]\n";
        write(&path, &format!("house_rules = []\n{info}\n{project}"));
    }

    /// Creates a workspace whose project is the Rust starter.
    pub fn with_project() -> Self {
        let project = Self::course(&[]);
        project.write_project_course();
        let output = project.init(&[]);
        assert!(output.status.success(), "init: {}", stderr(&output));
        project
    }

    /// Creates a workspace whose project is the shell script, which builds much faster.
    pub fn with_script_project() -> Self {
        let project = Self::with_project();
        project.succeed(&["reset", "one", "--language", "sh"]);
        project
    }

    /// Returns the path of a file in the learner's project.
    pub fn own(&self, name: &str) -> PathBuf {
        self.workspace().join("projects/counter").join(name)
    }

    pub fn read_own(&self, name: &str) -> String {
        fs::read_to_string(self.own(name)).unwrap()
    }
}
