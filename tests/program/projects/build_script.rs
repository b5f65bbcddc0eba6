//! Tests how `update` offers a starter's new build script.

use std::fs;

use super::fixture::diff;
use crate::support::pty::Terminal;
use crate::support::{TestProject, assert_has, skip_without_git, write};

const OLD: &str = "# old\n";
const NEW: &str = "# new\n";

/// Creates a project whose starter has since been released with another `build.sh`.
fn outdated_project() -> TestProject {
    let project = TestProject::with_project();
    let folder = project.folder("one");
    let folder = folder.strip_prefix(project.workspace()).unwrap();
    let dir = project.course_dir().join(folder).join("starter");
    let starter = fs::read_to_string(dir.join("sh.diff")).unwrap();
    let with = |script| starter.clone() + &diff("build.sh", "", script);
    write(&dir.join("sh.diff"), &with(OLD));
    project.succeed(&["reset", "one", "--language", "sh"]);
    write(&dir.join("former/sh.diff"), &with(OLD));
    write(&dir.join("sh.diff"), &with(NEW));
    project
}

#[test]
fn without_a_terminal_only_yes_replaces_an_unedited_script() {
    let project = outdated_project();
    for args in [&["update"][..], &["update", "--dry-run", "--yes"]] {
        let output = project.succeed(args);
        assert_has(&output, "an update for projects/counter/build.sh");
        assert_has(&output, "update --yes");
        assert_eq!(project.read_own("build.sh"), OLD);
    }
    for (before, after) in [("# mine\n", "# mine\n"), ("\u{feff}# old\r\n", NEW)] {
        write(&project.own("build.sh"), before);
        project.succeed(&["update", "--yes"]);
        assert_eq!(project.read_own("build.sh"), after);
        assert_has(&project.succeed(&["update"]), "workspace is up to date");
    }
}

#[test]
fn a_reformatted_script_is_saved_before_it_is_replaced() {
    let project = outdated_project();
    write(&project.own("build.sh"), "# old\r\n");
    let output = project.stdout_of(&["update", "--yes"]);
    let (_, rest) = output.split_once("was saved in ").unwrap();
    let snapshot = project.workspace().join(rest.lines().next().unwrap());
    let saved = fs::read(snapshot.join("projects/counter/build.sh")).unwrap();
    assert_eq!(saved, b"# old\r\n");
}

#[test]
fn in_a_terminal_the_learner_is_asked() {
    let project = outdated_project();
    for (answer, outcome, script) in [("\r", "left as it is", OLD), ("y\r", "has replaced", NEW)] {
        let terminal = Terminal::run(&project.workspace(), project.command(&["update"]));
        terminal.wait_for_text("Replace it?");
        terminal.send(answer);
        terminal.wait_for_text(outcome);
        assert_eq!(project.read_own("build.sh"), script);
    }
}

#[test]
fn conduits_released_script_is_replaced_in_the_project_but_not_in_a_ticket() {
    if skip_without_git() {
        return;
    }
    let course = backlings::official::course().unwrap();
    let former = course.former_starters(course.stages("conduit")[0]).unwrap();
    let released = former.iter().flatten().find(|it| it.name == "build.py");
    let released = &released.unwrap().bytes;
    let project = TestProject::official(&["--minimal", "--language=python"]);
    project.succeed(&["reset", "ticket_lost_comments", "--language=python"]);
    let [own, ticket] = ["projects/conduit", "tickets/conduit-python"]
        .map(|dir| project.workspace().join(dir).join("build.py"));
    let current = fs::read(&own).unwrap();
    for path in [&own, &ticket] {
        fs::write(path, released).unwrap();
    }
    assert_has(&project.succeed(&["update", "--yes"]), "A ticket keeps");
    assert!(fs::read(own).unwrap() == current && fs::read(ticket).unwrap() == *released);
}
