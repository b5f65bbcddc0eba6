//! Tests that no copy of an ignored file is committed.

use std::fs;

use backlings_workspace::git::packed::decompress;

use super::committed_project;
use crate::support::fixtures::projects::pass;
use crate::support::git::{commit, git};
use crate::support::{Exercise, TestProject, skip_without_git, write};

const SECRET: &str = "made-up-value";

/// Stages everything, and lists the staged files that have the secret, even if it is compressed.
fn leaks(project: &TestProject) -> String {
    let root = project.workspace();
    git(&root, "add --all");

    let mut leaks = String::new();
    for name in git(&root, "ls-files -z").split_terminator('\0') {
        let bytes = fs::read(root.join(name)).unwrap();
        if String::from_utf8_lossy(&decompress(&bytes).unwrap_or(bytes)).contains(SECRET) {
            leaks += &format!("{name}\n");
        }
    }
    leaks
}

fn ignore(project: &TestProject, file: &str, rule: &str) {
    let path = project.workspace().join(file);
    let rules = fs::read_to_string(&path).unwrap_or_default();
    write(&path, &format!("{rules}{rule}\n"));
}

#[test]
fn env_files_are_ignored_except_for_the_example() {
    let Some(project) = committed_project() else {
        return;
    };
    for name in [".env", ".env.local", "config/prod.env"] {
        write(&project.own(name), SECRET);
    }
    pass(&project, "one", "one");

    write(&project.own(".env.example"), SECRET);
    assert_eq!(leaks(&project), "projects/counter/.env.example\n");
}

#[test]
fn copies_stay_out_of_git_however_their_file_is_ignored() {
    let Some(project) = committed_project() else {
        return;
    };
    let cases = [
        ("my [1].key", "projects/counter/.gitignore", "*.key"),
        ("certs/a.pem", "projects/counter/.gitignore", "/certs/"),
        ("config/db", "projects/counter/config/.gitignore", "db"),
        ("token", ".gitignore", "/projects/counter/token"),
        ("private", ".git/info/exclude", "projects/*/private"),
    ];
    for (name, ..) in cases {
        write(&project.own(name), SECRET);
    }
    pass(&project, "one", "one");

    for (_, file, rule) in cases {
        ignore(&project, file, rule);
    }
    assert_eq!(leaks(&project), "");
    assert!(
        project
            .workspace()
            .join(".backlings/starts/two/token")
            .exists()
    );

    // The first reset brings the file back with an older `.gitignore`, and the second moves its copy.
    for reset in [&["reset", "two"][..], &["reset", "--all", "--yes"]] {
        fs::remove_file(project.own("my [1].key")).unwrap();
        project.succeed(reset);
        assert_eq!(leaks(&project), "", "{reset:?}");
    }
}

#[test]
fn a_saved_exception_does_not_bring_a_copy_back() {
    let Some(project) = committed_project() else {
        return;
    };
    write(&project.own(".gitignore"), "*.json\n!keys.json\n");
    write(&project.own("keys.json"), SECRET);
    pass(&project, "one", "one");

    write(&project.own(".gitignore"), "*.json\n");
    assert_eq!(leaks(&project), "");
}

#[test]
fn an_exercises_ignored_file_stays_out_of_a_later_repository() {
    if skip_without_git() {
        return;
    }
    let project = TestProject::new(&[Exercise::answer("first")]);
    write(&project.folder("first").join("token.txt"), SECRET);
    project.solve("first");
    project.succeed(&["run", "first"]);
    write(&project.folder("first").join(".gitignore"), "token.txt");

    git(&project.workspace(), "init --quiet");
    assert_eq!(leaks(&project), "");
}

#[test]
fn copies_follow_their_file_into_git_and_out_of_it() {
    let Some(project) = committed_project() else {
        return;
    };
    write(&project.own("token"), SECRET);
    pass(&project, "one", "one");
    commit(&project.workspace());
    project.succeed(&["progress"]);
    assert!(leaks(&project).starts_with(".backlings/packed/objects/"));

    ignore(&project, "projects/counter/.gitignore", "token");
    git(&project.workspace(), "rm --cached projects/counter/token");
    project.succeed(&["progress"]);
    assert_eq!(leaks(&project), "");
    assert_eq!(project.read_own("token"), SECRET);
}

#[test]
fn an_exported_exercise_leaves_out_what_git_ignores() {
    if skip_without_git() {
        return;
    }
    let project = TestProject::new(&[Exercise::answer("first")]);
    git(&project.workspace(), "init --quiet");
    write(&project.folder("first").join("token.txt"), SECRET);
    write(&project.folder("first").join("notes.txt"), "");
    ignore(&project, ".git/info/exclude", "token.txt");

    assert!(
        project
            .succeed(&["export", "first", "../out"])
            .contains("token.txt")
    );
    assert!(!project.path().join("out/src/token.txt").exists());
    assert!(project.path().join("out/src/notes.txt").exists());
}
