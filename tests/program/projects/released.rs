//! Tests the snapshots and stage starts of the first release with projects, which include ignored
//! files and have no modes.

use std::fs;

use super::fixture::released::{CODE, released_workspace};
use crate::support::{assert_has, write};

#[test]
fn an_old_snapshot_restores_completely_along_with_its_pass() {
    let project = released_workspace();
    project.succeed(&["restore", "one"]);
    for (name, text) in CODE {
        assert_eq!(project.read_own(name), text);
    }
    assert!(project.is_done("one"));
    assert_has(&project.fail(2, &["restore", "one"]), "nothing to restore");
}

#[test]
fn old_copies_do_not_replace_a_file_that_is_now_ignored() {
    for command in [["restore", "one"], ["reset", "two"]] {
        let project = released_workspace();
        write(&project.own(".gitignore"), ".env\n");
        write(&project.own(".env"), "NEW=1\n");
        project.succeed(&command);
        assert_eq!(project.read_own(".env"), "NEW=1\n");
        assert!(!fs::exists(project.own("src")).unwrap());
        let output = std::process::Command::new(project.own("main.sh")).output();
        assert_eq!(output.unwrap().stdout, b"hello one\n");
    }
}
