//! Tests how watch mode follows the learner: which tests it runs, and for which exercise.

use std::fs;

use crate::support::pty::Terminal;
use crate::support::{Exercise, TestProject, write};

#[test]
fn focus_runs_one_test_until_it_passes() {
    let project = TestProject::new(&[Exercise::answer("first")]);
    project.save("first", "pub fn answer() -> u32 { 1 }");
    let watch = Terminal::spawn(&project.workspace(), &["watch"]);
    watch.wait_for_text("2 of 2 tests failed");
    watch.send("f");
    watch.wait_for_text("1 of 1 selected test failed");
    project.save(
        "first",
        "pub fn answer() -> u32 { println!(\"debug line\"); 2 }",
    );
    watch.wait_for_text("1 of 2 tests failed");
    assert!(!project.is_done("first"));
    watch.send("d");
    watch.wait_for("the output of both tests", |text| {
        text.matches("debug line").count() == 2
    });
}

#[test]
fn the_test_that_failed_last_time_is_reported_before_the_others_finish() {
    // `a` takes long enough for the first run to count as slow. In the second run, it never ends.
    let tests = "use super::*;\n#[test]\nfn a() { wait() }\n#[test]\nfn z() { assert_eq!(N, 0) }\n";
    let project = TestProject::new(&[Exercise::rust("first", "", "", tests)]);
    let slow = "std::thread::sleep(std::time::Duration::from_millis(200))";
    project.save("first", &format!("const N: u8 = 1; fn wait() {{ {slow} }}"));
    let watch = Terminal::spawn(&project.workspace(), &["watch"]);
    watch.wait_for_text("1 of 2 tests failed");
    project.save(
        "first",
        "const N: u8 = 2; fn wait() { loop { std::thread::park() } }",
    );
    let screen = watch.wait_for_text("left: 2");
    assert!(screen.contains("Testing"), "{screen}");
    project.save("first", "const N: u8 = 0; fn wait() {}");
    watch.wait_for_text("Passed: 2 tests");
}

#[test]
fn saving_an_exercise_outside_the_roadmap_offers_to_switch() {
    let project = TestProject::course(&["first", "second"].map(Exercise::answer));
    let path = project.course_dir().join("info.toml");
    let sections = ["first", "second"].map(|name| {
        format!("[[topic.section]]\nid = '{name}s'\ntitle = 'x'\nminutes = 5\ncore = ['{name}']\n")
    });
    let roadmap = "[[roadmap]]\nname = 'short'\ntitle = 'x'\ngoal = 'x'\nphase = [{ title = 'x', block = [{ weeks = '1', topics = ['basics'], sections = ['firsts'] }] }]\n";
    let info = fs::read_to_string(&path).unwrap();
    let list = "exercises = [\"first\", \"second\"]";
    write(&path, &info.replace(list, &(sections.concat() + roadmap)));
    let output = project.init(&["--roadmap", "short", "--minimal"]);
    assert!(output.status.success(), "{output:?}");

    project.save("first", "pub fn answer() -> u32 { 2 }");
    let watch = Terminal::spawn(&project.workspace(), &["watch"]);
    watch.wait_for_text("1 of 2 tests failed");
    project.save("second", "pub fn answer() -> u32 { 7 }");
    let screen = watch.wait_for_text("second has changed");
    assert!(screen.contains("· first"), "{screen}");
    watch.send("g");
    let screen = watch.wait_for_text("2 of 2 tests failed");
    assert!(screen.contains("The title of second"), "{screen}");
}
