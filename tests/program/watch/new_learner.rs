//! Tests that watch mode introduces its keys gradually.

use crate::support::pty::Terminal;
use crate::support::{Exercise, TestProject};

#[test]
fn the_keys_stay_in_place_from_the_start_to_the_pass() {
    let project = TestProject::new(&["first", "second"].map(Exercise::answer));
    let watch = Terminal::spawn(&project.workspace(), &["watch"]);
    let wait_for = |state: &str| {
        watch.wait_for(state, |text| {
            let keys = text.lines().nth(23).map(str::trim_end);
            text.contains(state)
                && keys == Some("h hint  o open  n next  l list  x reset  ? help  q quit")
        })
    };
    wait_for("Not started");
    project.save(
        "first",
        "pub fn answer() -> u32 { loop { std::thread::park() } }",
    );
    wait_for("Testing");
    project.save("first", "pub fn answer() -> u32 { 1 }");
    wait_for("2 of 2 tests failed");
    project.solve("first");
    let screen = wait_for("1/2 done");
    assert!(
        screen.contains("Next: second") && !screen.contains("Tip"),
        "{screen}"
    );

    watch.send("?");
    let help = watch.wait_for_text("q back");
    for everyday in ["list the exercises", "your progress", "reset the exercise"] {
        assert!(help.contains(everyday), "{help}");
    }
}

#[test]
fn a_tip_is_not_repeated_after_a_restart() {
    let project = TestProject::new(&["first", "second", "third", "fourth"].map(Exercise::answer));
    project.mark_done("first");
    for (name, count, has_tip) in [("second", "2/4 done", true), ("third", "3/4 done", false)] {
        let mut watch = Terminal::spawn(&project.workspace(), &["watch", name]);
        watch.wait_for_text("Not started");
        project.solve(name);
        let screen = watch.wait_for_text(count);
        assert_eq!(screen.contains("Tip: press s"), has_tip, "{screen}");
        watch.send("q");
        assert_eq!(watch.wait_for_exit().code(), Some(0));
    }
}
