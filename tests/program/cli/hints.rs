//! Tests which hint comes next, and the offer of the solution after the last one.

#[cfg(unix)]
use crate::support::pty::Terminal;
use crate::support::{Exercise, TestProject, stdout};

const OPEN: &str = "pub fn two() -> u32 { todo!(\"step 2: two\") }";

fn exercise(hints: &str) -> Exercise {
    let stub = format!("pub fn one() -> u32 {{ todo!(\"step 1: one\") }}\n{OPEN}");
    let tests = "use super::*;\n#[test]\nfn a() { assert_eq!(one(), 1) }\n#[test]\nfn b() { assert_eq!(two(), 2) }\n";
    Exercise {
        toml: format!("title = \"x\"\ndifficulty = \"easy\"\nminutes = 5\n{hints}\n"),
        ..Exercise::rust("first", &stub, "", tests)
    }
}

#[test]
fn hints_for_finished_steps_come_last_and_are_not_counted() {
    let hints = r#"hints = ["Step 1: alpha", "beta", "`two` is gamma"]"#;
    let project = TestProject::new(&[exercise(hints)]);
    project.save("first", &format!("pub fn one() -> u32 {{ 1 }}\n{OPEN}"));
    let hint = |args: &[&str]| stdout(&project.run(&[&["hint", "first"], args].concat()));
    assert!(hint(&[]).contains("hint 3 of 3"));
    assert_eq!(project.json(&["show", "first"]).1["hints_shown"], 1);
    let again = hint(&["--again"]);
    assert!(
        again.contains("gamma") && !again.contains("alpha"),
        "{again}"
    );
    assert!(hint(&[]).contains("alpha"));
}

#[test]
fn explicit_steps_apply_only_once_the_earlier_steps_work() {
    let hints = "hints = [\"alpha\", \"beta\", \"gamma\"]\nhint_steps = [[1], [1], [2]]";
    let project = TestProject::new(&[exercise(hints)]);
    for (one, expected) in [(7, "alpha"), (1, "gamma")] {
        project.save("first", &format!("pub fn one() -> u32 {{ {one} }}\n{OPEN}"));
        let text = stdout(&project.run(&["hint", "first"]));
        assert!(text.contains(expected), "{text}");
    }
}

const ERROR_HINTS: &str =
    r#"hints = ["alpha", 'beta: "found `()`" (E0308)', 'gamma: "found `bool`" (E0308)']"#;

fn project_with_a_type_error() -> TestProject {
    let project = TestProject::new(&[exercise(ERROR_HINTS)]);
    project.save("first", &format!("pub fn one() -> u32 {{ true }}\n{OPEN}"));
    project
}

#[test]
fn the_hint_for_the_compiler_error_comes_first_and_the_solution_last() {
    let project = project_with_a_type_error();
    let hint = || stdout(&project.run(&["hint", "first"]));
    let text = hint();
    assert!(text.contains("gamma") && !text.contains("alpha"), "{text}");
    let text = hint();
    assert!(
        text.contains("alpha") && !text.contains("--spoil"),
        "{text}"
    );
    let text = hint();
    assert!(text.contains("solution first --spoil"), "{text}");
}

#[test]
fn another_error_with_the_same_code_gets_neither_the_hint_nor_the_lesson() {
    let project = TestProject::new(&[
        Exercise::answer("other"),
        exercise(&format!("{ERROR_HINTS}\nteaches_errors = [\"E0308\"]")),
    ]);
    project.save("first", &format!("pub fn one() -> u32 {{ 'c' }}\n{OPEN}"));
    let text = stdout(&project.run(&["hint", "first"]));
    assert!(text.contains("alpha") && !text.contains("beta"), "{text}");
    for (value, is_taught) in [("'c'", false), ("true", true)] {
        project.save("other", &format!("pub fn answer() -> u32 {{ {value} }}"));
        let text = stdout(&project.run(&["run", "other"]));
        assert_eq!(text.contains("the exercise first"), is_taught, "{text}");
    }
}

#[cfg(unix)]
#[test]
fn watch_mode_matches_the_error_and_records_the_solution_once_confirmed() {
    let project = project_with_a_type_error();
    let mut watch = Terminal::spawn(&project.workspace(), &[]);
    watch.wait_for_text("mismatched types");
    watch.send("h");
    watch.wait_for_text("gamma");
    watch.send("s");
    watch.wait_for_text("after the last hint");
    watch.send("hh");
    watch.wait_for_text("s solution");
    watch.send("sn");
    watch.send("h");
    watch.wait_for_text("Show the solution to first?");
    watch.send("y");
    watch.wait_for_text("Solution to first");
    watch.send("qq");
    watch.wait_for_exit();
    let history = project.workspace().join(".backlings/history.jsonl");
    let history = std::fs::read_to_string(history).unwrap();
    assert_eq!(history.matches("\"solution\"").count(), 1, "{history}");
}

#[cfg(unix)]
#[test]
fn the_solution_is_not_offered_during_a_mock_interview() {
    let spec = "hints = [\"alpha\"]\nconcepts = [\"numbers\"]\n[complexity]\ntime = \"O(n)\"\n\
        space = \"O(1)\"\nwhere = \"n is the number of steps\"";
    let project = TestProject::new(&[exercise(spec)]);
    assert!(project.run(&["mock", "coding"]).status.success());
    let text = stdout(&project.run(&["hint", "first"]));
    assert!(
        text.contains("alpha") && !text.contains("--spoil"),
        "{text}"
    );
    let watch = Terminal::spawn(&project.workspace(), &[]);
    watch.wait_for_text("Mock interview");
    watch.send("hh");
    watch.wait_for_text("That was the last hint.");
}
