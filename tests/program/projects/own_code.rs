//! Tests the commands that replace or copy the learner's project.

use std::fs;
use std::os::unix::fs::symlink;

use super::fixture::trees::{TAKE, chmod, tree};
use super::fixture::{rust, script};
use crate::support::{Exercise, TestProject, assert_has, write};

#[test]
fn reset_returns_to_the_learners_own_code_and_restore_undoes_it() {
    let project = TestProject::with_script_project();
    assert!(!project.own("src").exists());
    let mine = script("one, my way");
    write(&project.own("main.sh"), &mine);
    write(&project.own(".github/workflows/ci.yml"), "mine");
    project.succeed(&["run", "one"]);
    assert_has(&project.fail(1, &["run", "two"]), "Not started");

    // Passing the first stage again doesn't move the start of the second.
    write(&project.own("main.sh"), &script("one and a half"));
    write(&project.own("lib/new.sh"), "new");
    fs::remove_dir_all(project.own(".github")).unwrap();
    project.succeed(&["run", "one"]);
    let not_code = [".git/HEAD", "target/out", "data/app.db"];
    not_code
        .iter()
        .for_each(|name| write(&project.own(name), "keep"));

    assert_has(&project.succeed(&["reset", "two"]), "Your code was saved");
    assert_eq!(project.read_own("main.sh"), mine);
    assert_eq!(project.read_own(".github/workflows/ci.yml"), "mine");
    assert!(!project.own("lib").exists());

    project.succeed(&["restore", "two"]);
    assert_eq!(project.read_own("main.sh"), script("one and a half"));
    assert_eq!(project.read_own("lib/new.sh"), "new");
    assert!(!project.own(".github").exists());
    assert_eq!(not_code.map(|name| project.read_own(name)), ["keep"; 3]);
}

#[test]
fn resetting_several_stages_returns_to_the_first() {
    let project = TestProject::with_script_project();
    for (stage, names) in [("one", "one"), ("two", "one two")] {
        write(&project.own("main.sh"), &script(names));
        project.succeed(&["run", stage]);
    }
    project.succeed(&["reset", "kind=stage", "--yes"]);
    assert_eq!(project.read_own("main.sh"), script(""));
    assert!(!project.is_done("one") && !project.is_done("two"));
    project.succeed(&["restore", "two"]);
    assert_eq!(project.read_own("main.sh"), script("one two"));
    assert!(project.is_done("two"));
}

#[test]
fn a_comparison_with_the_reference_leaves_out_its_checksums() {
    let project = TestProject::course(&[]);
    project.succeed(&["init", "workspace", "--no-git", "--language=go"]);

    let differences = project.succeed(&["solution", "conduit_database", "--spoil", "--diff"]);
    assert_has(&differences, "go.mod");
    assert!(!differences.contains("h1:"), "{differences}");
}

#[test]
fn the_reference_can_be_read_and_taken_in_the_learners_language() {
    let project = TestProject::with_script_project();
    write(&project.own("main.sh"), &script("stuck"));
    project.fail(2, &["solution", "two", "--take"]);
    let changes = project.succeed(&["solution", "two", "--spoil"]);
    assert_has(
        &changes,
        "-echo \"$GREETING one\"\n+echo \"$GREETING one two\"",
    );
    let differences = project.succeed(&["solution", "two", "--spoil", "--diff"]);
    assert_has(&differences, "-echo \"$GREETING stuck\"");

    project.succeed(&["solution", "two", "--spoil", "--take"]);
    assert_eq!(project.read_own("main.sh"), script("one two"));
    write(&project.own("main.sh"), "");
    project.succeed(&["reset", "three"]);
    assert_eq!(project.read_own("main.sh"), script("one two"));
    project.succeed(&["restore", "one", "--version", "2"]);
    assert_eq!(project.read_own("main.sh"), script("stuck"));
}

#[test]
fn another_language_replaces_the_project_only_on_request() {
    let project = TestProject::with_script_project();
    let shown = project.succeed(&["solution", "three", "--spoil"]);
    assert_has(&shown, "there is no sh reference for three");
    assert_has(&shown, "+++ b/src/main.rs");
    let take = ["solution", "three", "--spoil", "--take"];
    assert_has(&project.fail(2, &take), "`--language rust`");
    assert!(project.own("main.sh").exists());

    project.succeed(&[&take[..], &["--language", "Rust"]].concat());
    assert_eq!(project.read_own("src/main.rs"), rust("one two three"));
    assert!(!project.own("main.sh").exists());

    let output = project.fail(2, &["reset", "one", "--language", "cobol"]);
    assert_has(&output, "choose one of: rust, sh");
    let output = project.fail(2, &["solution", "plain", "--spoil", "--take"]);
    assert_has(&output, "only applies to the stages of a project");
}

#[test]
fn update_adds_a_new_project_and_never_touches_it_again() {
    let project = TestProject::new(&[Exercise::answer("plain")]);
    project.solve("plain");
    project.succeed(&["run", "plain"]);
    project.write_project_course();
    project.succeed(&["update"]);
    assert_eq!(project.read_own("src/main.rs"), rust(""));
    assert!(project.is_done("plain"));

    fs::remove_file(project.own(".gitignore")).unwrap();
    let starter = project.course_dir().join("exercises/01_basics/one/starter");
    let revised = fs::read_to_string(starter.join("rust.diff")).unwrap();
    write(
        &starter.join("rust.diff"),
        &revised.replace("GREETING", "HI"),
    );
    project.succeed(&["update"]);
    assert_eq!(project.read_own("src/main.rs"), rust(""));
    assert!(!project.own(".gitignore").exists());
}

#[test]
fn an_export_is_the_project_as_it_is_and_builds_with_plain_cargo() {
    let project = TestProject::with_project();
    write(&project.own("target/junk"), "");
    let dir = project.path().join("portfolio");
    project.succeed(&["export", "two", dir.to_str().unwrap()]);
    assert!(dir.join(".gitignore").is_file() && !dir.join("target").exists());
    let mut cargo = std::process::Command::new(env!("CARGO"));
    cargo.args(["check", "--offline", "--target-dir=target"]);
    let output = cargo.current_dir(&dir).output().unwrap();
    assert!(output.status.success(), "{output:?}");
}

#[test]
fn modes_and_links_are_kept_and_nothing_is_written_through_a_link() {
    let project = TestProject::with_awkward_project();
    let outside = project.path().join("outside");
    fs::rename(project.own("backlings.toml"), outside.join("config")).unwrap();
    symlink(outside.join("config"), project.own("backlings.toml")).unwrap();
    symlink("nowhere", project.own("broken")).unwrap();
    fs::create_dir(project.own("static")).unwrap();
    write(&project.own("attempt.toml"), "a name that snapshots use");
    chmod(&project.own("main.sh"), 0o750);
    project.succeed(&["run", "one"]);
    let (mut before, before_outside) = (project.own_tree(), tree(&outside));

    for back in [["restore", "one"], ["reset", "two"]] {
        project.succeed(&["reset", "one", "--language=rust"]);
        assert_eq!(project.read_own("src/main.rs"), rust(""));
        assert_eq!(tree(&outside), before_outside);
        project.succeed(&back);
        assert_eq!(project.own_tree(), before, "{back:?}");
    }

    let dir = project.path().join("portfolio");
    let output = project.succeed(&["export", "one", dir.to_str().unwrap()]);
    assert_has(&output, "Git ignores them: .env");
    assert_has(&output, "aren't in the copy: backlings.toml, broken, src");
    let left_out = [".env", ".vscode", "settings.json", "AGENTS.md"];
    before.retain(|name, _| !left_out.iter().any(|it| name.ends_with(it)));
    assert_eq!(tree(&dir), before);
}

#[test]
fn restore_brings_back_the_start_that_other_code_displaced() {
    let project = TestProject::with_script_project();
    write(&project.own("main.sh"), &script("one, my way"));
    project.succeed(&["run", "one"]);
    for displace in [TAKE, &["reset", "two", "--language=rust"]] {
        project.succeed(displace);
        project.succeed(&["restore", "two"]);
        write(&project.own("main.sh"), "");
        project.succeed(&["reset", "two"]);
        assert_eq!(project.read_own("main.sh"), script("one, my way"));
    }
}
