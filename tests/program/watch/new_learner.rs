//! Tests that watch mode introduces its keys gradually.

use crate::support::pty::Terminal;
use crate::support::{Exercise, TestProject};

/// The snapshots show the same keys before the first save and after a failure.
#[test]
fn the_keys_stay_in_place_while_the_tests_run() {
    let project = TestProject::new(&["first", "second"].map(Exercise::answer));
    project.save(
        "first",
        "pub fn answer() -> u32 { loop { std::thread::park() } }",
    );
    let watch = Terminal::spawn(&project.workspace(), &["watch"]);
    watch.wait_for("the keys below a running test", |text| {
        let keys = text.lines().nth(23).map(str::trim_end);
        text.contains("Testing")
            && keys == Some("h hint  o open  n next  l list  w week  x reset  ? help  q quit")
    });
}

#[test]
fn a_tip_is_not_repeated_after_a_restart() {
    let names = ["a1", "a2", "a3", "a4", "a5", "sixth", "seventh", "last"];
    let project = TestProject::new(&names.map(Exercise::answer));
    for name in &names[..5] {
        project.mark_done(name);
    }
    for (name, count, has_tip) in [
        ("sixth", "6/8 steps done", true),
        ("seventh", "7/8 steps done", false),
    ] {
        let mut watch = Terminal::spawn(&project.workspace(), &["watch", name]);
        watch.wait_for_text("Not started");
        project.solve(name);
        let screen = watch.wait_for_text(count);
        assert_eq!(screen.contains("Tip: press w"), has_tip, "{screen}");
        watch.send("q");
        assert_eq!(watch.wait_for_exit().code(), Some(0));
    }
}
