//! Tests what the official course's exercises need, in a Python developer's workspace.

use crate::support::{TestProject, stderr, stdout, write};

#[cfg(unix)]
#[test]
fn an_exercise_waits_for_a_missing_program() {
    use crate::support::{Exercise, one_line};

    let first = Exercise::answer("first").with_toml("programs = [\"jq\"]");
    let project = TestProject::new(&[first, Exercise::answer("second")]);
    let run = |args: &[&str]| {
        let mut command = project.command(args);
        let output = command.env("PATH", project.path()).output().unwrap();
        let text = stdout(&output) + &stderr(&output);
        (output.status.code(), one_line(&text))
    };
    for args in [&["run", "first"][..], &["doctor"], &["roadmap"]] {
        let (_, text) = run(args);
        assert!(text.contains("`apt install jq`"), "{args:?}: {text}");
    }
    assert_eq!(run(&["run", "first"]).0, Some(3));
    let (_, text) = run(&["list"]);
    assert!(text.contains("0/2 steps done, 1 skipped."), "{text}");
}

#[cfg(unix)]
#[test]
fn check_needs_only_the_toolchain_of_a_go_developers_first_language() {
    let go = match backlings_judge::GoToolchain::find(&std::env::temp_dir()) {
        Ok(go) => go,
        Err(error) => return crate::support::skip("`check` without Python", error.what),
    };
    let project = super::fixture::workspace_with(&["--language", "go,python"]);
    let check = |path: &str| {
        let mut check = project.command(&["check"]);
        check.env("PATH", path).output().unwrap()
    };
    let output = check(go.path.parent().unwrap().to_str().unwrap());
    assert!(
        stdout(&output).contains("Skipped both: Python"),
        "{output:?}"
    );
    assert_eq!(check("").status.code(), Some(3));
}

#[test]
fn serving_a_python_problem_is_a_usage_error() {
    let project = TestProject::official_without_files(&["--language", "python"]);
    let output = project.run(&["serve", "two_sum"]);
    assert_eq!(output.status.code(), Some(2), "{}", stderr(&output));
    assert!(stderr(&output).contains("a server"), "{}", stderr(&output));
}

#[test]
#[ignore = "needs outside tools"]
fn deep_python_stub_from_before_the_prelude_is_graded_as_not_begun() {
    let project = TestProject::course(&[]);
    let stub = include_str!("../../../exercises/01_data_structures/two_sum/python/two_sum.py");
    let (statement, rest) = stub.split_once("# ruff").unwrap();
    let released = format!("{statement}\n{}", rest.split_once("\n\n\n").unwrap().1);
    write(&project.path().join("class/ada/two_sum.py"), &released);
    let mut grade = project.command(&[
        "grade",
        "class",
        "two_sum",
        "--language=python",
        "--format=csv",
    ]);
    let output = grade.current_dir(project.path()).output().unwrap();
    assert!(stdout(&output).contains("not_begun"), "{}", stderr(&output));
}

#[cfg(unix)]
#[test]
#[ignore = "needs outside tools"]
fn deep_python_check_skips_what_needs_rust_if_that_is_missing() {
    let project = TestProject::official(&["--language", "python"]);
    let mut python = std::process::Command::new("python3");
    let python = python.args(["-c", "import sys; print(sys.executable)"]);
    let (python, bin) = (
        stdout(&python.output().unwrap()),
        project.path().join("bin"),
    );
    std::fs::create_dir(&bin).unwrap();
    std::os::unix::fs::symlink(python.trim(), bin.join("python3")).unwrap();
    // The filter also matches trie_autocomplete, which only exists in Rust.
    project.stdout_of(&["show", "trie_autocomplete"]);
    let mut check = project.command(&["check", "topic=data_structures", "trie"]);
    let output = check.env("PATH", &bin).output().unwrap();
    assert_eq!(output.status.code(), Some(1), "{}", stderr(&output));
    for part in [
        "Skipped trie_autocomplete",
        "rustc",
        "0 of 1 exercise passed",
    ] {
        assert!(stdout(&output).contains(part), "{}", stdout(&output));
    }
}
