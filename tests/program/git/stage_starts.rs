//! Tests resetting a stage whose start a commit has left out, or that two computers have begun.

use std::fs;

use super::committed_project;
use crate::support::fixtures::projects::{pass, script};
use crate::support::git::{commit, git, try_git};
use crate::support::{TestProject, assert_has, write};

#[test]
fn a_snapshot_stands_in_for_a_start_and_without_one_nothing_is_replaced() {
    for is_partial in [false, true] {
        let project = TestProject::with_script_project();
        let state = project.workspace().join(".backlings");
        pass(&project, "one", "one own");
        if is_partial {
            fs::remove_file(state.join("starts/two/main.sh")).unwrap();
        } else {
            fs::remove_dir_all(state.join("starts/two")).unwrap();
        }

        write(&project.own("main.sh"), "mine");
        project.succeed(&["reset", "two"]);
        assert_eq!(project.read_own("main.sh"), script("one own"));

        for dir in ["attempts", "packed/attempts"] {
            fs::remove_dir_all(state.join(dir)).unwrap();
        }
        write(&project.own("main.sh"), "mine");
        assert_has(&project.fail(3, &["reset", "two"]), "is missing");
        assert_eq!(project.read_own("main.sh"), "mine");
    }
}

#[test]
fn a_merge_leaves_the_start_of_one_computer() {
    let Some(project) = committed_project() else {
        return;
    };
    let root = project.workspace();
    for computer in ["desktop", "laptop"] {
        git(&root, &format!("checkout --quiet -b {computer} main"));
        write(&project.own(computer), "");
        pass(&project, "one", &format!("one {computer}"));
        commit(&root);
    }

    try_git(&root, "merge desktop").unwrap_err();
    let start = root.join(".backlings/starts/two");
    let code = fs::read_to_string(start.join("main.sh")).unwrap();
    assert_eq!(code, script("one laptop"));

    project.succeed(&["reset", "two"]);
    assert_eq!(project.read_own("main.sh"), code);
    assert!(!start.join("desktop").exists() && !project.own("desktop").exists());
}
