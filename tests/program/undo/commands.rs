//! Tests `undo`, `reset` and `restore` on ordinary exercises.

use std::fs;

use backlings_judge::VerdictKind;

use crate::support::{Exercise, TestProject, assert_has, assert_has_all, write};

pub fn project() -> TestProject {
    TestProject::new(&["first", "second", "third"].map(Exercise::answer))
}

pub fn code(project: &TestProject, name: &str) -> String {
    fs::read_to_string(project.file(name)).unwrap()
}

pub fn current(project: &TestProject) -> serde_json::Value {
    project.json(&["progress"]).1["current"].take()
}

/// Returns a workspace whose exercise `long` passes as many of its three parts as `DONE` says.
pub fn with_parts() -> TestProject {
    let numbers = [1, 2, 3];
    let tests =
        numbers.map(|it| format!("#[test]\nfn part_{it}() {{ assert!(crate::DONE >= {it}); }}\n"));
    let parts =
        numbers.map(|it| format!("[[part]]\ntitle = 'P'\nminutes = 5\ntests = ['part_{it}']\n"));
    let long = Exercise::rust("long", &parts_code(0), &parts_code(3), &tests.concat());
    TestProject::new(&[long.with_toml(&parts.concat())])
}

pub fn parts_code(done: u8) -> String {
    format!("pub const DONE: u8 = {done};")
}

#[test]
fn repeating_undo_goes_further_back_and_leaves_other_work() {
    let project = project();
    project.mark_done("first");
    project.succeed(&["skip", "second"]);
    project.succeed(&["review", "first"]);
    project.mark_done("third");

    assert_has(
        &project.succeed(&["undo"]),
        "Undid the start of your review of first",
    );
    assert_has(&code(&project, "first"), "42");
    assert_eq!(project.json(&["review"]).1["begun"], serde_json::json!([]));

    assert_has(&project.succeed(&["undo"]), "Undid skipping second");
    assert_eq!(current(&project), "second");
    assert!(project.is_done("first") && project.is_done("third"));
    assert_has(&project.fail(2, &["undo"]), "nothing to undo");
}

#[test]
fn undo_saves_and_names_the_edit_that_it_replaces() {
    let project = project();
    project.save("first", "// before");
    project.succeed(&["reset", "first"]);
    project.save("first", "// after");

    let text = project.succeed(&["undo"]);
    let (_, snapshot) = text
        .split_once("Your later edits to first were saved in ")
        .unwrap();
    let saved = project.workspace().join(snapshot.trim()).join("first.rs");
    assert_has(&fs::read_to_string(saved).unwrap(), "// after");
    assert_has(&code(&project, "first"), "// before");
}

#[test]
fn starting_over_hides_everything_but_the_learners_own_files() {
    let project = project();
    project.mark_done("first");
    project.mark_done("second");
    project.succeed(&["hint", "third"]);
    project.succeed(&["skip", "third"]);
    let solutions = project.workspace().join("solutions/01_basics");
    let own = [
        solutions.join("second/second.rs"),
        project.folder("first").join("NOTES.md"),
    ];
    for path in &own {
        write(path, "mine");
    }
    let before = project.json(&["list"]).1;

    assert_has(&project.fail(2, &["reset", "--all"]), "--yes");
    assert_has(&project.fail(2, &["reset", "all"]), "reset --all");
    let text = project.succeed(&["reset", "--all", "--yes"]);
    assert_has_all(
        &text,
        &["Removed 2 passes: first, second", "backlings undo"],
    );
    assert!(text.lines().count() <= 5, "{text}");
    assert_eq!(current(&project), "first");
    assert_eq!(project.json(&["show", "third"]).1["hints_shown"], 0);
    assert!(!solutions.join("first").exists() && !solutions.join("second/after.md").exists());
    assert!(own.iter().all(|path| path.exists()));

    project.succeed(&["undo"]);
    assert_eq!(project.json(&["list"]).1, before);
    assert_eq!(project.json(&["show", "third"]).1["hints_shown"], 1);
    assert!(solutions.join("first/first.rs").exists());
    assert!(own.iter().all(|path| fs::read(path).unwrap() == b"mine"));
}

#[test]
fn a_part_can_be_reset_without_losing_the_earlier_ones() {
    let project = with_parts();
    project.save("long", &parts_code(2));
    project.fail(1, &["run", "long"]);
    project.save("long", "// broken");

    assert_has(
        &project.succeed(&["restore", "long", "--list"]),
        "part 2 passed",
    );
    assert_has(
        &project.succeed(&["reset", "long", "--part"]),
        "start of part 3",
    );
    assert_has(&code(&project, "long"), &parts_code(2));
    assert_eq!(
        project.json(&["show", "long"]).1["parts"][1]["passed"],
        true
    );

    assert_has(
        &project.succeed(&["reset", "long"]),
        "Removed your passes of parts 1 to 2",
    );
    assert_has(
        &project.succeed(&["undo"]),
        "Restored your passes of parts 1 to 2",
    );
    project.succeed(&["undo"]);
    assert_has(&code(&project, "long"), "// broken");
}

#[test]
fn a_tested_revision_is_listed_after_the_snapshots_and_shown_before_it_is_restored() {
    let project = project();
    project.save("first", "pub fn answer() -> u32 { 2 }");
    project.fail(1, &["run", "first"]);
    project.save("first", "// worse");
    project.record("first", VerdictKind::CompileFailed);

    assert_has(&project.fail(2, &["restore", "first"]), "--list");
    project.succeed(&["reset", "first"]);
    let list = project.succeed(&["restore", "first", "--list"]);
    let rows = Vec::from_iter(list.lines().skip(1));
    assert_has(rows[0], "reset");
    assert_has_all(rows[1], &[" 3 ", "1 of 2 tests"]);

    let diff = project.succeed(&["restore", "first", "--version", "3", "--diff"]);
    assert_has_all(&diff, &["-    todo!", "+pub fn answer() -> u32 { 2 }"]);
    assert_has(&code(&project, "first"), "todo!");
    project.succeed(&["restore", "first", "--version", "3"]);
    assert_has(&code(&project, "first"), "{ 2 }");
}

#[test]
fn losing_the_progress_file_and_its_backup_loses_nothing() {
    let project = TestProject::official_without_files(&["junior", "--language", "python"]);
    project.succeed(&["skip", "two_sum"]);
    project.succeed(&["roadmap", "--start", "2026-01-05", "--hours", "8"]);
    let until = jiff::Zoned::now().date() + jiff::Span::new().days(30);
    project.succeed(&["plan", "--until", &until.to_string(), "--hours", "10"]);

    let path = project.workspace().join(".backlings/progress.toml");
    let before = fs::read_to_string(&path).unwrap();
    fs::remove_file(&path).unwrap();
    fs::remove_file(path.with_added_extension("bak")).unwrap();

    assert_has(&project.succeed(&["progress"]), "rebuilt from the history");
    assert_eq!(fs::read_to_string(&path).unwrap(), before);
}

#[test]
fn a_pass_is_recorded_whichever_command_finds_it() {
    let project = project();
    project.solve("first");
    project.succeed(&["check", "first"]);
    project.succeed(&["reset", "first"]);
    project.solve("first");
    project.succeed(&["check", "first"]);
    assert!(project.is_done("first"));

    // Without a terminal, watch mode tests the current exercise once.
    project.succeed(&["review", "first"]);
    project.solve("first");
    project.succeed(&[]);
    assert_eq!(project.json(&["review"]).1["begun"], serde_json::json!([]));
}

#[test]
fn check_says_that_a_failing_exercise_stays_done() {
    let project = project();
    project.mark_done("first");
    project.save("first", "pub fn answer() -> u32 { 2 }");

    assert_has(
        &project.fail(1, &["check", "first"]),
        "first still counts as done",
    );
    assert!(project.is_done("first"));
}

#[test]
fn a_deleted_answer_is_not_sent_to_a_reset() {
    let project = project();
    project.mark_done("first");
    fs::remove_file(project.file("first")).unwrap();
    assert_has(
        &project.fail(3, &["run", "first"]),
        "`backlings restore first`",
    );
}

#[test]
fn an_operation_that_changes_nothing_is_not_recorded() {
    let project = project();
    let history = || fs::read(project.workspace().join(".backlings/history.jsonl")).unwrap();
    project.mark_done("first");

    for command in [
        &["reset", "first"][..],
        &["reset", "--all", "--yes"],
        &["skip", "third"],
    ] {
        project.succeed(command);
        let before = history();
        project.succeed(command);
        assert!(history() == before, "{command:?}");

        project.succeed(&["undo"]);
        assert_has(&code(&project, "first"), "42");
    }
}

#[test]
fn the_ids_of_earlier_code_never_shift() {
    let project = project();
    for number in 1..=4 {
        project.save("first", &format!("// v{number}"));
        project.record("first", VerdictKind::CompileFailed);
    }
    let list = project.stdout_of(&["restore", "first", "--list"]);
    let ids = Vec::from_iter(
        list.lines()
            .skip(1)
            .map(|row| row.split(' ').next().unwrap()),
    );

    for (row, expected) in [(0, "v3"), (1, "v2"), (2, "v1"), (2, "v1")] {
        project.succeed(&["restore", "first", "--version", ids[row]]);
        assert_has(&code(&project, "first"), expected);
    }
    project.succeed(&["undo"]);
    assert_has(&code(&project, "first"), "v2");

    for unknown in ["0", "abcdef", "-"] {
        assert_has(
            &project.fail(2, &["restore", "first", "--version", unknown]),
            "--list",
        );
    }
}

#[test]
fn a_restored_pass_ends_a_skip() {
    let project = project();
    project.mark_done("first");
    for command in ["reset", "skip", "restore", "reset"] {
        project.succeed(&[command, "first"]);
    }
    assert_ne!(
        project.json(&["show", "first"]).1["exercise"]["skipped"],
        true
    );
}

#[test]
fn starting_over_hides_a_solution_whose_line_endings_git_has_converted() {
    let project = project();
    project.mark_done("first");
    let path = project
        .workspace()
        .join("solutions/01_basics/first/first.rs");
    write(
        &path,
        &fs::read_to_string(&path).unwrap().replace('\n', "\r\n"),
    );

    project.succeed(&["reset", "--all", "--yes"]);
    assert!(!path.exists());
}

#[test]
fn a_reset_that_stops_partway_says_how_to_go_back() {
    let project = project();
    project.mark_done("first");
    // A directory in place of the answer has to be moved, and a file blocks its destination.
    fs::remove_file(project.file("second")).unwrap();
    fs::create_dir(project.file("second")).unwrap();
    write(
        &project
            .workspace()
            .join(".backlings/attempts/01_basics/second"),
        "",
    );

    assert_has(
        &project.fail(3, &["reset", "first", "second", "--yes"]),
        "`backlings undo`",
    );
    project.succeed(&["undo"]);
    assert_has(&code(&project, "first"), "42");
}

#[test]
fn restore_prefers_the_last_code_that_passed() {
    let project = project();
    project.mark_done("first");
    project.save("first", "pub fn answer() -> u32 { 40 + 2 }");
    project.succeed(&["run", "first"]);
    fs::remove_file(project.file("first")).unwrap();
    project.succeed(&["reset", "first"]);

    project.succeed(&["restore", "first"]);
    assert_has(&code(&project, "first"), "40 + 2");
    assert!(project.is_done("first"));
}
