//! Tests which snapshots and starts reach a clone, and what happens without the others.

use std::fs;

use super::{clone_to_laptop, committed_project, run_in};
use crate::support::fixtures::projects::{pass, script};
use crate::support::fixtures::releases::unpack;
use crate::support::git::{commit, git};
use crate::support::{TestProject, assert_has, skip_without_git, write};

#[test]
fn a_clone_gets_a_new_files_copy_from_the_commit_that_adds_the_file() {
    let Some(project) = committed_project() else {
        return;
    };
    write(&project.own("added.sh"), "mine");
    pass(&project, "one", "one own");
    let laptop = clone_to_laptop(&project);
    let own = laptop.join("projects/counter");

    fs::remove_file(own.join("added.sh")).unwrap();
    write(&own.join("main.sh"), "edited");
    run_in(&project, &laptop, "reset two");
    assert_eq!(fs::read_to_string(own.join("added.sh")).unwrap(), "mine");
    assert_eq!(
        fs::read_to_string(own.join("main.sh")).unwrap(),
        script("one own")
    );
}

#[test]
fn a_copy_that_stayed_behind_is_named_deletes_nothing_and_follows_later() {
    for command in ["reset two", "restore one"] {
        let Some(project) = committed_project() else {
            return;
        };
        write(&project.own("added.sh"), "first");
        pass(&project, "one", "one own");
        write(&project.own("added.sh"), "second");
        write(&project.own("main.sh"), "edited");
        let laptop = clone_to_laptop(&project);
        let read = |name| fs::read_to_string(laptop.join("projects/counter").join(name)).unwrap();

        assert_has(&run_in(&project, &laptop, command), "added.sh");
        assert_eq!(read("main.sh"), script("one own"));
        assert_eq!(read("added.sh"), "second");

        project.succeed(&["progress"]);
        commit(&project.workspace());
        commit(&laptop);
        git(&laptop, "pull --quiet --no-edit --no-rebase");
        run_in(&project, &laptop, "reset two");
        assert_eq!(read("added.sh"), "first");
    }
}

#[test]
fn starts_follow_the_branch_and_no_command_gets_in_the_way_of_a_checkout() {
    let Some(project) = committed_project() else {
        return;
    };
    let root = project.workspace();
    git(&root, "checkout --quiet -b work");
    pass(&project, "one", "one own");
    commit(&root);

    for (branch, has_begun) in [("main", false), ("work", true)] {
        git(&root, &format!("checkout --quiet {branch}"));
        project.succeed(&["progress"]);
        assert_eq!(root.join(".backlings/starts/two").exists(), has_begun);
        assert_eq!(git(&root, "status --porcelain"), "");
    }
}

#[test]
fn deleting_the_plain_or_the_packed_copies_loses_nothing() {
    for dirs in [&["attempts", "starts"][..], &["packed"]] {
        let Some(project) = committed_project() else {
            return;
        };
        pass(&project, "one", "one own");
        commit(&project.workspace());

        let state = project.workspace().join(".backlings");
        for dir in dirs {
            fs::remove_dir_all(state.join(dir)).unwrap();
        }
        project.succeed(&["progress"]);
        assert_eq!(git(&project.workspace(), "status --porcelain"), "");
        assert!(state.join("starts/two/main.sh").exists());
    }
}

#[test]
fn the_plain_copies_of_release_0_19_reach_a_clone_whether_or_not_they_were_committed() {
    for was_committed in [true, false] {
        if skip_without_git() {
            return;
        }
        let project = TestProject::official(&["--language=python", "--roadmap=junior"]);
        let root = project.workspace();
        for dir in [
            "projects/chat",
            ".backlings/starts",
            ".backlings/packed",
            ".backlings/local",
        ] {
            fs::remove_dir_all(root.join(dir)).unwrap();
        }
        fs::remove_dir_all(root.join(".backlings/attempts")).unwrap();
        unpack("0.19-project", &root);
        git(&root, "init --quiet --initial-branch=main");
        if was_committed {
            commit(&root);
        }

        project.succeed(&["progress"]);
        assert_eq!(root.join(".backlings/packed").exists(), !was_committed);
        write(&root.join("notes.md"), "");
        let laptop = clone_to_laptop(&project);

        for (computer, has_new_file) in [(&root, true), (&laptop, was_committed)] {
            run_in(&project, computer, "undo");
            let chat = computer.join("projects/chat");
            let main = fs::read_to_string(chat.join("main.py")).unwrap();
            assert_has(&main, "An evening of work");
            assert_eq!(chat.join("rooms.py").exists(), has_new_file);
            assert!(
                computer
                    .join(".backlings/starts/chat_echo/main.py")
                    .exists()
            );
        }
    }
}
