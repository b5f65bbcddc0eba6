//! Tests `backlings update`. Unmodified files are replaced, modified files keep the learner's
//! changes, and no work is lost.

mod reformatted;

use std::fs;

use backlings_judge::VerdictKind;
use backlings_workspace::{Workspace, files};

use crate::support::fixtures::workspace::update;
use crate::support::{Exercise, TestProject, stderr, stdout, write};

const STUB: &str =
    "// one\n\npub fn answer() -> u32 {\n    todo!(\"step 1: give the answer\")\n}\n\n// two";

fn exercise(name: &'static str, stub: &str) -> Exercise {
    let tests =
        "use super::*;\n\n#[test]\nfn the_answer_is_known() {\n    assert_eq!(answer(), 42);\n}\n";
    Exercise::rust(name, stub, "pub fn answer() -> u32 {\n    42\n}", tests)
}

#[test]
fn an_unchanged_course_needs_no_update() {
    let project = TestProject::new(&[exercise("first", STUB)]);
    project.save("first", "my work");
    assert!(stdout(&project.run(&["update"])).contains("up to date"));
    assert!(
        fs::read_to_string(project.file("first"))
            .unwrap()
            .starts_with("my work")
    );
}

#[test]
fn a_dry_run_changes_nothing() {
    let project = TestProject::new(&[exercise("first", STUB)]);
    project.write_course(&[exercise("first", "// new"), exercise("second", STUB)]);
    let before = fs::read_to_string(project.file("first")).unwrap();
    let dry = stdout(&project.run(&["update", "--dry-run"]));
    assert!(dry.contains("replace") && dry.contains("add"), "{dry}");
    assert_eq!(fs::read_to_string(project.file("first")).unwrap(), before);
    assert!(!project.folder("second").exists());
}

#[test]
fn unmodified_files_are_replaced_and_new_exercises_are_added() {
    let project = TestProject::new(&[exercise("first", STUB)]);
    project.write_course(&[exercise("first", "// new"), exercise("second", STUB)]);
    update(&project);
    assert!(
        fs::read_to_string(project.file("first"))
            .unwrap()
            .contains("// new")
    );
    assert_eq!(project.verdict("second").1["verdict"], "tests_failed");
    let manifest = fs::read_to_string(project.workspace().join("exercises/Cargo.toml")).unwrap();
    assert!(manifest.contains("name = \"second\""), "{manifest}");
}

#[test]
fn changes_from_the_learner_and_the_course_are_merged() {
    let project = TestProject::new(&[exercise("first", STUB)]);
    let mine = fs::read_to_string(project.file("first"))
        .unwrap()
        .replace("// two", "// two, and mine");
    fs::write(project.file("first"), &mine).unwrap();
    project.write_course(&[exercise(
        "first",
        &STUB.replace("// one", "// one, and theirs"),
    )]);
    let text = update(&project);
    assert!(text.contains("merge"), "{text}");
    let merged = fs::read_to_string(project.file("first")).unwrap();
    assert!(
        merged.contains("// two, and mine") && merged.contains("// one, and theirs"),
        "{merged}"
    );
    project.run(&["restore", "first"]);
    assert_eq!(
        fs::read_to_string(project.file("first")).unwrap(),
        mine,
        "the code from before the merge must be saved"
    );
}

#[test]
fn a_conflict_keeps_the_learners_copy() {
    let project = TestProject::new(&[exercise("first", STUB)]);
    let mine = fs::read_to_string(project.file("first"))
        .unwrap()
        .replace("// one", "// mine");
    fs::write(project.file("first"), &mine).unwrap();
    project.write_course(&[exercise("first", &STUB.replace("// one", "// theirs"))]);
    update(&project);
    assert_eq!(fs::read_to_string(project.file("first")).unwrap(), mine);
    assert!(!project.folder("first").join("first.rs.new").exists());
}

#[test]
fn the_new_stub_is_written_next_to_a_file_that_is_not_utf8() {
    let project = TestProject::new(&[exercise("first", STUB)]);
    let mine = b"\xff\xfe/\0/\0";
    fs::write(project.file("first"), mine).unwrap();
    project.write_course(&[exercise("first", &STUB.replace("// one", "// theirs"))]);
    update(&project);
    assert_eq!(fs::read(project.file("first")).unwrap(), mine);
    let new_stub = project.folder("first").join("first.rs.new");
    assert!(fs::read_to_string(new_stub).unwrap().contains("// theirs"));
}

#[test]
fn edited_tests_are_replaced_and_saved_in_a_snapshot() {
    let project = TestProject::new(&[exercise("first", STUB)]);
    let tests = project.folder("first").join("tests.rs");
    write(&tests, "// my own tests\n");
    let newer = exercise("first", STUB);
    let newer = Exercise {
        files: newer
            .files
            .iter()
            .map(|(name, text)| (name.clone(), text.replace("42", "43")))
            .collect(),
        ..newer
    };
    project.write_course(&[newer]);
    update(&project);
    assert!(fs::read_to_string(&tests).unwrap().contains("43"));
    let attempts = project
        .workspace()
        .join(".backlings/attempts/01_basics/first");
    let snapshots: Vec<String> = fs::read_dir(attempts)
        .unwrap()
        .map(|entry| fs::read_to_string(entry.unwrap().path().join("tests.rs")).unwrap())
        .collect();
    assert_eq!(snapshots, ["// my own tests\n"]);
}

#[test]
fn a_renamed_exercise_keeps_its_state() {
    let project = TestProject::new(&[exercise("first", STUB), exercise("old_name", STUB)]);
    project.mark_done("old_name");
    project.save("old_name", "pub fn answer() -> u32 { 42 } // mine");
    project.write_course(&[
        exercise("first", STUB),
        exercise("new_name", STUB).with_toml("aliases = [\"old_name\"]\n"),
    ]);
    // Even before the update, the old name still resolves and the exercise is still done.
    assert_eq!(
        project.json(&["show", "old_name"]).1["exercise"]["name"],
        "new_name"
    );
    assert!(project.is_done("new_name"));
    let text = update(&project);
    assert!(text.contains("rename"), "{text}");
    assert!(!project.folder("old_name").exists());
    assert!(
        fs::read_to_string(project.file("new_name"))
            .unwrap()
            .contains("// mine")
    );
    assert!(project.is_done("new_name"));
    assert_eq!(project.verdict("new_name").1["verdict"], "passed");
}

#[test]
fn a_retired_exercise_keeps_its_files_and_progress() {
    let project = TestProject::new(&[exercise("first", STUB), exercise("gone", STUB)]);
    project.mark_done("gone");
    project.write_course(&[exercise("first", STUB)]);
    let text = update(&project);
    assert!(text.contains("retire"), "{text}");
    assert!(project.file("gone").is_file());
    // Progress on an unknown exercise is kept, because another release of the course may have it.
    let progress =
        fs::read_to_string(project.workspace().join(".backlings/progress.toml")).unwrap();
    assert!(progress.contains("[done.gone]"), "{progress}");
    project.mark_done("first");
    let progress =
        fs::read_to_string(project.workspace().join(".backlings/progress.toml")).unwrap();
    assert!(
        progress.contains("[done.gone]") && progress.contains("[done.first]"),
        "{progress}"
    );
}

#[test]
fn edited_config_files_are_kept_and_missing_ones_are_restored() {
    let project = TestProject::new(&[exercise("first", STUB)]);
    let manifest = project.workspace().join("Cargo.toml");
    let mine = fs::read_to_string(&manifest).unwrap() + "\n# mine\n";
    fs::write(&manifest, &mine).unwrap();
    fs::remove_file(project.workspace().join(".gitignore")).unwrap();
    update(&project);
    assert_eq!(fs::read_to_string(&manifest).unwrap(), mine);
    assert!(project.workspace().join(".gitignore").is_file());
}

/// Renames `old_name` to `new_name` in the course and moves it to a new topic.
fn rename_and_move(project: &TestProject) {
    project.write_course(&[
        exercise("first", STUB),
        exercise("new_name", STUB).with_toml("aliases = [\"old_name\"]\n"),
    ]);
    let course = project.course_dir();
    let info = fs::read_to_string(course.join("info.toml")).unwrap();
    let info = info.replace("\"first\", \"new_name\"", "\"first\"")
        + "\n[[topic]]\nid = \"more\"\nnumber = 2\ntitle = \"More\"\ncategory = \"More\"\nweeks = \"2\"\nexercises = [\"new_name\"]\n";
    write(&course.join("info.toml"), &info);
    for tree in ["exercises", "solutions"] {
        fs::create_dir_all(course.join(tree).join("02_more")).unwrap();
        let from = course.join(tree).join("01_basics/new_name");
        fs::rename(from, course.join(tree).join("02_more/new_name")).unwrap();
    }
}

fn read_state(project: &TestProject, file: &str) -> String {
    fs::read_to_string(project.workspace().join(".backlings").join(file)).unwrap_or_default()
}

/// Returns an exercise's attempts, hints and reviews, and whether it is done.
fn exercise_stats(project: &TestProject, exercise: &str) -> (u64, u64, u64, bool) {
    let (_, progress) = project.json(&["progress"]);
    let all = progress["exercises"].as_array().unwrap();
    let entry = all
        .iter()
        .find(|entry| entry["exercise"] == exercise)
        .unwrap();
    let number = |key: &str| entry[key].as_u64().unwrap();
    let done = entry["status"] == "done";
    (
        number("attempts"),
        number("hints"),
        number("repetitions"),
        done,
    )
}

const ANSWER: &str = "pub fn answer() -> u32 { 42 }";

#[test]
fn both_names_of_a_renamed_exercise_work_before_the_update() {
    for name in ["old_name", "new_name"] {
        let project = TestProject::new(&[exercise("first", STUB), exercise("old_name", STUB)]);
        project.save("old_name", "// a first try");
        project.stdout_of(&["reset", "old_name"]);
        project.stdout_of(&["hint", "old_name"]);
        project.save("old_name", ANSWER);
        project.record("old_name", VerdictKind::Passed);
        let passed = read_state(&project, "progress.toml");
        let passed = passed
            .lines()
            .find(|line| line.starts_with("at = "))
            .unwrap();
        rename_and_move(&project);
        assert_eq!(exercise_stats(&project, "new_name"), (1, 1, 0, true));
        assert!(
            project.folder("old_name").exists(),
            "a read-only command must not move files"
        );

        // The learner's code is judged, and the original pass is kept.
        let run = project.run(&["run", name]);
        assert_eq!(run.status.code(), Some(0), "{}", stdout(&run));
        assert!(stderr(&run).contains("has moved to exercises/02_more/new_name"));
        assert!(read_state(&project, "progress.toml").contains(passed));
        assert_eq!(exercise_stats(&project, "new_name").2, 0);
        // The cargo manifest points to the new location.
        let package = read_state(&project, "../exercises/Cargo.toml");
        assert!(package.contains("./02_more/new_name/new_name.rs"));
        assert!(!package.contains("old_name"), "{package}");

        let file = project
            .workspace()
            .join("exercises/02_more/new_name/new_name.rs");
        let mine = fs::read_to_string(&file).unwrap();
        assert!(mine.starts_with(ANSWER), "{mine}");
        project.stdout_of(&["reset", name]);
        assert!(
            project
                .stdout_of(&["restore", name, "--list"])
                .lines()
                .skip(1)
                .count()
                >= 2
        );
        project.stdout_of(&["restore", name]);
        assert_eq!(fs::read_to_string(&file).unwrap(), mine);
        assert_eq!(exercise_stats(&project, "new_name").2, 0);
        assert!(read_state(&project, "progress.toml").contains(passed));
        project.stdout_of(&["review", name]);
        assert_eq!(project.json(&["review"]).1["begun"][0], "new_name");
        // The oldest snapshot is stored under the exercise's old topic and name.
        let list = project.stdout_of(&["restore", name, "--list"]);
        let oldest = list.lines().last().unwrap();
        let number = oldest.split_whitespace().nth(1).unwrap();
        project.stdout_of(&["restore", name, "--version", number]);
        assert!(
            fs::read_to_string(&file)
                .unwrap()
                .starts_with("// a first try")
        );
        update(&project);
        assert!(project.is_done("new_name"));
    }
}

#[test]
fn an_older_course_does_not_overwrite_newer_files() {
    let old = || exercise("first", STUB);
    let mut new = exercise("first", &STUB.replace("step 1", "step one"));
    for (_, text) in &mut new.files {
        *text = text.replace("answer(), 42", "answer(), 40 + 2");
    }
    let project = TestProject::new(&[old()]);
    project.write_course(&[new]);
    // Updating a single file is enough to record which release of the course the workspace has.
    assert_eq!(project.verdict("first").0, 1);
    let tests = project.folder("first").join("tests.rs");
    let newer = fs::read_to_string(&tests).unwrap();
    assert!(newer.contains("40 + 2"), "{newer}");
    project.write_course(&[old()]);
    let (code, verdict) = project.verdict("first");
    assert_eq!(code, 1);
    assert!(
        verdict.to_string().contains("update the course in"),
        "{verdict}"
    );
    assert_eq!(fs::read_to_string(&tests).unwrap(), newer);
    let rejected = project.run(&["update"]);
    assert_eq!(rejected.status.code(), Some(3));
    assert!(stderr(&rejected).contains("nothing was changed: update the course in"));
    write(&tests, "// mine");
    fs::remove_file(project.file("first")).unwrap();
    project.stdout_of(&["reset", "first"]);
    assert_eq!(fs::read_to_string(&tests).unwrap(), newer);
    // The file was recreated, so work can continue with the newer course.
    assert!(project.file("first").is_file());
}

#[test]
fn an_older_backlings_does_not_downgrade_the_workspace() {
    let project = TestProject::official_without_files(&[]);
    let courses = project.workspace().join(".backlings/laid/courses");
    let course = backlings::official::course().unwrap();
    let fingerprint = course.bundle().fingerprint().unwrap();
    let own = format!("{} {fingerprint}\n", env!("CARGO_PKG_VERSION"));
    let is_newer = |record: &str| {
        write(&courses, record);
        files::is_newer_than(&Workspace::at(&project.workspace()), &course)
    };
    assert!(!is_newer(&own));
    assert!(!is_newer("0.0.9 ab\n"), "this release is newer");
    assert!(!is_newer(&format!("0.0.9 ab\n{own}")));
    project.succeed(&["update", "--dry-run"]);

    let superseded = format!("{own}{}", own.replace(' ', " f"));
    assert!(is_newer(&superseded));
    assert!(
        is_newer("999.0.0 ab\n"),
        "a newer release updated the workspace"
    );
    project.fail(3, &["update", "--dry-run"]);
    let rejected = project.run(&["update"]);
    assert!(stderr(&rejected).contains("nothing was changed: update backlings"));
}

#[test]
fn undoing_a_reset_leaves_passes_and_reviews_unchanged() {
    let project = TestProject::new(&[exercise("first", STUB), exercise("second", STUB)]);
    project.save("first", ANSWER);
    project.record("first", VerdictKind::Passed);
    let done = |project: &TestProject| {
        let progress = read_state(project, "progress.toml");
        let (_, done) = progress
            .split_once("[done.first]")
            .expect("first should be done");
        done.split_once("[hints]").unwrap().0.to_string()
    };
    let before = done(&project);
    // Undoing a reset restores the pass, even if the learner broke the code after passing.
    for body in [ANSWER, "pub fn answer() -> u32 { 41 }"] {
        project.save("first", body);
        project.stdout_of(&["reset", "first"]);
        assert!(!project.is_done("first"));
        project.stdout_of(&["restore", "first"]);
        assert_eq!(done(&project), before);
        // A canceled review doesn't count.
        project.stdout_of(&["review", "first"]);
        project.stdout_of(&["restore", "first"]);
        assert_eq!(done(&project), before);
        let (_, review) = project.json(&["review", "--all"]);
        assert_eq!(review["begun"].as_array().unwrap().len(), 0, "{review}");
        assert_eq!(review["exercises"][0]["repetitions"], 0, "{review}");
    }
    project.save("first", ANSWER);
    project.stdout_of(&["run", "first"]);
    assert_eq!(done(&project), before, "after rerunning the same code");
    assert_eq!(exercise_stats(&project, "first"), (1, 0, 0, true));
    project.stdout_of(&["reset", "first"]);
    project.save("first", ANSWER);
    project.stdout_of(&["run", "first"]);
    assert_eq!(
        done(&project),
        before,
        "after undoing the reset in the editor"
    );
    assert_eq!(exercise_stats(&project, "first").2, 0);
    // Resetting during a review doesn't discard the pass.
    project.stdout_of(&["review", "first"]);
    project.save("first", "// half");
    project.stdout_of(&["reset", "first"]);
    assert!(project.is_done("first"));
    // Restoring code that never passed doesn't mark the exercise as done.
    project.save("second", "// half");
    project.stdout_of(&["reset", "second"]);
    project.stdout_of(&["restore", "second"]);
    assert!(!project.is_done("second"));
    // The same state can be rebuilt from the history alone.
    project.stdout_of(&["restore", "first", "--version", "2"]);
    for name in ["progress.toml", "progress.toml.bak"] {
        fs::remove_file(project.workspace().join(".backlings").join(name)).unwrap();
    }
    let course = project.course_dir();
    project.stdout_of(&["list", "--track", course.to_str().unwrap()]);
    assert_eq!(done(&project), before);
}

#[test]
fn a_pass_is_recorded_even_if_other_writes_fail() {
    let project = TestProject::new(&[exercise("first", STUB)]);
    let state = project.workspace().join(".backlings");
    for file in [
        project.workspace().join("solutions"),
        state.join("packages"),
    ] {
        fs::remove_dir_all(&file).unwrap();
        write(&file, "in the way");
    }
    for dir in [
        "cache/misconceptions.json",
        "cache/passed.json",
        "progress.toml.bak",
    ] {
        fs::create_dir_all(state.join(dir)).unwrap();
    }
    write(&state.join("attempts/01_basics"), "in the way");
    project.save(
        "first",
        "pub fn answer() -> u32 { let unused = 1; return 42; }",
    );
    let (code, verdict) = project.verdict("first");
    assert_eq!(
        (code, &verdict["verdict"]),
        (0, &"passed".into()),
        "{verdict}"
    );
    assert!(
        verdict
            .to_string()
            .contains("the solution could not be written")
    );
    assert!(project.is_done("first"));
}

#[test]
fn changes_to_the_learners_files_are_listed_last() {
    let project = TestProject::new(&[Exercise::answer("first")]);
    project.solve("first");
    let changed = Exercise::rust("first", "pub fn other() {}", "", "");
    project.write_course(&[changed, Exercise::answer("second")]);
    let text = stdout(&project.run(&["update"]));
    assert!(text.contains("second.rs"), "{text}");

    let mut lines = text.lines().rev();
    let summary = lines.next().unwrap();
    assert!(summary.starts_with("Applied 4 changes."), "{text}");
    assert!(lines.next().unwrap().contains("first/first.rs"), "{text}");
}
