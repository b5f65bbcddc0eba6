//! A learner edits the clone's copy of an exercise instead of the workspace's.
//!
//! The binary can't be rebuilt here, so its own stub plays the edit that `cargo run` has embedded.

use std::fs;
use std::path::Path;
use std::time::{Duration, SystemTime};

use backlings_workspace::files;

use crate::support::programs::{program, skip_without_git, succeeds};
use crate::support::{TestProject, assert_has, assert_has_all, one_line, write};

const DIR: &str = "exercises/20_coding_practice/bracket_check";
const ORIGINAL: &str = "the original stub\n";

fn read(root: &Path, name: &str) -> String {
    fs::read_to_string(root.join(DIR).join(name)).unwrap()
}

fn embedded(name: &str) -> String {
    read(env!("CARGO_MANIFEST_DIR").as_ref(), name)
}

/// Creates a workspace inside what looks like a clone without Git.
fn clone() -> TestProject {
    let project = TestProject::official_without_files(&[]);
    write(&project.path().join("Cargo.toml"), "name = \"backlings\"");
    write(&project.path().join("info.toml"), "");
    project
}

/// Saves a file in the clone, well after it was unpacked.
fn edit(project: &TestProject, name: &str, text: &str) {
    let path = project.path().join(DIR).join(name);
    write(&path, text);
    let file = fs::File::options().write(true).open(path).unwrap();
    file.set_modified(SystemTime::now() + Duration::from_secs(60))
        .unwrap();
}

fn commit(project: &TestProject) {
    for args in [
        "init",
        "add exercises info.toml",
        "-c user.name=A -c user.email=a@example.com commit --no-gpg-sign --no-verify -m stub",
    ] {
        succeeds(program(
            "git",
            project.path(),
            &Vec::from_iter(args.split(' ')),
        ));
    }
}

#[test]
fn an_embedded_edit_becomes_the_stub_only_if_it_is_meant_for_the_course() {
    if skip_without_git() {
        return;
    }
    let (project, name) = (clone(), "python/bracket_check.py");
    project.succeed(&["roadmap", "--language", "python"]);
    let stub = || {
        project.succeed(&["reset", "bracket_check", "--yes"]);
        read(&project.workspace(), name)
    };
    edit(&project, name, ORIGINAL);
    commit(&project);
    edit(&project, name, &embedded(name));
    assert_eq!(stub(), ORIGINAL);
    edit(&project, "exercise.toml", "# An author's change");
    assert_eq!(stub(), embedded(name));
    commit(&project);
    assert_eq!(stub(), embedded(name));
}

#[test]
fn without_git_run_names_both_copies_and_the_workspace_keeps_the_original() {
    let (project, name) = (clone(), "bracket_check.rs");
    let base = project.workspace().join(".backlings/laid");
    write(&base.join(DIR).join(name), ORIGINAL);
    edit(&project, name, &embedded(name));
    project.succeed(&["reset", "bracket_check", "--yes"]);
    assert_eq!(read(&project.workspace(), name), ORIGINAL);

    // Updating the tests records the course's release.
    for root in [&base, &project.workspace()] {
        write(&root.join(DIR).join("tests.rs"), "fn old() {}");
    }
    // The note doesn't depend on the verdict, so don't spend time on compiling.
    let mut run = project.command(&["-C", "workspace", "run", "bracket_check"]);
    run.current_dir(project.path()).env("RUSTC", "no-rustc");
    let text = one_line(&crate::support::stdout(&run.output().unwrap()));
    let edited = format!("You edited {DIR}/{name}");
    assert_has_all(&text, &[&edited, &format!("is workspace/{DIR}/{name}.")]);

    let courses = fs::read_to_string(base.join("courses")).unwrap();
    assert_has(&courses, "uncommitted");
    let reverted = backlings::official::course().unwrap();
    let earlier = courses.replace("uncommitted", &reverted.bundle().fingerprint().unwrap());
    write(&base.join("courses"), &(earlier + &courses));
    assert!(!files::is_newer_than(
        &backlings_workspace::Workspace::at(&project.workspace()),
        &reverted
    ));
}

#[cfg(unix)]
#[test]
fn watch_mode_offers_to_copy_the_edit_and_saves_what_it_replaces() {
    let (project, name) = (clone(), "bracket_check.rs");
    project.succeed(&["reset", "bracket_check", "--yes"]);
    write(&project.workspace().join(DIR).join(name), "earlier work");
    let mut command = project.command(&["-C", "workspace", "watch", "bracket_check"]);
    command.env("RUSTC", "no-rustc");
    let watch = crate::support::pty::Terminal::run(project.path(), command);
    watch.wait_for_text(&format!("workspace/{DIR}/{name}"));
    edit(&project, name, "later work");
    watch.wait_for_text("You edited");
    watch.send("y");
    watch.wait_for_text("Copied.");
    assert_eq!(read(&project.workspace(), name), "later work");
    project.succeed(&["restore", "bracket_check"]);
    assert_eq!(read(&project.workspace(), name), "earlier work");
}
