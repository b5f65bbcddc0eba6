//! Tests which files belong to a project, and that no command touches the others.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::process::Command;

use super::fixture::trees::{TAKE, tree};
use super::fixture::{rust, script};
use crate::support::pty::Terminal;
use crate::support::{TestProject, assert_has, stdout, write};

/// Returns the names of the files in an export.
fn exported(project: &TestProject) -> BTreeSet<String> {
    let dir = tempfile::tempdir().unwrap();
    project.succeed(&["export", "one", dir.path().to_str().unwrap()]);
    let files = tree(dir.path())
        .into_keys()
        .filter(|name| dir.path().join(name).is_file());
    files.map(|name| name.display().to_string()).collect()
}

#[track_caller]
fn assert_exports(project: &TestProject, names: &str) {
    assert_eq!(Vec::from_iter(exported(project)).join(" "), names);
}

fn create(project: &TestProject, names: &str, text: &str) {
    names
        .split(' ')
        .for_each(|name| write(&project.own(name), text));
}

#[test]
fn ignored_files_are_never_saved_exported_or_deleted() {
    let project = TestProject::with_script_project();
    write(&project.path().join(".gitignore"), "*.sh\n");
    write(
        &project.workspace().join(".gitignore"),
        "projects/**\n/projects/counter/token\n",
    );
    write(&project.own(".gitignore"), ".env\ndata/\n*.toml\n/src\n");
    write(&project.own("uploads/.gitignore"), "*\n!.gitignore\n");
    let ignored = ".env token data/users [local].toml src/old.rs uploads/photo dist/main.js \
        py311/pyvenv.cfg py311/lib/site.py app.egg-info/PKG-INFO app.pid";
    create(&project, ignored, "SECRET");
    create(&project, "main.sh lib/target/mod.sh", &script("one"));
    assert_exports(
        &project,
        ".gitignore backlings.toml lib/target/mod.sh main.sh uploads/.gitignore",
    );
    project.succeed(&["run", "one"]);
    let before = project.own_tree();

    project.succeed(TAKE);
    assert_eq!(project.read_own("src/main.rs"), rust("one"));
    assert_exports(&project, ".gitignore Cargo.toml backlings.toml src/main.rs");
    project.succeed(&["restore", "one"]);
    assert_eq!(project.own_tree(), before);
    for dir in [".backlings/attempts", ".backlings/starts"] {
        for (name, text) in tree(&project.workspace().join(dir)) {
            assert!(!text.contains("SECRET"), "{name:?}");
        }
    }
}

#[test]
fn a_file_that_looks_generated_is_named_and_can_be_included() {
    let project = TestProject::with_script_project();
    create(&project, "Dockerfile.db dist/app.js scripts/replay-wal", "");
    let printed = project.unwrapped(&["export", "one", "../out"]);
    assert_has(
        &printed,
        "`!NAME`: Dockerfile.db, dist/, scripts/replay-wal",
    );

    create(
        &project,
        "tests/access.log tests/a.pyc node_modules/a.js .git/HEAD app.db",
        "",
    );
    let rules = "!*/\n!.git\n!Dockerfile.db\n!dist/\n!*-wal\n!tests/**\n";
    write(&project.own(".gitignore"), rules);
    assert_exports(
        &project,
        ".gitignore Dockerfile.db backlings.toml dist/app.js main.sh scripts/replay-wal tests/access.log",
    );
}

#[test]
fn a_configuration_that_cannot_be_read_is_not_called_missing() {
    let project = TestProject::with_script_project();
    let config = project.own("backlings.toml");
    fs::File::create(&config).unwrap().set_len(9 << 20).unwrap();
    assert_has(&project.fail(1, &["run", "one"]), "limit of 4 MiB");

    fs::remove_file(&config).unwrap();
    fs::create_dir(&config).unwrap();
    assert_has(&project.fail(1, &["run", "one"]), "is not a file");
}

#[test]
fn an_ignored_file_is_not_replaced_by_new_code() {
    let project = TestProject::with_script_project();
    write(&project.own(".gitignore"), "Cargo.toml\nsrc\n");
    create(&project, "Cargo.toml src", "mine");
    let before = project.own_tree();
    assert_has(&project.fail(3, TAKE), "src is in the way");
    assert_eq!(project.own_tree(), before);

    fs::remove_file(project.own("src")).unwrap();
    assert_has(&project.succeed(TAKE), "your own Cargo.toml");
    assert_eq!(project.read_own("Cargo.toml"), "mine");
}

#[test]
fn a_reset_keeps_the_rule_for_a_file_that_is_only_on_another_computer() {
    let project = TestProject::with_script_project();
    write(&project.own(".gitignore"), "token\n");

    let config = project.read_own("backlings.toml") + "\n# Edited.\n";
    write(&project.own("backlings.toml"), &config);

    for code in ["first", "second"] {
        write(&project.own("main.sh"), &script(code));
        project.succeed(&["reset", "one"]);
        assert_eq!(project.read_own("main.sh"), script(""));
        assert_eq!(project.read_own(".gitignore"), "token\n");
    }
}

#[test]
fn a_directory_that_is_too_large_is_named_and_can_be_ignored() {
    let project = TestProject::with_script_project();
    fs::create_dir(project.own("videos")).unwrap();
    for number in 0..9 {
        let file = fs::File::create(project.own(&format!("videos/{number}")));
        file.unwrap().set_len(4 << 20).unwrap();
    }
    assert_has(&project.fail(3, &["run", "one"]), "counter/videos/;");
    write(&project.own(".gitignore"), "videos\n");
    assert_exports(&project, ".gitignore backlings.toml main.sh");
}

#[test]
fn watch_mode_does_not_treat_an_ignored_file_as_a_save() {
    let project = TestProject::with_script_project();
    write(&project.own(".gitignore"), "*.out\n");
    let terminal = Terminal::run(&project.workspace(), project.command(&["watch"]));
    terminal.wait_for_text("stage 1/3");
    // If this counted, every run would cancel itself.
    write(
        &project.own("main.sh"),
        &format!(
            "#!/bin/sh\necho $$ >> {}\n{}",
            project.own("runs.out").display(),
            script("one")
        ),
    );
    terminal.wait_for_text("Passed: 1 test");
}

fn git(dir: &Path, args: &[&str]) -> String {
    let mut git = Command::new("git");
    git.args(["-c", "core.excludesFile=", "-c", "core.ignoreCase=false"]);
    let output = git.args(args).current_dir(dir).output().unwrap();
    assert!(matches!(output.status.code(), Some(0 | 1)), "{output:?}");
    stdout(&output)
}

#[test]
fn random_rules_ignore_the_same_files_as_git() {
    const NAMES: [&str; 12] = [
        "c", "ab", "B", "a.c", ".a", "a ", "#a", "!", "]", "-", "*", "7",
    ];
    const PARTS: &str = r"a|b|c|a|b|.|/|/|/|*|*|?|/**/|/**|[a-c]|[!a]|[^b]|[]a]|[a-]|[\!7]|{|}|{a,b}|[[:upper:]]|[[:punct:]]|[^/]|[]-a]|\*|\ | |#|\#|\!";
    let parts = Vec::from_iter(PARTS.split('|'));
    let project = TestProject::with_script_project();
    git(&project.workspace(), &["init"]);
    let dirs = ["", "a/", "b/", "a/a/", "a/b/", "a/b/a/"];
    let files = dirs
        .map(|dir| NAMES.map(|name| format!("{dir}{name}")))
        .concat();
    files.iter().for_each(|name| write(&project.own(name), ""));
    let mut check = vec!["check-ignore", "--"];
    check.extend(files.iter().map(String::as_str));
    let mut random = fastrand::Rng::with_seed(1);
    for _ in 0..1000 {
        let rules = [".gitignore", "a/.gitignore"].map(|file| {
            let mut text = String::new();
            for _ in 0..5 {
                text += random.choice(["", "", "", "!", "!", "**/"]).unwrap();
                (0..random.u8(1..4)).for_each(|_| text += random.choice(&parts).unwrap());
                text += "\n";
            }
            write(&project.own(file), &text);
            text
        });
        let ignored = git(&project.own(""), &check);
        let listed = backlings_judge::list_project(&project.own(""))
            .unwrap()
            .files;
        for name in &files {
            let is_listed = listed.iter().any(|(listed, _)| listed == name);
            assert_ne!(
                is_listed,
                ignored.lines().any(|it| it == name),
                "{name:?} with {rules:?}"
            );
        }
    }
}
