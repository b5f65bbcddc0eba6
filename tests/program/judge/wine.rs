//! Builds `backlings.exe` and uses it under Wine, with a Windows Rust toolchain. The scripts in
//! `tools/cross` install the toolchains, and explain what to do if something else is missing.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};

use serde_json::Value;

use crate::support::pty::Terminal;
use crate::support::pty::eventually;
use crate::support::{Exercise, TestProject, processes_of, stderr, stdout, write};

const ROOT: &str = env!("CARGO_MANIFEST_DIR");

/// Returns a command that runs `program` in the environment that Wine needs.
fn with_wine(program: &str) -> Command {
    let mut command = Command::new(Path::new(ROOT).join("tools/cross/with-wine.sh"));
    command.arg(program).stdin(Stdio::null());
    command
}

#[track_caller]
fn assert_exit(output: &Output, code: i32) {
    let printed = stdout(output) + &stderr(output);
    assert_eq!(output.status.code(), Some(code), "{printed}");
}

/// The Windows build of backlings.
struct Exe(PathBuf);

impl Exe {
    fn build() -> Self {
        let mut cargo = with_wine("cargo");
        cargo.args(["build", "--locked", "--profile=test"]);
        cargo.arg("--target=x86_64-pc-windows-msvc");
        cargo.arg("--message-format=json-render-diagnostics");
        let output = cargo.current_dir(ROOT).output().unwrap();
        assert!(output.status.success(), "{}", stderr(&output));
        let executable = |line: &str| {
            let message: Value = serde_json::from_str(line).ok()?;
            message["executable"].as_str().map(PathBuf::from)
        };
        Self(stdout(&output).lines().find_map(executable).unwrap())
    }

    fn command(&self, args: &[&str]) -> Command {
        let mut command = with_wine("wine");
        command.arg(&self.0).args(args);
        command.env_remove("CARGO_PKG_NAME");
        command
    }

    /// Runs backlings in `dir`, asserts its exit code and returns its stdout.
    #[track_caller]
    fn run(&self, dir: &Path, args: &[&str], code: i32) -> String {
        let output = self.command(args).current_dir(dir).output().unwrap();
        assert_exit(&output, code);
        stdout(&output)
    }

    /// Judges an exercise whose `answer()` has the given body, and asserts the kind of verdict.
    #[track_caller]
    fn judge(&self, project: &TestProject, exercise: &str, body: &str, kind: &str) -> String {
        project.save(exercise, &answer(body));
        let args = ["run", exercise, "--format=json"];
        let json = self.run(&project.workspace(), &args, i32::from(kind != "passed"));
        let verdict: Value = serde_json::from_str(&json).unwrap();
        assert_eq!(verdict["verdict"], kind, "{json}");
        json
    }
}

fn answer(body: &str) -> String {
    format!("pub fn answer() -> u32 {{ {body} }}")
}

#[test]
#[ignore = "needs outside tools"]
fn deep_wine_enforces_limits_resets_and_watches() {
    let exe = Exe::build();
    let limited = |name, seconds: u32| {
        let limits = format!("[limits]\nseconds = {seconds}\nmemory_mb = 256\n");
        Exercise::answer(name).with_toml(&limits)
    };
    let project = TestProject::course(&[limited("first", 60), limited("endless", 2)]);
    let init = ["init", "workspace", "--no-git", "--track", "track"];
    exe.run(project.path(), &init, 0);
    enforces_limits(&exe, &project);
    resets_and_restores(&exe, &project);
    watches_for_saves(&exe, &project);
}

/// Also covers building the kit with the Windows version of cargo. Wine doesn't report a job's CPU
/// time, so every job looks idle, and the exercise has to be one whose tests finish quickly.
#[test]
#[ignore = "needs outside tools"]
fn deep_wine_solves_an_official_exercise() {
    let exe = Exe::build();
    let dir = tempfile::tempdir().unwrap();
    exe.run(dir.path(), &["init", "my course", "--no-git"], 0);
    let workspace = dir.path().join("my course");
    let stub = exe.run(&workspace, &["run", "tcp_rto"], 1);
    assert!(stub.contains("Not started"), "{stub}");
    let file = "03_computer_networks/tcp_rto/tcp_rto.rs";
    let solution = fs::read_to_string(format!("{ROOT}/solutions/{file}")).unwrap();
    let saved = solution.replace('\n', "\r\n");
    write(&workspace.join("exercises").join(file), &saved);
    let passed = exe.run(&workspace, &["run", "tcp_rto"], 0);
    assert!(passed.contains("Passed"), "{passed}");
}

fn enforces_limits(exe: &Exe, project: &TestProject) {
    let failed = exe.judge(project, "first", "40", "tests_failed");
    assert!(
        failed.contains("exercises/01_basics/first/tests.rs:"),
        "{failed}"
    );

    // Under Wine, it's the idle timeout that stops this loop.
    let endless = exe.judge(project, "endless", "loop {}", "timed_out");
    assert!(endless.contains("2 s"), "{endless}");

    // The allocation is bounded, so that a broken limit fails the test instead of the machine.
    let grow = "let all: Vec<_> = (0..2048).map(|_| vec![1u8; 1 << 20]).collect();
        std::hint::black_box(&all); 42";
    let grown = exe.judge(project, "first", grow, "out_of_memory");
    assert!(grown.contains("256 MiB"), "{grown}");

    let spawn = r#"if std::env::var_os("LEFTOVER").is_some() { loop { std::thread::park() } }
        let own = std::env::current_exe().unwrap();
        std::process::Command::new(own).env("LEFTOVER", "1").spawn().unwrap(); 42"#;
    let spawned = exe.judge(project, "first", spawn, "passed");
    assert!(spawned.contains("which backlings killed"), "{spawned}");
    let name = Path::new(project.path().file_name().unwrap());
    let mut running = processes_of(name);
    // Wine's own background processes may have been started from the workspace.
    running.retain(|process| process.contains(".backlings"));
    assert_eq!(running, Vec::<String>::new());
}

fn resets_and_restores(exe: &Exe, project: &TestProject) {
    let read = || fs::read_to_string(project.file("first")).unwrap();
    project.save("first", &answer("7"));
    let mine = read();
    exe.run(&project.workspace(), &["reset", "first"], 0);
    assert!(read().contains("todo!"), "{}", read());
    exe.run(&project.workspace(), &["restore", "first"], 0);
    assert_eq!(read(), mine);
}

/// Wine's console doesn't interpret escape sequences, so it wraps lines in the middle of words.
/// That's why this can't wait for one particular string on the screen.
fn watches_for_saves(exe: &Exe, project: &TestProject) {
    let history = project.workspace().join(".backlings/history.jsonl");
    let passes = || {
        let entries = fs::read_to_string(&history).unwrap();
        entries.matches("\"passed\"").count()
    };
    let before = passes();
    let mut watch = Terminal::run(&project.workspace(), exe.command(&["watch", "first"]));
    watch.wait_for("the failed assertion", |screen| {
        screen.contains("left:") || screen.contains("right:")
    });
    project.save("first", &answer("42"));
    eventually("the pass to be recorded", || passes() > before);
    watch.send("q");
    assert_eq!(watch.wait_for_exit().code(), Some(0));
}
