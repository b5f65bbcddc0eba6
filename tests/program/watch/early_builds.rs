//! Tests the builds that watch mode starts for upcoming exercises.

use std::cell::OnceCell;
use std::fs;
use std::io::Read;
use std::net::{TcpListener, TcpStream};

use crate::support::pty::eventually;
use crate::support::pty::{DEADLINE, Terminal};
use crate::support::{Exercise, TestProject, assert_has, write};

/// Adds a dependency group whose only crate has the same name.
pub(super) fn add_group(project: &TestProject, name: &str) {
    let course = project.course_dir();
    let info = fs::read_to_string(course.join("info.toml")).unwrap();
    let group = format!("[[group]]\nname = '{name}'\nabout = 'a crate'\ncrates = ['{name}']\n");
    write(&course.join("info.toml"), &(info + &group));
    let package = |name: &str| format!("name = '{name}'\nversion = '0.1.0'\n");
    let (own, root) = (package(name), package(&format!("group-{name}")));
    let files = [
        (format!("{name}/Cargo.toml"), format!("[package]\n{own}")),
        (format!("{name}/src/lib.rs"), String::new()),
        (format!("groups/{name}/src/lib.rs"), String::new()),
        (
            format!("groups/{name}/Cargo.toml"),
            format!("[workspace]\n[package]\n{root}[dependencies]\n{name}.path = '../../{name}'"),
        ),
        (
            format!("groups/{name}/Cargo.lock"),
            format!(
                "version = 3\n[[package]]\n{root}dependencies = ['{name}']\n[[package]]\n{own}"
            ),
        ),
    ];
    for (path, text) in files {
        write(&course.join("kit").join(path), &text);
    }
}

/// Adds the group `endless`, whose build connects to the listener and waits until it is stopped.
fn add_endless_group(project: &TestProject) -> TcpListener {
    add_group(project, "endless");

    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    listener.set_nonblocking(true).unwrap();
    let script = format!(
        "fn main() {{
            let mut test = std::net::TcpStream::connect(\"{}\").unwrap();
            let _ = std::io::Read::read(&mut test, &mut [0]);
        }}",
        listener.local_addr().unwrap()
    );
    write(&project.course_dir().join("kit/endless/build.rs"), &script);
    listener
}

fn wait_for_build(listener: &TcpListener) -> TcpStream {
    let accepted = OnceCell::new();
    eventually("the early build", || {
        listener.accept().is_ok_and(|it| accepted.set(it.0).is_ok())
    });
    accepted.into_inner().unwrap()
}

#[test]
fn the_next_early_build_starts_without_another_verdict() {
    let project = TestProject::course(&[
        Exercise::answer("first"),
        Exercise::answer("second").with_toml("group = 'quick'\n"),
        Exercise::answer("third").with_toml("group = 'endless'\n"),
    ]);
    add_group(&project, "quick");
    let listener = add_endless_group(&project);
    assert!(project.init(&[]).status.success());

    let watch = Terminal::run(&project.workspace(), project.command(&["watch"]));
    let _build = wait_for_build(&listener);
    assert_has(&watch.wait_for_text("Not started"), "first.rs");
}

#[test]
fn an_early_build_does_not_hold_up_another_exercise() {
    let project = TestProject::course(&[
        Exercise::answer("first"),
        Exercise::answer("second").with_toml("group = 'endless'\n"),
        Exercise::answer("third").with_toml("group = 'quick'\n"),
    ]);
    let listener = add_endless_group(&project);
    add_group(&project, "quick");
    assert!(project.init(&[]).status.success());

    let watch = Terminal::run(&project.workspace(), project.command(&["watch"]));
    let mut build = wait_for_build(&listener);
    let other = Terminal::run(&project.workspace(), project.command(&["watch", "second"]));
    other.wait_for_text("Waiting for another backlings process");
    drop(other);

    watch.send("l/third");
    watch.wait_for("the search", |screen| {
        screen.contains("title of third") && !screen.contains("title of second")
    });
    watch.send("\r");
    watch.wait_for_text("third.rs");
    project.solve("third");
    watch.wait_for_text("Passed");

    build.set_nonblocking(false).unwrap();
    build.set_read_timeout(Some(DEADLINE)).ok();
    assert_eq!(
        build.read(&mut [0]).unwrap(),
        0,
        "the build was not stopped"
    );
}

#[test]
fn a_redirected_check_says_what_it_is_building() {
    let project = TestProject::course(&[Exercise::answer("first").with_toml("group = 'broken'\n")]);
    add_group(&project, "broken");
    // A build that fails at once is the cheapest one.
    write(&project.course_dir().join("kit/broken/Cargo.toml"), "");
    assert!(project.init(&[]).status.success());
    assert_has(
        &project.fail(3, &["check"]),
        "building the dependencies of broken",
    );
}
