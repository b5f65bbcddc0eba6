//! Tests an installation that has prebuilt tests, on a machine without the Rust toolchain.

mod launchers;

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

use serde_json::Value;
use tempfile::TempDir;

use crate::projects::fixture::script;
use crate::support::pty::Terminal;
use crate::support::{Exercise, TestProject, assert_has, stderr, stdout, write};

/// Embeds the answer in each of the ways that `dev prebuild` has to adapt.
const TESTS: &str = r#"mod helper;

const ANSWER: &str = include_str!("answer.txt"); // A comment.
pub(crate) const BOTH: [&str; 2] = [
    include_str!("given.txt"),
    include_str!("answer.txt"),
];

#[test]
fn is_a_number() {
    include_str!("answer.txt").trim().parse::<u32>().unwrap();
}

#[test]
fn matches() {
    for text in BOTH {
        assert_eq!(text, "42\n", "{ANSWER} in {:?}", std::thread::current().name());
    }
    assert_eq!(concat!(include_str!("answer.txt"), "!"), "42\n!");
}

#[test]
fn is_short() {
    helper::pad();
    static TEXT: &str = include_str!("answer.txt");
    assert_ne!(TEXT, "");
    assert_eq!("42\n", crate::ANSWER);
    let sample = "
use crate::db;";
    assert_eq!(sample.len(), 15);
}

#[test]
#[ignore]
fn serve_until_stopped() {
    panic!("no server in {:?}", std::thread::current().name());
}
"#;

/// Panics inside the standard library, so the judge needs a backtrace to find the line.
const HELPER: &str = r#"use crate::ANSWER;

pub fn pad() {
    let _ = "ab".repeat(if ANSWER.len() > 3 { usize::MAX } else { 1 });
}
"#;

/// Reads the answer as `kit/testing/learner-files` does.
const EXPLICIT: &str = r#"#[test]
fn matches() {
    let dir = std::env::var("BACKLINGS_ANSWER_DIR").unwrap();
    assert_eq!(std::fs::read_to_string(dir + "/answer.txt").unwrap(), "42\n");
}
"#;

/// Returns an exercise in which the learner edits `answer.txt`.
fn files_exercise(name: &'static str, provided: &[(&str, &str)]) -> Exercise {
    let names = provided.iter().map(|(name, _)| *name);
    let given = Vec::from_iter(names.filter(|name| *name != "tests.rs"));
    let toml = format!("kind = 'files'\nfiles = ['answer.txt']\ngiven = {given:?}\n");
    let files = provided.iter().chain(&[("answer.txt", "TODO\n")]);
    Exercise {
        files: Vec::from_iter(files.map(|&(name, text)| (name.into(), text.into()))),
        solution: vec![("answer.txt".into(), "42\n".into())],
        ..Exercise::answer(name).with_toml(&toml)
    }
}

/// Runs `dev prebuild` with a compiler that rejects unstable features.
fn prebuild(project: &TestProject, dir: &Path) -> String {
    let mut command = project.command(&["dev", "prebuild", "--track"]);
    command.arg(project.course_dir()).arg(dir);
    command.env(
        "PATH",
        crate::support::scripts::newer_rust(&project.path().join("rust")),
    );
    let output = command.output().unwrap();
    assert!(output.status.success(), "{}", stderr(&output));
    stdout(&output)
}

/// A workspace, and a copy of backlings that has the prebuilt tests of its course.
struct Installation {
    project: TestProject,
    dir: TempDir,
}

impl Installation {
    fn new() -> Self {
        let number = files_exercise(
            "number",
            &[
                ("tests.rs", TESTS),
                ("given.txt", "42\n"),
                ("helper.rs", HELPER),
            ],
        );
        let explicit = files_exercise("explicit", &[("tests.rs", EXPLICIT)]);
        let restarts = files_exercise(
            "restarts",
            &[(
                "tests.rs",
                "#[test]\nfn t() { std::env::current_exe().unwrap(); }",
            )],
        );
        let project = TestProject::course(&[]);
        project.write_project_course_with(vec![number, explicit, restarts]);
        let output = project.init(&[]);
        assert!(output.status.success(), "init: {}", stderr(&output));

        let dir = TempDir::new_in(env!("CARGO_TARGET_TMPDIR")).unwrap();
        let programs = dir.path();
        fs::hard_link(env!("CARGO_BIN_EXE_backlings"), programs.join("backlings")).unwrap();
        let built = prebuild(&project, programs);
        assert_has(&built, "5 exercises");
        assert_has(&built, "Left out restarts");
        // pipx and uv start backlings through a link, which can have another name.
        let bin = project.path().join("bin");
        fs::create_dir(&bin).unwrap();
        std::os::unix::fs::symlink(programs.join("backlings"), bin.join("backlings@next")).unwrap();
        std::os::unix::fs::symlink("/bin/sh", bin.join("sh")).unwrap();
        Self { project, dir }
    }

    fn without_rust(&self, args: &[&str]) -> Command {
        let bin = self.project.path().join("bin");
        let mut command = Command::new(bin.join("backlings@next"));
        command.current_dir(self.project.workspace());
        command.args(args).env("PATH", bin);
        command
    }

    fn run_without_rust(&self, code: i32, args: &[&str]) -> Output {
        let output = self.without_rust(args).output().unwrap();
        let text = stdout(&output) + &stderr(&output);
        assert_eq!(output.status.code(), Some(code), "{args:?}: {text}");
        output
    }

    fn verdict_without_rust(&self, code: i32, exercise: &str) -> Value {
        let output = self.run_without_rust(code, &["run", exercise, "--format=json"]);
        serde_json::from_slice(&output.stdout).unwrap()
    }

    /// Asserts that prebuilt and compiled tests fail in the same way, and returns the failures.
    fn same_failures(&self, exercise: &str) -> String {
        let prebuilt = self.verdict_without_rust(1, exercise);
        let (_, compiled) = self.project.verdict(exercise);
        for key in ["verdict", "passed", "failed", "failures"] {
            assert_eq!(prebuilt[key], compiled[key], "{key}");
        }
        prebuilt["failures"].to_string()
    }

    fn tests_program(&self) -> PathBuf {
        self.dir.path().join("backlings-tests")
    }

    fn answer(&self) -> PathBuf {
        self.project.folder("number").join("answer.txt")
    }
}

#[test]
fn prebuilt_tests_read_the_answer_and_give_the_same_verdicts() {
    let installed = Installation::new();
    write(&installed.answer(), "forty-two\n");
    let failures = installed.same_failures("number");
    for place in ["number/tests.rs:11:54", "number/helper.rs:4:"] {
        assert_has(&failures, place);
    }

    fs::write(installed.answer(), b"\xff\xfe4\x002\x00").unwrap();
    let prebuilt = installed.verdict_without_rust(1, "number");
    assert_eq!(
        prebuilt["verdict"],
        installed.project.verdict("number").1["verdict"]
    );
    assert_has(
        &prebuilt["messages"].to_string(),
        "answer.txt is not valid UTF-8",
    );

    write(&installed.answer(), "42\n");
    assert_eq!(installed.verdict_without_rust(0, "number")["passed"], 3);
    installed.run_without_rust(0, &["check", "number"]);

    // Another exercise has a failing test with this name.
    let filtered = ["run", "number", "--test=matches", "--format=json"];
    let output = installed.run_without_rust(0, &filtered);
    assert_eq!(
        serde_json::from_slice::<Value>(&output.stdout).unwrap()["passed"],
        1
    );
    let serve = installed.without_rust(&["serve", "number", "--port=0"]);
    Terminal::run(&installed.project.workspace(), serve)
        .wait_for_text("no server in Some(\"serve_until_stopped\")");

    let answer = installed.project.folder("explicit").join("answer.txt");
    write(&answer, "41\n");
    assert_has(&installed.same_failures("explicit"), "41");
    write(&answer, "42\n");
    installed.run_without_rust(0, &["run", "explicit"]);

    // Even a comment moves the locations of failures, so the tests have to be compiled again.
    let tests = "exercises/01_basics/number/tests.rs";
    let tests = installed.project.course_dir().join(tests);
    write(&tests, &format!("// A comment.\n{TESTS}"));
    let output = installed.run_without_rust(3, &["run", "number"]);
    assert_has(&stdout(&output), "https://rustup.rs");
    // The other exercises still match.
    installed
        .project
        .succeed(&["reset", "one", "--language=sh"]);
    installed.run_without_rust(1, &["run", "one"]);
}

#[test]
fn only_a_project_in_rust_needs_the_toolchain() {
    let installed = Installation::new();
    for in_rust in ["one", "plain"] {
        let output = installed.run_without_rust(3, &["run", in_rust]);
        assert_has(&stdout(&output), "https://rustup.rs");
    }
    installed.run_without_rust(0, &["reset", "one", "--language=sh"]);
    write(&installed.project.own("main.sh"), &script("two"));
    assert_has(&installed.same_failures("two"), "one::names_the_number");
    write(&installed.project.own("main.sh"), &script("one two"));
    assert_eq!(installed.verdict_without_rust(0, "two")["passed"], 2);
}

/// Another build in the same target directory can replace a crate that a recorded group depends on.
#[test]
fn prebuild_rebuilds_an_outdated_indirect_dependency() {
    let tests = "#[test]\nfn t() { assert_eq!(outer::ANSWER, 42); }\n";
    let exercise = files_exercise("number", &[("tests.rs", tests)]);
    let project = TestProject::course(&[exercise.with_toml("group = 'core'\n")]);
    let course = project.course_dir();
    let info = fs::read_to_string(course.join("info.toml")).unwrap();
    let group = "\n[[group]]\nname = 'core'\nabout = 'a crate'\ncrates = ['outer']\n";
    write(&course.join("info.toml"), &(info + group));
    let write_crate = |dir: &str, name: &str, dependencies: &str, code: &str| {
        let package = format!("[package]\nname = '{name}'\nedition = '2024'\n");
        let manifest = format!("{package}[dependencies]\n{dependencies}\n");
        write(&course.join(dir).join("Cargo.toml"), &manifest);
        write(&course.join(dir).join("src/lib.rs"), code);
    };
    write_crate("kit/inner", "inner", "", "pub const ANSWER: u32 = 42;");
    let (inner, code) = ("inner.path = '../inner'", "pub use inner::ANSWER;");
    write_crate("kit/outer", "outer", inner, code);
    let outer = "outer.path = '../../outer'\n[workspace]";
    write_crate("kit/groups/core", "group-core", outer, "");
    let mut lock = Command::new(env!("CARGO"));
    lock.args(["generate-lockfile", "--offline", "--quiet"]);
    lock.current_dir(course.join("kit/groups/core"));
    assert!(lock.status().unwrap().success());
    // `prebuild` writes a new compiler wrapper each time, which would invalidate the record.
    let prebuild = || {
        let mut command = project.command(&["dev", "prebuild", "programs", "--track"]);
        let output = command.arg(&course).output().unwrap();
        assert!(output.status.success(), "{}", stderr(&output));
    };
    prebuild();

    let mut remove = Command::new("find");
    remove.arg(course.join("target/backlings/cache/deps"));
    remove.args(["-name", "libinner-*", "-print", "-delete"]);
    assert_has(&stdout(&remove.output().unwrap()), "libinner-");
    prebuild();
}

#[test]
fn a_test_program_that_is_replaced_broken_or_missing_is_reported() {
    let installed = Installation::new();
    let (project, program) = (&installed.project, installed.tests_program());
    let by_hand = Command::new(&program).output().unwrap();
    assert!(by_hand.status.success());
    assert_has(&stdout(&by_hand), "This program is part of backlings");

    write(&installed.answer(), "41\n");
    let watch = installed.without_rust(&["watch", "number"]);
    let terminal = Terminal::run(&project.workspace(), watch);
    terminal.wait_for_text("matches");
    prebuild(
        &TestProject::course(&[Exercise::answer("other")]),
        project.path(),
    );
    fs::rename(project.path().join("backlings-tests"), &program).unwrap();
    write(&installed.answer(), "42\n");
    terminal.wait_for_text("was upgraded while");
    drop(terminal);

    installed.run_without_rust(0, &["reset", "one", "--language=sh"]);
    let is_reported = |problem: &str| {
        for args in [&["run", "number"][..], &["run", "one"], &["doctor"]] {
            let output = installed.run_without_rust(3, &[args, &["--format=json"]].concat());
            assert_has(&stdout(&output), &format!("backlings-tests {problem}"));
        }
    };
    fs::set_permissions(&program, fs::Permissions::from_mode(0o644)).unwrap();
    is_reported("doesn't run (Permission denied");
    fs::remove_file(&program).unwrap();
    is_reported("is missing");
    write(&program, "");
    fs::set_permissions(&program, fs::Permissions::from_mode(0o755)).unwrap();
    is_reported("doesn't run");
}
