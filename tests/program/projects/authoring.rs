//! Tests the tools for the author of a project.

use std::fs;
use std::process::Command;

use super::fixture::{diff, rust, script};
use crate::support::{TestProject, assert_has, skip_without_git, write};

fn course() -> (TestProject, String) {
    let project = TestProject::course(&[]);
    project.write_project_course();
    let dir = project.course_dir().display().to_string();
    (project, dir)
}

#[test]
fn dev_check_verifies_a_stage_and_learners_get_its_known_mistakes() {
    let (project, dir) = course();
    let wrong = project.course_dir().join("solutions/01_basics/two/wrong");
    let answer = |names| {
        let changes = diff("src/main.rs", &rust("one two"), &rust(names));
        format!("why: A typo.\nhint: Check the spelling.\n{changes}")
    };
    let check = [
        "--track",
        &dir,
        "dev",
        "check",
        "two",
        "--repeat=1",
        "--write",
    ];
    write(&wrong.join("typo.diff"), &answer("one two!"));
    assert_has(
        &project.fail(1, &check),
        "this wrong answer passes all tests",
    );
    write(&wrong.join("typo.diff"), &answer("one too"));
    project.succeed(&check);

    // The mistake is recognized in any language.
    assert!(project.init(&[]).status.success());
    project.reuse_counter_tests();
    project.succeed(&["reset", "one", "--language", "sh"]);
    write(&project.own("main.sh"), &script("one 2"));
    assert_eq!(
        project.verdict("two").1["misconception"],
        "Check the spelling."
    );

    // An earlier stage's tests are shared. They never ran on the stub or the wrong answer, so the
    // local cache keeps those results.
    let records = ["--track", &dir, "dev", "check", "two", "--records"];
    let first = project.course_dir().join("exercises/01_basics/one");
    write(&first.join("README.md"), "# Reworded\n");
    write(&first.join("tests.rs"), "#[test]\nfn other() {}\n");
    project.succeed(&records);
    let (_, report) = project.json(&["--track", &dir, "dev", "check", "two", "--repeat=1"]);
    assert_eq!(report["exercises"][0]["judged_versions"], 1, "{report}");

    // What a stage builds on is shared too, and so are the line numbers in its own diffs.
    let edit = |path: &str, from: &str, to: &str| {
        let path = project.course_dir().join(path);
        let text = fs::read_to_string(&path).unwrap();
        assert_has(&text, from);
        write(&path, &text.replace(from, to));
    };
    let starter = first.join("starter/rust.diff");
    let added = diff("notes.txt", "", "New\n");
    write(&starter, &(added + &fs::read_to_string(&starter).unwrap()));
    edit(
        "solutions/01_basics/two/wrong/typo.diff",
        "-8,7 +8,7",
        "-9,7 +9,7",
    );
    project.succeed(&records);

    // A comment in the reference isn't judged, even on a line that a wrong answer changes.
    for path in ["rust.diff", "wrong/typo.diff"] {
        let path = format!("solutions/01_basics/two/{path}");
        edit(&path, "one two\"", "one two\" /* Both. */");
    }
    project.succeed(&records);
    edit("solutions/01_basics/two/rust.diff", "one two", "one  two");
    assert_has(&project.fail(1, &records), "is outdated");
}

#[test]
fn a_wrong_answer_for_one_language_gives_its_hint_only_in_that_language() {
    let (project, dir) = course();
    let path = |path: &str| project.course_dir().join(path);
    let edited = |file, from, to| fs::read_to_string(path(file)).unwrap().replace(from, to);
    // The script stands in for a Python reference, so that the test needs no interpreter.
    write(
        &path("info.toml"),
        &edited(
            "info.toml",
            "\"sh\"]",
            "\"sh\", \"python\"]\nreference = \"sh\"",
        ),
    );
    for file in [
        "exercises/01_basics/one/starter/sh.diff",
        "solutions/01_basics/one/sh.diff",
    ] {
        let text = edited(file, "language = \"sh\"", "language = \"python\"");
        write(&path(file).with_file_name("python.diff"), &text);
    }
    for name in ["typo", "typo.python"] {
        let file = project.path().join("main.sh");
        write(&file, &script("1"));
        let file = file.to_str().unwrap();
        project.succeed(&[
            "--track",
            &dir,
            "dev",
            "wrong",
            "one",
            name,
            file,
            "--why=A typo.",
            "--hint",
            name,
            "--write",
        ]);
    }

    assert!(project.init(&[]).status.success());
    project.reuse_counter_tests();
    for (language, hint) in [("sh", "typo"), ("python", "typo.python")] {
        project.succeed(&["reset", "one", "--language", language, "--yes"]);
        write(&project.own("main.sh"), &script("uno"));
        assert_eq!(project.verdict("one").1["misconception"], hint);
    }
}

#[test]
fn a_reference_survives_the_round_trip_through_git() {
    if skip_without_git() {
        return;
    }
    let (project, dir) = course();
    let reference = [
        "--track",
        &dir,
        "dev",
        "reference",
        "counter",
        "repo",
        "--language=sh",
    ];
    let changes = project.course_dir().join("solutions/01_basics/two/sh.diff");
    let readme = diff("README.md", "", "Former\n");
    write(&changes, &(readme + &fs::read_to_string(&changes).unwrap()));
    let export = project.course_dir().join("exercises/01_basics/one/export");
    write(&export.join("README.md"), "Generated\n");
    write(&export.join("former-hashes.txt"), "");
    assert_has(&project.succeed(&reference), "the starter and 2 stages");
    assert_has(&project.fail(3, &reference), "already exists");

    let repo = project.path().join("repo");
    let commit = |subject: &str| {
        let mut git = Command::new("git");
        git.args(["-c", "user.name=author", "-c", "user.email="]);
        git.args(["commit", "-qa", "--no-gpg-sign", "--amend", "-m", subject]);
        assert!(git.current_dir(&repo).status().unwrap().success());
    };
    write(&repo.join("main.sh"), &script("one, two"));
    fs::remove_file(repo.join("README.md")).unwrap();
    let write_back = [&reference[..], &["--write"]].concat();
    commit("second");
    assert_has(
        &project.fail(3, &write_back),
        "subject \"two\", found \"second\"",
    );
    commit("two");
    project.succeed(&write_back);
    let expected = diff("main.sh", &script("one"), &script("one, two"));
    assert_eq!(fs::read_to_string(changes).unwrap(), expected);

    // The README that was removed still doesn't count as the learner's own.
    assert!(project.init(&[]).status.success());
    write(&project.own("README.md"), "Former\n");
    assert_has(
        &project.succeed(&["export", "one", "../out"]),
        "README.md is new",
    );
    write(&export.join("README.md"), "Text <!-- if tow -->\n");
    assert_has(
        &project.fail(3, &["export", "one", "../out2"]),
        "\"tow\" is not a known",
    );
}

#[test]
fn errors_in_a_project_are_reported_with_their_file() {
    let (project, dir) = course();
    let check = ["--track", &dir, "dev", "check", "two", "--records"];
    let changes = project.course_dir().join("solutions/01_basics/two/sh.diff");
    write(&changes, &diff("main.sh", "other\n", "code\n"));
    let output = project.fail(1, &check);
    assert_has(&output, "two/sh.diff");
    assert_has(&output, "apply to the code before them");

    let settings = project
        .course_dir()
        .join("exercises/01_basics/two/exercise.toml");
    let text = fs::read_to_string(&settings).unwrap();
    write(&settings, &text.replace("\"counter\"", "\"countr\""));
    let output = crate::support::stdout(&project.run(&check));
    assert_has(&output, "there is no project \"countr\"");
}

#[test]
fn a_provided_patch_is_in_the_fingerprint_only_if_the_tests_read_it() {
    let project = TestProject::course(&[]);
    project.write_project_course();
    let dir = project.course_dir().join("exercises/01_basics/two");
    let spec = fs::read_to_string(dir.join("exercise.toml")).unwrap();
    write(
        &dir.join("exercise.toml"),
        &format!("given = ['port.diff']\n{spec}"),
    );
    let fingerprint = |patch| {
        write(&dir.join("port.diff"), patch);
        let course = backlings_course::Course::from_dir(&project.course_dir()).unwrap();
        let fingerprints = backlings_judge::Fingerprints::new(&course);
        fingerprints
            .exercise(course.exercise("two").unwrap())
            .unwrap()
    };
    assert_eq!(fingerprint("old"), fingerprint("new"));
    write(
        &dir.join("tests.rs"),
        "#[test] fn reads() { include_str!(\"port.diff\"); }",
    );
    assert_ne!(fingerprint("old"), fingerprint("new"));
}
