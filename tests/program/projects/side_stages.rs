//! Side stages, and stages that run the learner's own tests.

use super::fixture::{SH_CONFIG, diff, rust, script};
use crate::support::{Exercise, TestProject, assert_has, write};

const TESTS: &str = r#"#[test]
fn the_learners_tests_pass() {
    let test = std::env::var("BACKLINGS_PROJECT_TEST").unwrap();
    let mut words = test.lines();
    let mut command = std::process::Command::new(words.next().unwrap());
    command.current_dir(std::env::var("BACKLINGS_PROJECT_DIR").unwrap());
    assert!(command.args(words).output().unwrap().status.success());
}
"#;

/// Creates a workspace whose course has the side stage `extra` between `one` and `two`.
fn workspace() -> TestProject {
    let mut side = Exercise::answer("extra")
        .with_toml("kind = \"stage\"\nproject = \"counter\"\nside = true\nlearner_tests = true\n");
    side.files = vec![
        ("README.md".into(), "# Test it\n".into()),
        ("tests.rs".into(), TESTS.into()),
    ];
    side.solution[0] = ("rust.diff".into(), diff("check.sh", "", "true\n"));
    side.solution
        .push(("sh.diff".into(), diff("check.sh", "", "true\n")));
    let project = TestProject::course(&[]);
    project.write_project_course_with(vec![side]);
    assert!(project.init(&[]).status.success());
    project.reuse_counter_tests();
    project
}

fn after_the_first_stage() -> TestProject {
    let project = workspace();
    project.succeed(&["reset", "one", "--language", "sh"]);
    write(&project.own("main.sh"), &script("my one"));
    let config = format!("{SH_CONFIG}test = [\"sh\", \"check.sh\"]\n");
    write(&project.own("backlings.toml"), &config);
    project.succeed(&["run", "one"]);
    project
}

#[test]
fn a_side_stage_neither_blocks_nor_undoes_later_work() {
    let project = after_the_first_stage();
    write(&project.own("main.sh"), &script("my one two"));
    project.fail(1, &["run", "extra"]);
    project.succeed(&["run", "two"]);

    project.succeed(&["solution", "extra", "--spoil", "--take"]);
    project.succeed(&["run", "extra"]);
    assert_has(&project.succeed(&["reset", "extra"]), "unchanged");
    assert_eq!(project.read_own("main.sh"), script("my one two"));

    project.succeed(&["reset", "two"]);
    assert_eq!(project.read_own("main.sh"), script("my one"));
}

#[test]
fn resetting_the_next_stage_keeps_a_side_stage_that_was_done_first() {
    let project = after_the_first_stage();
    write(&project.own("check.sh"), "exit 0\n");
    project.succeed(&["run", "extra"]);
    write(&project.own("main.sh"), &script("broken"));
    project.succeed(&["reset", "two"]);
    assert_eq!(project.read_own("main.sh"), script("my one"));
    assert_eq!(project.read_own("check.sh"), "exit 0\n");
}

#[test]
fn later_references_include_a_side_stage_which_may_only_add_files() {
    let project = workspace();
    project.succeed(&["solution", "two", "--spoil", "--take"]);
    assert_eq!(project.read_own("check.sh"), "true\n");

    let course = backlings_course::Course::from_dir(&project.course_dir()).unwrap();
    let dir = project
        .course_dir()
        .join(course.exercise("extra").unwrap().solution_dir());
    write(
        &dir.join("sh.diff"),
        &diff("main.sh", &script("one"), &script("1")),
    );
    let mut check = project.command(&["dev", "check", "--records", "extra"]);
    let output = check.current_dir(project.course_dir()).output().unwrap();
    assert_has(&crate::support::stdout(&output), "may only add files");
}

#[test]
fn a_missing_test_command_and_tests_that_do_not_compile_are_explained() {
    let project = workspace();
    project.succeed(&["solution", "extra", "--spoil", "--take"]);
    assert_eq!(project.read_own("src/main.rs"), rust("one"));
    assert_has(&project.fail(1, &["run", "extra"]), "test = [");

    let config = project.read_own("backlings.toml") + "test = [\"cargo\", \"test\"]\n";
    write(&project.own("backlings.toml"), &config);
    write(&project.own("tests/api.rs"), "const N: u8 = \"\";\n");
    assert_has(&project.fail(1, &["run", "extra"]), "mismatched types");
}
