//! After `cargo run`, messages suggest `cargo run -- ...` instead of `backlings ...`.

use std::fs;
use std::process::Command;

#[cfg(unix)]
use crate::support::programs::as_if_by_cargo_run;
use crate::support::programs::{cargo_run, program, succeeds};
use crate::support::{Exercise, TestProject, assert_has, stderr, stdout, write};

/// Runs a command and returns its output, without the flag that `cargo test --release` would add.
fn printed(command: &mut Command) -> String {
    let output = command.output().unwrap();
    (stdout(&output) + &stderr(&output)).replace(" --release", "")
}

#[test]
fn messages_errors_and_hints_suggest_cargo_run() {
    let mut exercise = Exercise::answer("first");
    exercise.toml = exercise
        .toml
        .replace("Look at first.", "Try `backlings read`.");
    let project = TestProject::new(&[exercise]);
    let cases: [(&[&str], &str); 3] = [
        (&["hint", "--again"], "`cargo run -- hint`"),
        (&["show", "unknown"], "`cargo run -- list`"),
        (&["hint"], "`cargo run -- read`"),
    ];
    for (args, suggestion) in cases {
        let text = printed(&mut cargo_run(&project, args));
        assert!(text.contains(suggestion), "{text}");
    }
}

#[test]
fn outside_the_clone_suggestions_include_the_manifest_path() {
    let project = TestProject::new(&[Exercise::answer("first")]);
    let clone = project.path().join("my clone");
    fs::create_dir(&clone).unwrap();
    let text = printed(cargo_run(&project, &["show", "unknown"]).env("CARGO_MANIFEST_DIR", &clone));
    let quote = if cfg!(windows) { '"' } else { '\'' };
    let manifest = clone.join("Cargo.toml");
    let expected = format!(
        "`cargo run --manifest-path {quote}{}{quote} -- list`",
        manifest.display()
    );
    assert!(text.contains(&expected), "{text}");
}

#[test]
fn init_does_not_suggest_leaving_the_clone() {
    let project = TestProject::course(&[Exercise::answer("first")]);
    for (dir, next) in [
        ("my-backlings", "cargo run"),
        ("other", "cargo run -- -C other"),
    ] {
        let args = ["--track", "track", "init", dir, "--no-git"];
        let text = printed(&mut cargo_run(&project, &args));
        assert!(
            text.ends_with(&format!("To get started, run:\n  {next}\n")),
            "{text}"
        );
    }
}

#[cfg(unix)]
#[test]
fn the_welcome_says_where_to_run_cargo() {
    let dir = tempfile::tempdir().unwrap();
    let mut command = Command::new(env!("CARGO_BIN_EXE_backlings"));
    as_if_by_cargo_run(&mut command, dir.path());
    let terminal = crate::support::pty::Terminal::run(dir.path(), command);
    terminal.wait_for_text("`cargo run` commands from this directory");
}

#[test]
fn variables_inherited_from_a_test_or_another_package_are_ignored() {
    let project = TestProject::new(&[Exercise::answer("first")]);
    for (name, value) in [
        ("CARGO_BIN_EXE_backlings", "set"),
        ("CARGO_PKG_NAME", "other"),
    ] {
        let text = printed(cargo_run(&project, &["show", "unknown"]).env(name, value));
        assert!(text.contains("`backlings list`"), "{text}");
    }
}

#[test]
fn json_and_the_learners_output_are_not_rewritten() {
    let project = TestProject::new(&[Exercise::answer("first")]);
    let body = r#"pub fn answer() -> u32 {
        println!("printed `backlings list`\nbacklings inspect first");
        let var = |name| std::env::var(name).unwrap();
        println!("{} --scenario peak", var("BACKLINGS_INSPECT_COMMAND"));
        panic!("panicked `backlings list`\n`{} --seed 7`", var("BACKLINGS_RUN_COMMAND"))
    }"#;
    project.save("first", body);
    let text = printed(&mut cargo_run(&project, &["run", "first", "--all"]));
    for expected in [
        "printed `backlings list`",
        "panicked `backlings list`",
        "`cargo run -- run first -C workspace --seed 7`",
        "  backlings inspect first\n",
        "  cargo run -- inspect first -C workspace --scenario peak\n",
    ] {
        assert!(text.contains(expected), "{text}");
    }
    fs::remove_file(project.file("first")).unwrap();
    let json = printed(&mut cargo_run(
        &project,
        &["run", "first", "--format", "json"],
    ));
    assert!(json.contains("`backlings reset first`"), "{json}");
}

#[cfg(unix)]
#[test]
fn the_commands_that_reproduce_a_stages_failure_work_from_the_learners_directory() {
    let project = TestProject::with_script_project();
    let tests = r#"#[test]
        fn fails() {
            let var = |name| std::env::var(name).unwrap();
            println!("my own log: backlings serve x");
            println!("LIMIT=1 {}", var("BACKLINGS_SERVE_COMMAND"));
            println!("sh {}/a.sh", var("BACKLINGS_REPLAY_DIR_SHOWN"));
            panic!();
        }"#;
    fs::write(
        project
            .course_dir()
            .join("exercises/01_basics/one/tests.rs"),
        tests,
    )
    .unwrap();
    fs::write(project.own("main.sh"), "#!/bin/sh\n").unwrap();
    let text = printed(&mut cargo_run(&project, &["run", "one"]));
    for command in [
        "my own log: backlings serve x",
        "LIMIT=1 cargo run -- serve one -C workspace\n",
        "sh workspace/.backlings/cache/replay/a.sh",
    ] {
        assert!(text.contains(command), "{text}");
    }
    let text = printed(
        project
            .command(&["run", "one"])
            .current_dir(project.own("")),
    );
    for command in [
        "LIMIT=1 backlings serve one\n",
        "sh ../../.backlings/cache/replay/a.sh",
    ] {
        assert!(text.contains(command), "{text}");
    }
}

#[test]
fn cargo_run_in_the_workspace_starts_the_clone_around_it() {
    let project = TestProject::new(&[Exercise::answer("first")]);
    let manifest = "[package]\nname = \"backlings\"\nedition = \"2024\"\n[workspace]\n";
    write(&project.path().join("Cargo.toml"), manifest);
    let main = "fn main() { print!(\"{}\", std::env::args().nth(1).unwrap()) }";
    write(&project.path().join("src/main.rs"), main);
    let run = program("cargo", &project.workspace(), &["run", "--", "list"]);
    assert_eq!(succeeds(run), "list");
}

#[test]
fn rustlings_commands_name_their_equivalents() {
    let project = TestProject::course(&[]);
    for (args, ours) in [
        (&["verify"][..], "`cargo run -- check`"),
        (&["check-all"], "`cargo run -- check`"),
        (&["next"], "`cargo run`"),
        (&["--manual-run"], "`cargo run -- run`"),
        (&["watch", "--manual-run"], "`cargo run -- watch --poll`"),
    ] {
        assert_has(&printed(&mut cargo_run(&project, args)), ours);
    }
    project.fail(2, &["verify"]);
}

#[test]
fn paths_start_at_the_clone_except_in_json() {
    let project = TestProject::new(&[Exercise::answer("first")]);
    let path = "exercises/01_basics/first/first.rs";
    let print = |args| printed(&mut cargo_run(&project, args));
    assert_has(&print(&["show"][..]), &format!(" workspace/{path}"));
    assert_has(&print(&["show", "--format", "json"]), &format!("\"{path}"));
}
