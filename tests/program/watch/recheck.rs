//! Tests which completed exercises go back to pending in the recheck at the end of a roadmap.

use std::fs;

use crate::support::pty::{Terminal, eventually};
use crate::support::{Exercise, TestProject};

/// A test that fails as a simulator does when it can't run a file that may be valid.
const UNSUPPORTED: &str = r##"
#[test]
fn simulates() {
    use std::io::Write;

    let path = std::env::var("BACKLINGS_EVENTS").unwrap();
    let mut events = std::fs::File::options().create(true).append(true).open(path).unwrap();
    let event = r#"{"event":"failure","quote":"not simulated","kind":"unsupported"}"#;
    events.write_all(format!("{event}\n").as_bytes()).unwrap();
    panic!("not simulated");
}
"##;

#[test]
fn only_a_failure_that_counts_reopens_an_exercise() {
    let project = TestProject::new(&[
        Exercise::rust("unsupported", "", "// An answer.", UNSUPPORTED),
        Exercise::answer("unreadable"),
        Exercise::answer("wrong"),
        Exercise::answer("last"),
    ]);
    for name in ["unsupported", "unreadable", "wrong"] {
        project.mark_done(name);
    }
    project.save("wrong", "pub fn answer() -> u32 { 41 }");

    let watch = Terminal::run(&project.workspace(), project.command(&["watch"]));
    watch.wait_for_text("Not started");
    fs::remove_file(project.file("unreadable")).unwrap();
    project.solve("last");
    watch.wait_for_text("went back to pending");

    eventually("the wrong answer to be reopened", || {
        !project.is_done("wrong")
    });
    let kept_passes = ["unsupported", "unreadable"].map(|name| project.is_done(name));
    assert_eq!(kept_passes, [true, true]);
}
