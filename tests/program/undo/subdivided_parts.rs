//! Tests that passed parts and their checkpoints survive a release that subdivides the parts.

use std::fs;

use super::commands::parts_code;
use crate::support::{Exercise, TestProject, assert_has};

/// Returns an exercise whose six tests are divided evenly among its parts.
fn exercise(parts: usize, settings: &str) -> Exercise {
    let mut tests = String::new();
    let mut names = Vec::new();
    for number in 1..=6 {
        tests += &format!("#[test]\nfn step_{number}() {{ assert!(crate::DONE >= {number}); }}\n");
        names.push(format!("step_{number}"));
    }

    let mut toml = format!("{settings}\n");
    for chunk in names.chunks(6 / parts) {
        toml += &format!("[[part]]\ntitle = \"Steps\"\nminutes = 5\ntests = {chunk:?}\n");
    }
    Exercise::rust("long", &parts_code(0), &parts_code(6), &tests).with_toml(&toml)
}

fn original() -> [Exercise; 1] {
    [exercise(3, "")]
}

fn subdivided() -> [Exercise; 1] {
    [exercise(6, "former_parts = [[2, 4, 6]]")]
}

fn pass_tests(project: &TestProject, count: u8) {
    project.save("long", &parts_code(count));
    project.fail(1, &["run", "long"]);
}

fn passed(project: &TestProject) -> u64 {
    let (_, shown) = project.json(&["show", "long"]);
    shown["exercise"]["parts_passed"].as_u64().unwrap()
}

fn code_after_resetting_part(project: &TestProject) -> String {
    project.save("long", "// Lost my way.");
    project.succeed(&["reset", "long", "--part"]);
    fs::read_to_string(project.file("long")).unwrap()
}

#[test]
fn the_count_and_the_checkpoint_carry_over_to_a_subdivision() {
    let project = TestProject::new(&original());
    pass_tests(&project, 2);

    project.write_course(&subdivided());
    assert_eq!(passed(&project), 2);
    assert_has(&code_after_resetting_part(&project), &parts_code(2));

    pass_tests(&project, 3);
    assert_eq!(passed(&project), 3);
    assert_has(&code_after_resetting_part(&project), &parts_code(3));
    let list = project.unwrapped(&["restore", "long", "--list"]);
    assert_has(&list, "part 2 passed");
    assert!(!list.contains("part 1 passed"), "{list}");

    pass_tests(&project, 4);
    fs::remove_file(project.workspace().join(".backlings/progress.toml")).unwrap();
    assert_eq!(passed(&project), 4);
}

#[test]
fn a_reset_from_before_the_subdivision_can_be_undone() {
    let project = TestProject::new(&original());
    pass_tests(&project, 4);
    project.succeed(&["reset", "long"]);

    project.write_course(&subdivided());
    assert_eq!(passed(&project), 0);
    assert_has(&project.unwrapped(&["undo"]), "parts 1 to 4");
    assert_eq!(passed(&project), 4);
}

#[test]
fn half_of_an_original_part_comes_and_goes_with_its_code() {
    let project = TestProject::new(&subdivided());
    pass_tests(&project, 1);

    for (command, expected) in [
        ("reset", 0),
        ("undo", 1),
        ("redo", 0),
        ("restore", 1),
        ("undo", 0),
    ] {
        match command {
            "undo" | "redo" => project.succeed(&[command]),
            _ => project.succeed(&[command, "long"]),
        };
        assert_eq!(passed(&project), expected, "after {command}");
    }
}
